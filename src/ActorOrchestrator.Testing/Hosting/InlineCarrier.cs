using ActorOrchestrator.Activations;
using ActorOrchestrator.Activations.Actors;
using ActorOrchestrator.Context;
using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>Runs the loop of a test job on the threads that call it, one at a time. So a save is committed when its
/// call returns, and a method needs no actor system. Thread-safe.</summary>
/// <param name="time">Has the timers until an actor system does.</param>
/// <param name="advance">Called when no message waits, until it returns false.</param>
internal sealed class InlineCarrier(TimeProvider time, Func<bool> advance) : ICarrier, IPeer
{
    private readonly Lock _lock = new();
    private readonly Queue<Action> _waiting = [];
    private readonly Dictionary<string, (ILocalMessage Message, Action Cancel)> _timers = new(StringComparer.Ordinal);
    private IActorRef? _anchor;
    private DeferredGuest? _guest;
    private bool _isClosed;

    /// <summary>Null until the test starts an actor.</summary>
    public ActorSystem? ActorSystem { get; private set; }

    /// <summary>What <see cref="Start"/> has returned last.</summary>
    public IPeer? Child => _guest;

    public IPeer Self => this;

    public IPeer Parent => throw new NotSupportedException();

    /// <param name="anchor">Gets each <see cref="ChildEnded"/>, and is stopped by <see cref="Close"/>.</param>
    public void Attach(ActorSystem system, IActorRef anchor)
    {
        ActorSystem = system;
        _anchor = anchor;
        if (_isClosed)
        {
            anchor.Tell(PoisonPill.Instance, ActorRefs.NoSender);
        }
    }

    /// <summary>Runs code on the loop, and then all that it has caused.</summary>
    public T Run<T>(Func<T> code)
    {
        if (_lock.IsHeldByCurrentThread)
        {
            return code();
        }

        lock (_lock)
        {
            T result = code();
            RunUntilIdle();
            return result;
        }
    }

    public void Run(Action code) => Run(() =>
    {
        code();
        return true;
    });

    public void Post(Action action) => Run(() => _waiting.Enqueue(action));

    public void Tell(ILocalMessage message, IPeer from) => Post(((LoopContext.Continuation)message).Action);

    public void Remind(string name, TimeSpan after, ILocalMessage message)
    {
        Forget(name);
        _timers[name] = (message, StartTimer(after, () => Post(Fire)));

        void Fire()
        {
            if (ReferenceEquals(_timers.GetValueOrDefault(name).Message, message))
            {
                Forget(name);
                Tell(message, this);
            }
        }
    }

    public void Forget(string name)
    {
        if (_timers.Remove(name, out (ILocalMessage Message, Action Cancel) timer))
        {
            timer.Cancel();
        }
    }

    public IPeer Start(string name, LoopSpec spec)
    {
        _guest = new DeferredGuest(ActorGuest.Start(ActorSystem!, name, (GuestSpec)spec, _anchor!), _anchor!);
        return _guest;
    }

    public void Watch(IPeer peer) => throw new NotSupportedException();

    public void Stop(IPeer child) => throw new NotSupportedException();

    /// <summary>Ends the loop. Later messages are dropped.</summary>
    /// <param name="stopsActor">Whether the job's actor still runs.</param>
    public void Close(bool stopsActor)
    {
        _isClosed = true;
        _timers.Keys.ToList().ForEach(Forget);
        if (stopsActor)
        {
            _guest?.Actor.StopAfterHandler();
        }

        _anchor?.Tell(PoisonPill.Instance, ActorRefs.NoSender);
    }

    private void RunUntilIdle()
    {
        while (!_isClosed)
        {
            if (_waiting.TryDequeue(out Action? next))
            {
                next();
            }
            else if (!advance() && _waiting.Count == 0)
            {
                return;
            }
        }
    }

    private Action StartTimer(TimeSpan after, Action fire)
    {
        after = after > TimeSpan.Zero ? after : TimeSpan.Zero;
        if (ActorSystem is null)
        {
            return time.CreateTimer(_ => fire(), state: null, after, Timeout.InfiniteTimeSpan).Dispose;
        }

        return ActorSystem.Scheduler.Advanced.ScheduleOnceCancelable(after, fire).Cancel;
    }

    /// <summary>Lets the anchor send the messages. TestKit's <c>CallingThreadDispatcher</c> would run their handlers
    /// inside the loop, where a save cannot complete.</summary>
    private sealed record DeferredGuest(ActorGuest Actor, IActorRef Anchor) : IJobActor
    {
        public void Tell(ILocalMessage message, IPeer from) => Defer(() => Actor.Tell(message, from));

        public void Deliver(object message, Action<object>? onReply = null) =>
            Defer(() => Actor.Deliver(message, onReply));

        public void Offer(JobMessage message) => Defer(() => Actor.Offer(message));

        public void StopAfterHandler() => Defer(Actor.StopAfterHandler);

        public void WhenEnded(Action action) => Actor.WhenEnded(action);

        private void Defer(Action send) => Anchor.Tell(new LoopContext.Continuation(send), ActorRefs.NoSender);
    }
}
