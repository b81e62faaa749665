using System.Runtime.CompilerServices;
using ActorOrchestrator.Api.Jobs;

namespace ActorOrchestrator.Running.Actors;

/// <summary>Tells the work that an actor does for a delivery from its other work, such as queries and timers.</summary>
/// <remarks>A delivery's work is its handler, the tasks which that starts, and the handlers of the messages that those
/// send or pipe to the actor. The execution context carries the delivery into tasks, and this class carries it through
/// the actor's queue.</remarks>
internal sealed class DeliveryTracker
{
    private ConditionalWeakTable<object, DeliveryTicket>? _followUps;
    private volatile DeliveryTicket? _last;
    private volatile object? _currentMessage;

    /// <summary>Called on the sender's thread.</summary>
    public void OnEnqueued(object message)
    {
        if (DeliveryTicket.OfRunningCode is { } delivery && delivery == _last)
        {
            LazyInitializer.EnsureInitialized(ref _followUps).AddOrUpdate(message, delivery);
        }
    }

    /// <summary>Called on the actor's thread, immediately before a handler.</summary>
    /// <param name="message">What the handler gets.</param>
    /// <param name="ofSender">Set if the message is a delivery, or has kept the sender of one, as the answers of a
    /// journal do.</param>
    /// <param name="isFromOtherActor">Such a message may be a child's answer about the delivery, so it counts.</param>
    public void Enter(object message, DeliveryTicket? ofSender, bool isFromOtherActor)
    {
        DeliveryTicket? delivery = ofSender ?? (isFromOtherActor ? _last : CauseOf(message));
        if (delivery is { IsOpen: true })
        {
            _last = delivery;
            _currentMessage = message;
            DeliveryTicket.OfRunningCode = delivery;
        }
        else
        {
            DeliveryTicket.OfRunningCode = DeliveryTicket.OtherWork;
        }
    }

    /// <returns>The delivery whose work has sent or piped a message to the actor; null if there is none.</returns>
    public DeliveryTicket? CauseOf(object message) =>
        _followUps is { } followUps && followUps.TryGetValue(message, out DeliveryTicket? delivery) ? delivery : null;

    public void Leave()
    {
        _currentMessage = null;
        DeliveryTicket.OfRunningCode = null;
    }

    /// <returns>The delivery for which the running handler has got this message; null if there is none.</returns>
    public DeliveryTicket? DeliveryOf(object? message) =>
        message is not null && ReferenceEquals(message, _currentMessage) ? _last : null;
}
