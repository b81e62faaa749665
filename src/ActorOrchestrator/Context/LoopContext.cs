using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Reactors.Mirror;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Mirror.MirrorProtocol;

namespace ActorOrchestrator.Context;

/// <summary>Gives the parts of one loop its timers, children and watches. All callbacks run on that loop.</summary>
internal class LoopContext(ICarrier carrier, OrchestratorSetting setting)
{
    private readonly Dictionary<IPeer, Action<ChildEnded>> _children = [];
    private long _made;

    public OrchestratorSetting Setting => setting;

    public JobTelemetry Telemetry => setting.Telemetry.Jobs;

    public Pauses Pauses { get; } = new(new Random(setting.Seed));

    protected ICarrier Carrier => carrier;

    /// <summary>Continues on the loop. Thread-safe.</summary>
    public void Later(Action action) => carrier.Send(carrier.Self, new Continuation(action));

    /// <summary>Continues on the loop after a time, in place of what was planned under that name.</summary>
    public void After(string name, TimeSpan time, Action action) =>
        carrier.Remind(name, time, new Continuation(action));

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
