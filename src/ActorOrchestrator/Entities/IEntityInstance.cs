namespace ActorOrchestrator.Entities;

/// <summary>The application's code for one active entity: an actor, or plain handlers in a simulation.</summary>
internal interface IEntityInstance
{
    /// <returns>Fails with what the handler or the constructor has thrown.</returns>
    Task<TurnResult> HandleAsync(Turn turn);

    /// <summary>Ends it after the handler that is running, without waiting for that.</summary>
    void Stop();
}

internal enum TurnResult
{
    Handled,

    /// <summary>The handler must wait for the commit of the earlier turns.</summary>
    NeedsCommit,

    /// <summary>The actor has ended since its last turn.</summary>
    NeedsNewInstance,

    /// <summary>The deadline of the command has passed on its way to the actor.</summary>
    Overdue,
}
