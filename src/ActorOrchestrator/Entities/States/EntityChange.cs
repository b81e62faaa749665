namespace ActorOrchestrator;

/// <summary>The committed state of an entity at one moment.</summary>
/// <typeparam name="TState">As in <c>AddEntities</c>.</typeparam>
/// <param name="Id">Of the entity.</param>
/// <param name="State">The default value if <see cref="IsDeleted"/>.</param>
/// <param name="Revision">Larger for each later state. Compare only revisions of one projection, or of one watcher.
/// Those of a watcher go back with a restore of etcd that does not bump the revision.</param>
public sealed record EntityChange<TState>(string Id, TState? State, long Revision)
{
    /// <summary>Whether the entity has no state. It may never have had one.</summary>
    public bool IsDeleted { get; init; }
}
