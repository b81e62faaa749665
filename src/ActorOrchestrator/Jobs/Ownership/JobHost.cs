using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Reactors.Mirror;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Campaign.CampaignProtocol;
using static ActorOrchestrator.Reactors.Mirror.MirrorProtocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>What the parts of the host of jobs share. All of them run on its loop.</summary>
internal sealed class JobHost(ICarrier carrier, OrchestratorSetting setting)
{
    private readonly Dictionary<IPeer, Action<ChildEnded>> _children = [];
    private long _made;

    public OrchestratorSetting Setting => setting;

    public JobKeys Keys { get; } = new(setting.Reserved.Root);

    public JobTxns Txns => field ??= new JobTxns(Keys);

    public InboxAlarms Alarms => field ??= new InboxAlarms(this);

    /// <summary>For the commands and reminders of saves.</summary>
    public InboxGate Inboxes => field ??= new InboxGate(
        setting.Etcd, Keys, setting.Time, (long)InboxCommit.HeadroomOfSaves * setting.Options.TotalInboxLimit,
        setting.Continuations);

    public JobTelemetry Telemetry => setting.Telemetry.Jobs;

    public Pauses Pauses { get; } = new(new Random(setting.Seed));

    /// <summary>Null while jobs may not run.</summary>
    public SessionStarted? Session { get; set; }

    /// <summary>The lease of the session; 0 if there is none.</summary>
    public long Lease => Session?.Session.LeaseId ?? 0;

    public bool IsDraining { get; set; }

    /// <summary>Whether messages are refused instead of held while their receivers do not run. It is set during a
    /// drain, because a stopping job that waits for such a message would lose its last save.</summary>
    public bool HasStoppedHolding { get; set; }

    /// <summary>Whether this process takes part in the election.</summary>
    public bool IsCandidate { get; set; }

    /// <summary>When the current session began, if an earlier one of this process had ended; else null.</summary>
    public TimeSpan? ReconnectedAt { get; set; }

    /// <summary>Whether an instance was cut off since the drain began.</summary>
    public bool IsCutOff { get; set; }

    /// <summary>Those that have an instance, by the path of their job or the name of their leader's actor.</summary>
    public Dictionary<string, JobRunner> Running { get; } = new(StringComparer.Ordinal);

    /// <summary>Continues on the loop. Thread-safe.</summary>
    public void Later(Action action) => carrier.Send(carrier.Self, new Continuation(action));

    /// <summary>Continues on the loop after a time, in place of what was planned under that name.</summary>
    public void After(string name, TimeSpan time, Action action) =>
        carrier.Remind(name, time, new Continuation(action));

    /// <summary>All instances are lost at once, and the root opens another session. Thread-safe.</summary>
    public void EndSession(SessionStarted session, string reason)
    {
        session.Gate.Close();
        carrier.TellParent(new JobHostProtocol.Restored(session, reason));
    }

    public void TellRoot(ILocalMessage message) => carrier.TellParent(message);

    public void Forget(string name) => carrier.Forget(name);

    /// <param name="name">For people; it is made unique.</param>
    /// <param name="spec">What starts.</param>
    /// <param name="onEnded">Called on the loop.</param>
    public IPeer Start(string name, LoopSpec spec, Action<ChildEnded> onEnded)
    {
        // The supervisor of the application's actors numbers them itself.
        string escaped = Uri.EscapeDataString(name.Replace('/', '-'));
        IPeer child = carrier.Start(spec is GuestSpec ? escaped : $"{escaped}-{++_made}", spec);
        _children[child] = onEnded;
        return child;
    }

    public void Stop(IPeer child) => carrier.Stop(child);

    public void OnChildEnded(ChildEnded ended)
    {
        if (_children.Remove(ended.Child, out Action<ChildEnded>? onEnded))
        {
            onEnded(ended);
        }
    }

    /// <summary>Follows a prefix until the result is called. While that fails, the process is degraded.</summary>
    public Action Follow(string name, KeyPrefix prefix, Action<Mirrored> onChanges, bool showsOnlyChanges = false)
    {
        bool isOpen = true;
        var spec = new MirrorSpec(setting, name, prefix, told => Later(() => Take(told)))
        {
            ShowsOnlyChanges = showsOnlyChanges,
        };
        IPeer mirror = Start(name, spec, OnEnded);
        return () =>
        {
            isOpen = false;
            setting.Jobs.Clear("AO-JOB-0305", name);
            Stop(mirror);
        };

        void Take(IInnerMessage told)
        {
            switch (isOpen ? told : null)
            {
                case Mirrored mirrored:
                    setting.Jobs.Clear("AO-JOB-0305", name);
                    onChanges(mirrored);
                    break;
                case Troubled { Why: { } why }:
                    Trouble("AO-JOB-0305", name, $"the watch {name} fails: {why.Text}");
                    break;
                case Troubled:
                    setting.Jobs.Clear("AO-JOB-0305", name);
                    break;
            }
        }

        // Without it, jobs would run on and never hear that they are to move.
        void OnEnded(ChildEnded ended)
        {
            if (isOpen)
            {
                throw new InvalidOperationException($"The watch {name} has ended.", ended.Cause);
            }
        }
    }

    /// <summary>Degrades the process until the board is cleared, and logs it once. Thread-safe.</summary>
    public void Trouble(string code, string subject, string reason, bool blocksReadiness = false)
    {
        if (setting.Jobs.Set(code, subject, reason, blocksReadiness: blocksReadiness))
        {
            Telemetry.Troubled(code, reason);
        }
    }

    public sealed record Continuation(Action Action) : IInnerMessage;
}
