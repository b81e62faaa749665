using ActorOrchestrator.Activations;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Testing.Clusters;

/// <summary>One loop with its mailbox, its reminders and its children.</summary>
internal sealed class SimulatedLoop(SimulatedLoops process, string name, IPeer parent, SimulatedLoop? above)
    : IJobActor, ICarrier
{
    private readonly Queue<(object Message, IPeer From)> _mailbox = new();
    private readonly Dictionary<string, ITimer> _reminders = new(StringComparer.Ordinal);
    private readonly List<SimulatedLoop> _children = [];
    private readonly List<SimulatedLoop> _watchers = [];
    private bool _isRunning;
    private bool _hasBegun;
    private bool _isClosed;
    private bool _isAwaiting;
    private FailureResponse _response;

    public Loop Loop { get; private set; } = null!;

    public bool HasEnded { get; private set; }

    /// <summary>The job's mailbox, if the loop stands in for the actor of a job.</summary>
    public JobMailbox? JobMailbox { get; init; }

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

    public void Offer(JobMessage message) =>
        Tell(new Delivered(message.Payload, message.Reply) { Accepted = message }, this);

    public void StopAfterHandler()
    {
        _isClosed = true;
        Tell(new Poisoned(), this);
    }

    // Here children end before their parent does.
    public void WhenEnded(Action action) => action();

    /// <summary>Stands for an asynchronous handler: no message is handled until it continues, and it never continues if
    /// the loop is stopped first.</summary>
    public void Await(TimeSpan time, Action continuation)
    {
        _isAwaiting = true;
        process.Later(time, () =>
        {
            _isAwaiting = false;
            Guarded(continuation);
            Run();
        });
    }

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
        Tell(new ChildEnded(child, cause) { Response = child._response }, this);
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
        if (HasEnded || _isAwaiting || !_mailbox.TryDequeue(out (object Message, IPeer From) next))
        {
            return;
        }

        if (_isClosed)
        {
            End(null);
            return;
        }

        process.OnMessage?.Invoke(Loop, next.Message);
        JobMessage? accepted = (next.Message as Delivered)?.Accepted;
        if (accepted is null || (JobMailbox!.TryBegin(accepted) && (accepted.Ticket?.TryEnterHandler() ?? true)))
        {
            Guarded(() => Handle(next.Message, next.From), accepted);
        }

        if (!HasEnded && _mailbox.Count > 0)
        {
            _isRunning = true;
            process.Soon(Run);
        }
    }

    private void Handle(object message, IPeer from)
    {
        if (!Loop.Handle(message, from))
        {
            throw new InvalidOperationException($"{Loop.GetType().Name} does not know {message}.");
        }
    }

    private void Guarded(Action action, JobMessage? accepted = null)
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
            accepted?.Reply?.Invoke(MessageFailure.Of(MessageFailure.Threw, fault));
            accepted?.Ticket?.IsAtFault = true;
            _response = accepted is null ? FailureResponse.RestartWithBackoff : FailureResponse.RestartAtOnce;
            End(fault);
        }
    }

    /// <summary>What an application's actor would get, for a loop that stands in for one.</summary>
    public sealed record Delivered(object Payload, Action<object>? Reply) : IInnerMessage
    {
        /// <summary>Null if it does not come from the job's mailbox.</summary>
        public JobMessage? Accepted { get; init; }
    }

    private sealed record Poisoned : IInnerMessage;
}
