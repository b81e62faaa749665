using ActorOrchestrator.Running.Loops;

namespace ActorOrchestrator.Testing.Clusters;

/// <summary>One loop with its mailbox, its reminders and its children.</summary>
internal sealed class SimulatedLoop(SimulatedLoops process, string name, IPeer parent, SimulatedLoop? above)
    : IGuest, ICarrier
{
    private readonly Queue<(object Message, IPeer From)> _mailbox = new();
    private readonly Dictionary<string, ITimer> _reminders = new(StringComparer.Ordinal);
    private readonly List<SimulatedLoop> _children = [];
    private readonly List<SimulatedLoop> _watchers = [];
    private bool _isRunning;
    private bool _hasBegun;

    public Loop Loop { get; private set; } = null!;

    public bool HasEnded { get; private set; }

    public IPeer Self => this;

    public IPeer Parent => parent;

    public void Begin(LoopSpec spec)
    {
        Loop = spec.Make(this);
        process.Soon(EnsureBegun);
    }

    public void Tell(ILocalMessage message, IPeer from)
    {
        if (HasEnded)
        {
            return; // A dead letter.
        }

        _mailbox.Enqueue((message, from));
        if (!_isRunning)
        {
            _isRunning = true;
            process.Soon(Run);
        }
    }

    public void Deliver(object message, Action<object>? onReply = null) => Tell(new Delivered(message, onReply), this);

    public void StopInTurn() => Tell(new Poisoned(), this);

    public void Remind(string name, TimeSpan after, ILocalMessage message)
    {
        Forget(name);
        _reminders[name] = process.Timer(after > TimeSpan.Zero ? after : TimeSpan.Zero, () =>
        {
            _reminders.Remove(name);
            Tell(message, this);
        });
    }

    public void Forget(string name)
    {
        if (_reminders.Remove(name, out ITimer? reminder))
        {
            reminder.Dispose();
        }
    }

    public IPeer Start(string name, LoopSpec spec)
    {
        SimulatedLoop child = process.Start(name, spec, this, this);
        _children.Add(child);
        return child;
    }

    public void Watch(IPeer peer) => (peer as SimulatedLoop)?._watchers.Add(this);

    public void Stop(IPeer child) => process.Soon(() => ((SimulatedLoop)child).End(null));

    public void End(Exception? cause)
    {
        if (HasEnded)
        {
            return;
        }

        HasEnded = true;
        foreach (SimulatedLoop child in _children.ToArray())
        {
            child.End(null);
        }

        foreach (ITimer reminder in _reminders.Values)
        {
            reminder.Dispose();
        }

        _mailbox.Clear();
        process.Forget(this);
        Loop.End();
        above?.OnChildEnded(this, cause);
        foreach (SimulatedLoop watcher in _watchers)
        {
            watcher.Tell(new ChildEnded(this, null), this);
        }
    }

    public override string ToString() => above is null ? name : $"{above}/{name}";

    private void OnChildEnded(SimulatedLoop child, Exception? cause)
    {
        _children.Remove(child);
        Tell(new ChildEnded(child, cause), this);
        if (cause is not null && Loop.ChildrenEndTogether)
        {
            foreach (SimulatedLoop other in _children.ToArray())
            {
                other.End(null);
            }
        }
    }

    // As in an actor, no message comes before the start.
    private void EnsureBegun()
    {
        if (!_hasBegun)
        {
            _hasBegun = true;
            Guarded(Loop.Begin);
        }
    }

    private void Run()
    {
        EnsureBegun();
        _isRunning = false;
        if (HasEnded || !_mailbox.TryDequeue(out (object Message, IPeer From) next))
        {
            return;
        }

        if (next.Message is Poisoned)
        {
            End(null);
            return;
        }

        process.OnMessage?.Invoke(Loop, next.Message);
        Guarded(() =>
        {
            if (!Loop.Handle(next.Message, next.From))
            {
                throw new InvalidOperationException($"{Loop.GetType().Name} does not know {next.Message}.");
            }
        });
        if (!HasEnded && _mailbox.Count > 0)
        {
            _isRunning = true;
            process.Soon(Run);
        }
    }

    private void Guarded(Action action)
    {
        try
        {
            if (!HasEnded)
            {
                action();
            }
        }
        catch (Exception fault)
        {
            process.Faults.Add(fault);
            End(fault);
        }
    }

    /// <summary>What an application's actor would get, for a loop that stands in for one.</summary>
    public sealed record Delivered(object Payload, Action<object>? Reply) : IInnerMessage;

    private sealed record Poisoned : IInnerMessage;
}
