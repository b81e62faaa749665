using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>A lock as a snapshot has it, with the keys that it was read from.</summary>
/// <param name="Lock">As far as its infos were answered.</param>
/// <param name="Task">Which tables there are.</param>
internal sealed record LockReading(OptimistLock Lock, OptimistTask Task)
{
    public required ImmutableSortedDictionary<ShardTableId, Lookup<OptimistInfo>.Found> Infos { get; init; }

    public required ImmutableSortedDictionary<ShardTableId, Lookup<OptimistOperation>.Found> Operations { get; init; }

    /// <summary>Tables with keys of the lock that are no members any more.</summary>
    public ImmutableArray<ShardTableId> Gone { get; init; } = [];

    /// <summary>Why it cannot be judged at all, such as a schema that nobody can read; empty if it can.</summary>
    public string Flaw { get; init; } = "";

    /// <summary>Infos without an answer, in the order in which they came (O7).</summary>
    public ImmutableArray<ShardTableId> Pending =>
    [
        .. from info in Infos
           where IsPending(info.Key)
           orderby info.Value.State.ModRevision
           select info.Key,
    ];

    /// <summary>Whether a DDL is about to be judged or carried out. A table that has taken its redirect still
    /// has its former schema, until it has reached the DDL again.</summary>
    public bool IsChanging => !Pending.IsEmpty || Operations.Values.Any(told => told.Value.IsUnderWay);

    /// <summary>Whether a table has said something later than it was told something.</summary>
    public bool IsPending(ShardTableId table) =>
        Infos.TryGetValue(table, out Lookup<OptimistInfo>.Found? info)
        && !(Operations.TryGetValue(table, out Lookup<OptimistOperation>.Found? told)
            && told.State.ModRevision > info.State.ModRevision);
}
