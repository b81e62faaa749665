using ActorOrchestrator.Activations;

namespace ActorOrchestrator.Entities.Calls;

/// <summary>The partitions of this process that take direct calls. Thread-safe.</summary>
internal sealed class LocalPartitions(IEnumerable<JobKind> kinds)
{
    private readonly Dictionary<string, ICallReceiver?[]> _kinds = kinds
        .Where(kind => kind is { Entities: not null, IsClient: false })
        .ToDictionary(
            kind => kind.Name, kind => new ICallReceiver?[kind.Options.Declared.Count], StringComparer.Ordinal);

    /// <param name="receiver">Null when the partition takes no more calls.</param>
    public void Set(string kind, int partition, ICallReceiver? receiver) =>
        Volatile.Write(ref _kinds[kind][partition], receiver);

    /// <returns>Null unless the entity with this hash runs here.</returns>
    public ICallReceiver? Find(string kind, long hash) => _kinds.TryGetValue(kind, out ICallReceiver?[]? partitions)
        ? Volatile.Read(ref partitions[EntityHash.PartitionOf(hash, partitions.Length)])
        : null;
}

/// <summary>A partition, as its direct callers see it. Thread-safe.</summary>
internal interface ICallReceiver
{
    EntityKeys Keys { get; }

    /// <summary>Whether the entity has too many commands for a direct call, and for a cheap read of its inbox.
    /// </summary>
    bool IsCrowded(string entity);

    void Receive(CheckedCalls calls);
}

/// <summary>Direct calls, and what was read after they had arrived.</summary>
/// <param name="NewestCommand">The revision at which the entity's newest waiting command was stored; 0 for none.
/// </param>
/// <param name="Obstacle">Null unless the calls must not run.</param>
internal readonly record struct CheckedCalls(ICallGroup Group, long NewestCommand, Obstacle? Obstacle);
