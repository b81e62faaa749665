namespace ActorOrchestrator.Running.Loops;

/// <summary>A child that was started from a <see cref="GuestSpec"/>: an application's actor.</summary>
internal interface IGuest : IPeer
{
    /// <param name="message">Of any type.</param>
    /// <param name="onReply">Called on the actor's thread with what it tells the sender, a <c>Status.Failure</c> as its
    /// exception. Null for no sender.</param>
    void Deliver(object message, Action<object>? onReply = null);

    /// <summary>Stops it behind the messages that it has. Unlike <see cref="ICarrier.Stop"/>, this waits for a handler
    /// that awaits something, so the actor's end proves that its code has ended.</summary>
    void StopInTurn();
}
