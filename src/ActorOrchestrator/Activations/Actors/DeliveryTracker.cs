using System.Runtime.CompilerServices;
using Akka.Actor;
using Akka.Dispatch.SysMsg;

namespace ActorOrchestrator.Activations.Actors;

/// <summary>Tells the work that an actor does for a delivery from its other work, such as queries.</summary>
/// <remarks>A delivery's work is its handler, the tasks which that starts, and the handlers of the messages that those
/// send or pipe to the actor. The execution context carries the delivery into tasks, and this class carries it through
/// the actor's queue. Akka's timers carry nothing, so once that work has started a timer, all timers count.</remarks>
internal sealed class DeliveryTracker
{
    private ConditionalWeakTable<object, DeliveryTicket>? _followUps;
    private volatile DeliveryTicket? _last;
    private volatile object? _currentMessage;
    private volatile DeliveryTicket? _startedTimer;
    private object[] _timersBeforeHandler = [];

    /// <summary>Null if the actor has no timers.</summary>
    public IWithTimers? Actor { get; set; }

    private IReadOnlyCollection<object> ActiveTimers => Actor?.Timers?.ActiveTimers ?? [];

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
    public void Enter(object message, DeliveryTicket? ofSender, MessageOrigin origin)
    {
        DeliveryTicket? delivery = ofSender ?? origin switch
        {
            // It may be a child's answer about the delivery.
            MessageOrigin.OtherActor => _last,
            MessageOrigin.TimerOrTask when _startedTimer is { IsOpen: true } => _startedTimer,
            _ => CauseOf(message),
        };
        if (delivery is { IsOpen: true })
        {
            _last = delivery;
            _currentMessage = message;
            _timersBeforeHandler = [.. ActiveTimers];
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
        if (_currentMessage is not null && _last is { IsOpen: true } && ActiveTimers.Except(_timersBeforeHandler).Any())
        {
            _startedTimer = _last;
        }

        _currentMessage = null;
        DeliveryTicket.OfRunningCode = null;
    }

    /// <returns>The delivery for which the running handler has got this message; null if there is none.</returns>
    public DeliveryTicket? DeliveryOf(object? message)
    {
        // A system message, such as a child's failure, comes between two handlers.
        if (message is null or ISystemMessage || _currentMessage is null)
        {
            return null;
        }

        // Akka unwraps the message of a timer after it has left the queue.
        return ReferenceEquals(message, _currentMessage) || _startedTimer == _last ? _last : null;
    }
}

/// <summary>Where a message in the queue of a job's actor comes from, as far as its sender shows that.</summary>
internal enum MessageOrigin
{
    /// <summary>A message of the job's mailbox, or the stop message.</summary>
    Host,
    OtherActor,
    TimerOrTask,
}
