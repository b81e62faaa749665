namespace ActorOrchestrator.Runtime;

/// <summary>A child that was started from a <see cref="GuestSpec"/>: an application's actor.</summary>
internal interface IGuest : IPeer
{
    /// <param name="message">Of any type.</param>
    /// <param name="onReply">Called on the actor's thread with what it tells the sender, a <c>Status.Failure</c> as its
    /// exception. Null for no sender.</param>
    void Deliver(object message, Action<object>? onReply = null);

    /// <summary>Stops the actor when its running handler has returned. The actor of a job gets no further message.
    /// </summary>
    /// <remarks>Akka's own stop drops the rest of an asynchronous handler, including its <c>finally</c> blocks. After
    /// this one, the actor's end proves that its code has ended.</remarks>
    void StopAfterHandler();

    /// <summary>For an owner that ends first, and so gets no <see cref="ChildEnded"/>: calls back once, on any thread,
    /// when the actor has ended.</summary>
    void WhenEnded(Action action);
}
