using ActorOrchestrator.Cluster.Configuration;
using ActorOrchestrator.Cluster.Diagnostics;
using Akka.Actor;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Cluster.Owning;

/// <summary>Sends commands to the leader of an orchestrator, wherever that is, and answers each sender once.</summary>
/// <remarks>
/// <para><b>States.</b> No leader; a leader whose gateway has not answered; connected. Commands wait in all three.
/// </para>
/// <para><b>Pure part.</b> <see cref="OwnerQueue{T}"/>, <see cref="OwnerCodec"/>.</para>
/// <para><b>Failure.</b> A message that cannot be sent or read is answered. When it stops, so are all that wait.</para>
/// </remarks>
internal sealed class OwnerProxyActor(OwnerSpec spec) : UntypedActor, IWithTimers
{
    private readonly OwnerQueue<Asked> _queue = new(spec.Settings.BufferSize, spec.Settings.Timeout);
    private readonly CancellationTokenSource _stop = new();
    private MemberInfo? _leader;
    private IActorRef? _gateway;
    private TimeSpan _identifyAt;
    private long _term;

    public ITimerScheduler Timers { get; set; } = null!;

    private TimeSpan Now => spec.Shared.Time.GetElapsedTime(0);

    /// <summary>Where the leader's actors are; null if it has no address. Empty if it is this process.</summary>
    private string? Place => _leader?.Id.Equals(spec.MemberId, StringComparison.Ordinal) is true
        && _leader.ActorAddress is null ? "" : _leader?.ActorAddress;

    public static Props Props(OwnerSpec spec) =>
        Akka.Actor.Props.Create(() => new OwnerProxyActor(spec)).WithDeploy(Deploy.Local);

    protected override void PreStart()
    {
        IActorRef self = Self;
        _ = spec.Leaders.FollowAsync(leader => self.Tell(new Elected(leader)), _stop.Token);
    }

    protected override void PostStop()
    {
        _stop.Cancel();
        _stop.Dispose();
        Expire(TimeSpan.MaxValue, "the actor system has terminated");
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Elected elected:
                OnElected(elected.Leader);
                break;
            case ActorIdentity identity:
                _gateway = identity.MessageId is long term && term == _term ? identity.Subject ?? _gateway : _gateway;
                break;
            case OwnerEnvelope { Kind: OwnerEnvelope.Later } later:
                _queue.TurnedAway(later.Id);
                break;
            case OwnerEnvelope answer:
                OnAnswer(answer);
                break;
            case Due:
                Expire(Now, WhyWaiting());
                break;
            default:
                OnCommand(new Asked(message, Sender, null));
                break;
        }

        Advance();
    }

    private void OnElected(MemberInfo? leader)
    {
        if (leader != _leader)
        {
            (_leader, _gateway, _identifyAt, _term) = (leader, null, TimeSpan.Zero, _term + 1);
            _queue.LeaderChanged(Now);
        }
    }

    private void OnCommand(Asked asked)
    {
        if (OwnerCodec.WhyLocal(asked.Payload) is { } why)
        {
            Refuse(asked, new Refused("AO-CLU-0230", why));
            return;
        }

        try
        {
            asked = asked with { Request = OwnerSerializer.Pack((ExtendedActorSystem)Context.System, asked.Payload) };
        }
        catch (Exception failure)
        {
            Refuse(asked, new Refused("AO-CLU-0230", $"{asked.Name} cannot be serialized: {failure.Message}"));
            return;
        }

        if (_queue.TryAdd(asked, OwnerCodec.OnlyReads(asked.Payload), Now))
        {
            spec.Shared.Instruments.OwnerPending.Add(1);
        }
        else
        {
            Refuse(asked, NotSent(asked, $"{spec.Settings.BufferSize} commands are waiting already"));
        }
    }

    private void OnAnswer(OwnerEnvelope answer)
    {
        if (!_queue.TryAnswer(answer.Id, out Asked asked))
        {
            return;
        }

        spec.Shared.Instruments.OwnerPending.Add(-1);
        try
        {
            switch (OwnerCodec.Decode(answer))
            {
                case Refused unknown when answer.Kind is OwnerEnvelope.Unknown:
                    LeaveOpen(asked, unknown.Message);
                    break;
                case Refused refused:
                    Refuse(asked, refused);
                    break;
                case var reply:
                    Reply(asked, reply, "answered");
                    break;
            }
        }
        catch (System.Text.Json.JsonException unreadable)
        {
            LeaveOpen(asked, unreadable.Message);
        }
    }

    private void Advance()
    {
        if (_queue.Count is 0)
        {
            return;
        }

        if (_gateway is not null)
        {
            _queue.Send().ForEach(due => _gateway.Tell(due.Item.Request! with { Id = due.Id }));
        }
        else if (_leader is not null && Place is null)
        {
            foreach (Asked asked in _queue.Clear())
            {
                spec.Shared.Instruments.OwnerPending.Add(-1);
                Refuse(asked, NotSent(asked, $"the leader {_leader.Id} publishes no Akka.Remote address"));
            }
        }
        else if (_leader is not null && Now >= _identifyAt)
        {
            _identifyAt = Now + Limits.RetryPause;
            Context.ActorSelection($"{Place}/system/{OwnerGatewayActor.NameOf(spec.Name)}").Tell(new Identify(_term));
        }

        if (!Timers.IsTimerActive(nameof(Due)))
        {
            Timers.StartSingleTimer(nameof(Due), new Due(), Limits.OwnerTick);
        }
    }

    private string WhyWaiting() => _leader is null ? "there is no leader"
        : _gateway is null ? $"the leader {_leader.Id} at {Place} is unreachable, or lacks WithOrchestratorOwner"
        : $"the leader {_leader.Id} is not ready";

    private void Expire(TimeSpan now, string why)
    {
        foreach ((Asked asked, bool wasSent) in _queue.Tick(now))
        {
            spec.Shared.Instruments.OwnerPending.Add(-1);
            if (wasSent)
            {
                LeaveOpen(asked, $"The leader of {spec.Name} has not answered {asked.Name}.");
            }
            else
            {
                Refuse(asked, NotSent(asked, why));
            }
        }
    }

    private Refused NotSent(Asked asked, string why) =>
        new("AO-CLU-0231", $"{asked.Name} was not sent to {spec.Name}: {why}.");

    // Where the type of the reply has no room for a refusal, Ask throws.
    private void Refuse(Asked asked, Refused refused) => Reply(
        asked,
        OwnerCodec.CanBeRefused(asked.Payload)
            ? refused
            : new Status.Failure(new InvalidOperationException($"{refused.Code}  {refused.Message}")),
        "refused");

    private void LeaveOpen(Asked asked, string why) => Reply(
        asked,
        asked.Payload is SendInput
            ? new InputOutcomeUnknown("AO-CLU-0232", why)
            : new Status.Failure(new TimeoutException($"AO-CLU-0232  {why} It may have been executed.")),
        "unknown");

    private void Reply(Asked asked, object reply, string outcome)
    {
        spec.Shared.Instruments.OwnerCommands.Add(1, Instruments.Outcome(outcome));
        if (!asked.Sender.IsNobody() && !asked.Sender.Equals(Context.System.DeadLetters))
        {
            asked.Sender.Tell(reply);
        }
        else if (outcome is not "answered" && spec.Unheard.IsDue())
        {
            spec.Shared.Log.CommandLost(spec.Name, $"{(reply as Status.Failure)?.Cause.Message ?? reply}");
        }
    }

    private sealed record Asked(object Payload, IActorRef Sender, OwnerEnvelope? Request) : IInnerMessage
    {
        public string Name => Payload.GetType().Name;
    }

    private sealed record Elected(MemberInfo? Leader) : IInnerMessage;

    private sealed record Due : IInnerMessage;
}

/// <summary>What an owner proxy is made of.</summary>
/// <param name="Name">Of the orchestrator.</param>
/// <param name="MemberId">Of this process; null if it does not run the orchestrator.</param>
/// <param name="Leaders">Follows its election.</param>
/// <param name="Settings">Buffer and timeout.</param>
/// <param name="Shared">Clock, log and metrics.</param>
internal sealed record OwnerSpec(
    string Name, string? MemberId, LeaderClient Leaders, OwnerSettings Settings, SharedClient Shared)
{
    /// <summary>Paces the warnings about commands that failed and had no sender to tell.</summary>
    public LogPace Unheard { get; } = new(Shared.Time);
}
