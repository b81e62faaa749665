namespace ActorOrchestrator.Runtime;

/// <summary>Where messages can be sent: an actor, or a loop that a simulation carries. Equal when it is the same one.
/// </summary>
internal interface IPeer
{
    /// <param name="message">Immutable.</param>
    /// <param name="from">Who gets the answer.</param>
    void Tell(ILocalMessage message, IPeer from);
}
