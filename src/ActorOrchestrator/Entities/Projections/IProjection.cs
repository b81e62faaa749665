namespace ActorOrchestrator;

/// <summary>Keeps a copy of the states of a kind elsewhere, such as in a table for lists and searches.</summary>
/// <remarks>It runs on one process at a time, and is created from a new scope of the container for each call. If a call
/// throws, its entities are retried in smaller batches, so a state that is refused holds up no other. Nothing is
/// skipped.</remarks>
/// <typeparam name="TState">As in <c>AddEntities</c>.</typeparam>
public interface IProjection<TState>
{
    /// <summary>Stores the latest states of some entities, or their deletions. A state may come again, and states in
    /// between may be left out.</summary>
    /// <remarks>Store each revision, and overwrite only a smaller one. A process that was frozen may still write after
    /// its successor has begun.</remarks>
    /// <param name="changes">Up to 512, each for another entity.</param>
    /// <param name="cancel">Fires when the job is to stop.</param>
    Task ApplyAsync(IReadOnlyList<EntityChange<TState>> changes, CancellationToken cancel);

    /// <summary>Deletes what was stored with a smaller revision. It is called after all states were applied again, so
    /// those entities no longer exist.</summary>
    Task SweepAsync(long revision, CancellationToken cancel);
}
