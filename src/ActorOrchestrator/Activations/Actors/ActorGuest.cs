using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Runtime;
using Akka.Actor;
using Akka.Dispatch;
using Akka.Routing;

namespace ActorOrchestrator.Activations.Actors;

/// <summary>The actor of a job or of a reactor, as its owner sees it. Thread-safe.</summary>
/// <param name="system">Of the actor system.</param>
/// <param name="spec">A <see cref="JobActorSpec"/> or a <see cref="ReactorActorSpec"/>.</param>
/// <param name="owner">Gets the <see cref="ChildEnded"/>.</param>
internal sealed class ActorGuest(GuestSystem system, GuestSpec spec, IActorRef owner) : IJobActor, ILocalMessage
{
    private readonly Lock _lock = new();
    private readonly JobActorSpec? _job = spec as JobActorSpec;

    // Held until the constructor has returned, so that what the actor sends to itself there comes first.
    private List<(object Message, IActorRef? Sender)>? _early = [];
    private IActorRef? _actor;
    private volatile bool _isClosed;
    private bool _hasEnded;
    private Action? _whenEnded;
    private Exception? _cause;
    private FailureResponse _response;

    public JobActorSpec Job => _job!;

    /// <summary>What the application or the container has asked for, before the mailbox was replaced.</summary>
    public Props OwnProps { get; private set; } = null!;

    /// <summary>Set while Akka creates the actor of a job.</summary>
    public GuestQueue? Queue { get; set; }

    /// <summary>Whether the actor is to get no further message.</summary>
    public bool IsClosed => _isClosed;

    public static ActorGuest Start(ActorSystem actors, string name, GuestSpec spec, IActorRef owner)
    {
        var system = GuestSystem.Of(actors);
        var guest = new ActorGuest(system, spec, owner);
        system.Supervisor.Tell(new GuestSupervisorActor.Start(name, guest), owner);
        return guest;
    }

    public void Tell(ILocalMessage message, IPeer from) => Send(message, ((ActorPeer)from).Actor);

    public void Deliver(object message, Action<object>? onReply = null) =>
        Send(message, onReply is null ? ActorRefs.NoSender : new ActorReply(system, onReply));

    public void Offer(JobMessage message)
    {
        IActorRef sender = message.Sender as IActorRef
            ?? (message.Reply is null ? system.Provider.DeadLetters : new ActorReply(system, message.Reply));
        Send(message.Payload, new MessageTicket(this, message, sender));
    }

    public void StopAfterHandler()
    {
        _isClosed = true;
        Send(PoisonPill.Instance, ActorRefs.NoSender);
    }

    /// <summary>Runs the application's code, if that makes the Props.</summary>
    public Props MakeProps()
    {
        if (_job is null)
        {
            return ((ReactorActorSpec)spec).Props;
        }

        OwnProps = _job.Kind.Props is { } make
            ? make(_job.Job()) ?? throw new InvalidOperationException("The function for the Props returned null.")
            : ActorProducer.PropsOf(_job.Kind.Actor!, services: null, _job.Job);
        if (OwnProps.Deploy.RouterConfig is not NoRouter)
        {
            throw new NotSupportedException("The actor of a job cannot be a router. Start the router as its child.");
        }

        return Props.CreateBy(new Producer(OwnProps, this), this).WithDeploy(system.DeployOf(OwnProps))
            .WithMailbox(GuestSystem.MailboxId).WithSupervisorStrategy(OwnProps.SupervisorStrategy);
    }

    public void OnCreated(IActorRef actor)
    {
        if (_job is null)
        {
            OnConstructed(actor);
        }
    }

    public void OnConstructed(IActorRef actor)
    {
        lock (_lock)
        {
            _early!.ForEach(early => actor.Tell(early.Message, early.Sender));
            (_actor, _early) = (actor, null);
        }
    }

    public bool IsStopMessage(object message) =>
        _job is not null && (message is StopJob || ReferenceEquals(message, _job.Kind.Options.StopMessage));

    /// <summary>An actor that does not handle the stop message has nothing to finish.</summary>
    public void OnUnhandled(object message)
    {
        (message as ITicketed)?.Ticket.OnUnhandled?.Invoke();
        if (message is Status.Failure { Cause: { } cause })
        {
            Queue?.CauseOf(message)?.OnTaskFailed?.Invoke(cause);
        }

        if (IsStopMessage(message))
        {
            Deliver(PoisonPill.Instance);
        }
    }

    /// <summary>Called by the supervisor, while the actor is suspended.</summary>
    /// <param name="cause">What the actor threw, or one of its children escalated.</param>
    /// <param name="isOfStart">Whether an actor could not be created: this one, or one of its children.</param>
    public Directive Decide(Exception cause, bool isOfStart)
    {
        if (Queue is not { HasBegun: true } queue)
        {
            _cause = cause;
            return Directive.Stop;
        }

        // No handler is running: Akka defers the failure of a child until its parent's handler has returned.
        DeliveryTicket? delivery = queue.CurrentDelivery;
        bool isOfDelivery = queue.HasOpenDelivery || (cause is PermanentFailureException && delivery is not null);
        bool isOfMessage = queue.FailCurrent(cause) || delivery is not null;
        (Directive directive, cause) = AskDecider(cause);

        // The handler may have applied the message in memory, and it is going to be delivered again.
        directive = isOfDelivery && directive is Directive.Resume ? Directive.Restart : directive;
        if (directive is Directive.Resume && !isOfStart)
        {
            Job.OnResumed(cause);
            return Directive.Resume;
        }

        delivery?.IsAtFault = true;
        _cause = cause;
        _response = directive switch
        {
            Directive.Stop => FailureResponse.GiveUp,
            Directive.Restart when isOfMessage => FailureResponse.RestartAtOnce,
            _ => FailureResponse.RestartWithBackoff,
        };
        return Directive.Stop;
    }

    public void OnEnded(Exception? cause = null)
    {
        Action? whenEnded;
        lock (_lock)
        {
            (_hasEnded, whenEnded) = (true, _whenEnded);
        }

        owner.Tell(new ChildEnded(this, cause ?? _cause) { Response = _response }, ActorRefs.NoSender);
        if (whenEnded is not null)
        {
            // It disposes of the application's services, which must not hold up the supervisor.
            ThreadPool.UnsafeQueueUserWorkItem(static action => action(), whenEnded, preferLocal: false);
        }
    }

    public void WhenEnded(Action action)
    {
        lock (_lock)
        {
            if (!_hasEnded)
            {
                _whenEnded = action;
                return;
            }
        }

        action();
    }

    private (Directive Directive, Exception Cause) AskDecider(Exception cause)
    {
        try
        {
            return (Job.Kind.Options.Decider(cause), cause);
        }
        catch (Exception fault)
        {
            return (Directive.Escalate, new AggregateException("The decider threw an exception.", fault, cause));
        }
    }

    private void Send(object message, IActorRef? sender)
    {
        lock (_lock)
        {
            if (_early is not null)
            {
                _early.Add((message, sender));
                return;
            }
        }

        _actor!.Tell(message, sender);
    }

    private sealed class Producer(Props own, ActorGuest guest) : IIndirectActorProducer
    {
        // Akka would refuse our queue for an actor that requires another type, although ours wraps the required one.
        // Otherwise the type is not hidden, because Akka names the actor's log after it.
        public Type ActorType { get; } =
            own.Type.GetInterfaces().Any(RequiresOtherQueue) ? typeof(ActorBase) : own.Type;

        public ActorBase Produce()
        {
            // For the tasks that the constructor and PreStart begin. The queue resets it before the first message.
            DeliveryTicket.OfRunningCode = DeliveryTicket.OtherWork;
            ActorBase actor = own.NewActor();
            guest.Queue?.OnProduced(actor);
            return actor;
        }

        public void Release(ActorBase actor)
        {
            // The instance disposes of its scope after the actor has ended.
        }

        private static bool RequiresOtherQueue(Type contract) =>
            contract.IsGenericType && contract.GetGenericTypeDefinition() == typeof(IRequiresMessageQueue<>)
            && !contract.GetGenericArguments()[0].IsAssignableFrom(typeof(GuestQueue));
    }
}
