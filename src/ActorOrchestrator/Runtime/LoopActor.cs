using System.Reflection;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Activations.Actors;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Jobs.Ownership;
using ActorOrchestrator.Reactors.Mirror;
using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using Akka.Actor;

namespace ActorOrchestrator.Runtime;

/// <summary>Carries a loop: what all actors of the orchestrator have in common.</summary>
/// <remarks>
/// <para><b>States.</b> Those of its loop.</para>
/// <para><b>Pure part.</b> The <see cref="Loop"/> decides; the actor hands it messages and does what it asks.</para>
/// <para><b>Failure.</b> What a loop throws ends its actor: nothing continues with what it knew when it failed. Its
/// parent's loop is told the cause, and decides what starts again.</para>
/// </remarks>
internal abstract class LoopActor : UntypedActor, IWithTimers, ICarrier
{
    private readonly ActorPeer _self;
    private readonly ActorPeer _parent;
    private readonly Loop _loop;
    private readonly Dictionary<IActorRef, Exception> _causes = [];
    private readonly HashSet<IGuest> _guests = [];
    private bool _hasEnded;

    protected LoopActor(LoopSpec spec)
    {
        _self = new ActorPeer(Self);
        _parent = new ActorPeer(Context.Parent);
        _loop = spec.Make(this);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    IPeer ICarrier.Self => _self;

    IPeer ICarrier.Parent => _parent;

    void ICarrier.Remind(string name, TimeSpan after, ILocalMessage message) =>
        Timers.StartSingleTimer(name, message, after > TimeSpan.Zero ? after : TimeSpan.Zero);

    void ICarrier.Forget(string name) => Timers.Cancel(name);

    IPeer ICarrier.Start(string name, LoopSpec spec)
    {
        if (spec is not (JobActorSpec or ReactorActorSpec))
        {
            return new ActorPeer(Context.Watch(Context.ActorOf(PropsOf(spec), name)));
        }

        var guest = ActorGuest.Start(Context.System, name, (GuestSpec)spec, Self);
        _guests.Add(guest);
        return guest;
    }

    void ICarrier.Watch(IPeer peer) => Context.Watch(((ActorPeer)peer).Actor);

    void ICarrier.Stop(IPeer child) => Context.Stop(((ActorPeer)child).Actor);

    protected override void PreStart()
    {
        try
        {
            _loop.Begin();
        }
        catch
        {
            // Akka forgets an actor that could not start, without its PostStop.
            End();
            throw;
        }
    }

    protected override void PostStop() => End();

    protected override void OnReceive(object message)
    {
        if (message is Terminated terminated)
        {
            _causes.Remove(terminated.ActorRef, out Exception? cause);
            message = new ChildEnded(new ActorPeer(terminated.ActorRef), cause);
        }

        if (message is ChildEnded { Child: IGuest guest })
        {
            _guests.Remove(guest);
        }

        if (!_loop.Handle(message, new ActorPeer(Sender)))
        {
            Unhandled(message);
        }
    }

    // Asked about each failure before the end of the child is told, and the sender is the child.
    protected override SupervisorStrategy SupervisorStrategy() => _loop.ChildrenEndTogether
        ? new AllForOneStrategy(Decide)
        : new OneForOneStrategy(-1, -1, Decide, loggingEnabled: !_loop.LogsFailuresOfChildren);

    private Directive Decide(Exception cause)
    {
        while (cause is ActorInitializationException or TargetInvocationException && cause.InnerException is { } inner)
        {
            cause = inner;
        }

        // Akka wraps what a constructor throws once more.
        _causes[Sender] = cause is TypeLoadException { InnerException: { } thrown } ? thrown : cause;
        return Directive.Stop;
    }

    private static Props PropsOf(LoopSpec spec) => spec switch
    {
        SessionSpec session => SessionActor.Props(session),
        CampaignSpec campaign => CampaignActor.Props(campaign),
        TreeSpec tree => TreeActor.Props(tree),
        WatcherSpec watcher => WatcherActor.Props(watcher),
        StateSpec state => StateActor.Props(state),
        ReactorSpec reactor => ReactorDispatcher.Choose(ReactorActor.Props(reactor), Context.System),
        TxnSpec txn => TxnActor.Props(txn),
        MirrorSpec mirror => MirrorActor.Props(mirror),
        JobHostSpec jobs => JobHostActor.Props(jobs),
        PartitionSpec partition => PartitionActor.Props(partition),
        ActorSpec actor => actor.Props,
        _ => throw new InvalidOperationException($"{spec.GetType()} has no actor."),
    };

    private void End()
    {
        if (!_hasEnded)
        {
            _hasEnded = true;
            foreach (IGuest guest in _guests)
            {
                guest.StopAfterHandler();
            }

            _loop.End();
        }
    }
}
