using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.Context;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Messaging;

/// <summary>Makes the actor references of one orchestrator's jobs, or of one kind of entities.
/// Thread-safe.</summary>
/// <remarks>A reference is not an actor, so it needs no cleanup. All of them are children of this one, which Akka can
/// resolve, so they can be sent to other nodes over Akka.Remote.</remarks>
[SuppressMessage("Design", "MA0097", Justification = "Akka compares references by its own methods.")]
internal sealed class JobRefs : MinimalActorRef
{
    private readonly TokenBucket _lines = new(Limits.LinesAtOnce, Limits.LinePause);
    private readonly OrchestratorSetting _setting;
    private readonly Deliver _deliver;

    public JobRefs(ActorSystem system, OrchestratorSetting setting, Deliver deliver)
    {
        (_setting, _deliver, Provider) = (setting, deliver, ((ExtendedActorSystem)system).Provider);
        Path = Provider.TempPath();
        Provider.RegisterTempActor(this, Path);
    }

    /// <param name="onReply">Null if the message has no sender.</param>
    public delegate void Deliver(JobAddress to, object message, Action<JobException?> onOutcome, Replied? onReply);

    public override ActorPath Path { get; }

    public override IActorRefProvider Provider { get; }

    public IActorRef Of(JobAddress address) => new JobRef(this, address);

    public override IActorRef GetChild(IReadOnlyList<string> name) =>
        name is [{ Length: > 0 } only] ? Of(JobAddress.FromPath(Uri.UnescapeDataString(only))) : base.GetChild(name);

    private void Log(JobException failure)
    {
        lock (_lines)
        {
            if (_lines.MayTake(_setting.Now))
            {
                _lines.Take(_setting.Now);
                _setting.Telemetry.Jobs.MessageFailed(failure.Code, failure.Message);
            }
        }
    }

    /// <summary>Sends the first reply to each message, or a <see cref="Status.Failure"/>, to its sender.</summary>
    private sealed class JobRef(JobRefs refs, JobAddress address) : MinimalActorRef
    {
        public override ActorPath Path => field ??= refs.Path / Uri.EscapeDataString(address);

        public override IActorRefProvider Provider => refs.Provider;

        protected override void TellInternal(object message, IActorRef sender)
        {
            bool hasSender = !sender.IsNobody() && !sender.Equals(Provider.DeadLetters);
            refs._deliver(address, message, OnOutcome, hasSender ? Reply : null);

            void OnOutcome(JobException? failure)
            {
                if (failure is not null && hasSender)
                {
                    Reply(failure);
                }
                else if (failure is not null)
                {
                    refs.Log(failure);
                }
            }

            void Reply(object reply) =>
                sender.Tell(reply is JobException failure ? new Status.Failure(failure) : reply, this);
        }
    }
}
