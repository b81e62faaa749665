using System.Diagnostics;
using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;
using AkkaEnvelope = Akka.Actor.Envelope;

namespace ActorOrchestrator.Activations.Actors;

/// <summary>The message queue of a job's actor. It wraps the queue that Akka would have chosen.</summary>
/// <remarks>Akka asks a queue for a message only when the previous handler has returned, including an asynchronous one.
/// So the queue knows which message is being handled, and it can end the actor between two handlers.</remarks>
internal sealed class GuestQueue(ActorGuest guest, ActorCell cell, IMessageQueue inner)
    : IMessageQueue, IUnboundedDequeBasedMessageQueueSemantics, IBoundedDequeBasedMessageQueueSemantics
{
    private readonly Stack<AkkaEnvelope> _unstashed = new();
    private readonly DeliveryTracker _deliveries = new();
    private volatile MessageTicket? _current;
    private volatile bool _hasBegun;
    private Activity? _span;
    private AkkaEnvelope? _stop;
    private bool _hasRepeatedStop;

    /// <summary>Whether the actor's constructor and <c>PreStart</c> have returned.</summary>
    public bool HasBegun => _hasBegun;

    // While a message is current, Akka is to ask once more, which shows that its handler has returned.
    public bool HasMessages => _current is not null || _unstashed.Count > 0 || inner.HasMessages;

    public int Count => _unstashed.Count + inner.Count;

    /// <summary>Whether the running handler has a durable message that it has not acknowledged.</summary>
    public bool HasOpenDelivery => _current?.Message.Ticket is { IsOpen: true };

    /// <summary>The delivery for which the running handler works; null if there is none.</summary>
    public DeliveryTicket? CurrentDelivery => _deliveries.DeliveryOf(cell.CurrentMessage);

    public TimeSpan PushTimeOut => TimeSpan.Zero;

    private JobMailbox Mailbox => guest.Job.Mailbox;

    public void Enqueue(IActorRef receiver, AkkaEnvelope envelope)
    {
        _deliveries.OnEnqueued(envelope.Message);
        inner.Enqueue(receiver, envelope);
    }

    /// <inheritdoc cref="DeliveryTracker.CauseOf"/>
    public DeliveryTicket? CauseOf(object message) => _deliveries.CauseOf(message);

    public void OnProduced(ActorBase actor) => _deliveries.Actor = actor as IWithTimers;

    public void EnqueueFirst(AkkaEnvelope envelope)
    {
        // A stashed message has not been handled yet. Akka also unstashes when the actor stops.
        if (TicketOf(envelope) is { } ticket && ReferenceEquals(ticket.Delivered, envelope.Message))
        {
            ticket.IsQueued = true;
            Mailbox.Return(ticket.Message);
        }

        _unstashed.Push(envelope);
    }

    public bool TryDequeue(out AkkaEnvelope envelope)
    {
        EndCurrent();
        if (!_hasBegun)
        {
            _hasBegun = true;
            guest.OnConstructed(cell.Self);
        }

        if (guest.IsClosed)
        {
            envelope = new AkkaEnvelope(PoisonPill.Instance, cell.System.DeadLetters);
            return true;
        }

        while (TryTakeNext(out envelope))
        {
            bool isDelivered = TicketOf(envelope) is { } ticket && ticket.Carries(envelope.Message)
                ? TryBegin(ticket, ref envelope)
                : TryPassOn(envelope);
            if (isDelivered)
            {
                _deliveries.Enter(envelope.Message, TicketOf(envelope)?.Message.Ticket, OriginOf(envelope));
                return true;
            }
        }

        return false;
    }

    /// <summary>Tells the sender of the current message that its handler has thrown.</summary>
    /// <returns>False if the actor was not handling a message of the job's mailbox.</returns>
    public bool FailCurrent(Exception cause)
    {
        // The current message is not at fault if its handler has returned, and a child has escalated a failure.
        MessageTicket? failed = ReferenceEquals(_current?.Delivered, cell.CurrentMessage) ? _current : null;
        failed?.Fail(cause);
        _span?.SetStatus(ActivityStatusCode.Error, cause.Message);
        EndCurrent();
        return failed is not null;
    }

    public void CleanUp(IActorRef owner, IMessageQueue deadletters)
    {
        EndCurrent();
        while (TryTakeNext(out AkkaEnvelope envelope))
        {
            // The messages of the job's mailbox are not lost: the next instance gets them.
            if (TicketOf(envelope)?.Carries(envelope.Message) is not true)
            {
                deadletters.Enqueue(owner, envelope);
            }
        }
    }

    private bool TryTakeNext(out AkkaEnvelope envelope) =>
        _unstashed.TryPop(out envelope) || inner.TryDequeue(out envelope);

    private MessageTicket? TicketOf(AkkaEnvelope envelope) =>
        envelope.Sender is MessageTicket ticket && ticket.Guest == guest ? ticket : null;

    private MessageOrigin OriginOf(AkkaEnvelope envelope)
    {
        if (envelope.Sender is MessageTicket || guest.IsStopMessage(envelope.Message))
        {
            return MessageOrigin.Host;
        }

        bool hasOtherSender = envelope.Sender is not (null or DeadLetterActorRef) && !envelope.Sender.Equals(cell.Self);
        return hasOtherSender ? MessageOrigin.OtherActor : MessageOrigin.TimerOrTask;
    }

    private void EndCurrent()
    {
        _span?.Stop();
        _deliveries.Leave();
        _current?.Message.Ticket?.OnHandlerLeft();
        (_current, _span) = (null, null);
    }

    private bool TryBegin(MessageTicket ticket, ref AkkaEnvelope envelope)
    {
        ticket.IsQueued = false;
        if (Mailbox.TryBegin(ticket.Message) && (ticket.Message.Ticket?.TryEnterHandler() ?? true))
        {
            (_current, ticket.Delivered) = (ticket, envelope.Message);
            _span = MessageSpans.Start(guest.Job.Activities, ticket.Message.Envelope);
            return true;
        }

        // While a persistent actor writes, Akka stashes all messages, and afterwards unstashes one for each that is
        // handled. So the stop message is in the stash behind this one, and would never come out.
        bool wasStashed = ticket.Delivered is not null;
        if (wasStashed && !_hasRepeatedStop && _stop is { } stop && IsPersistent(guest.OwnProps.Type))
        {
            (envelope, _hasRepeatedStop) = (stop, true);
            return true;
        }

        return false;
    }

    private bool TryPassOn(AkkaEnvelope envelope)
    {
        if (!guest.IsStopMessage(envelope.Message))
        {
            return true;
        }

        _stop = envelope;
        return !_hasRepeatedStop;
    }

    // By name, because this package does not reference Akka.Persistence.
    private static bool IsPersistent(Type? actor) =>
        actor is not null && (actor.FullName is "Akka.Persistence.Eventsourced" || IsPersistent(actor.BaseType));
}

/// <summary>Creates a <see cref="GuestQueue"/>. Akka loads it by its name.</summary>
internal sealed class GuestMailboxType(Settings settings, Config config)
    : MailboxType(settings, config), IProducesMessageQueue<GuestQueue>
{
    public override IMessageQueue Create(IActorRef owner, ActorSystem system)
    {
        var cell = (ActorCell)((ActorRefWithCell)owner).Underlying;
        var guest = (ActorGuest)cell.Props.Arguments[0];
        MailboxType own = system.Mailboxes.GetMailboxType(guest.OwnProps, cell.Dispatcher.Configurator.Config);
        IMessageQueue inner = own is UnboundedMailbox or UnboundedDequeBasedMailbox
            ? new CompactQueue()
            : own.Create(owner, system);

        // A bounded queue would drop accepted messages. The job's own mailbox has the bound instead.
        inner = inner is IBoundedMessageQueueSemantics ? new CompactQueue() : inner;
        return guest.Queue = new GuestQueue(guest, cell, inner);
    }
}
