using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Pessimism;

/// <summary>All pessimistic locks of a snapshot, and what is left of others.</summary>
internal sealed class PessimistBoard
{
    private PessimistBoard(ImmutableSortedDictionary<string, PessimistLock> locks, ImmutableArray<ShardId> residues) =>
        (Locks, Residues) = (locks, residues);

    /// <summary>By the text of their ids.</summary>
    public ImmutableSortedDictionary<string, PessimistLock> Locks { get; }

    /// <summary>Sources that have keys here, but no subtask in pessimistic mode any more.</summary>
    public ImmutableArray<ShardId> Residues { get; }

    public PessimistLock? Find(LockId id) => Locks.GetValueOrDefault(id.ToString());

    /// <summary>Reads the keys. It takes time for each key of a lock and each source of its task once.</summary>
    public static PessimistBoard Read(DmKeys keys, Snapshot snapshot)
    {
        var operations = snapshot.Entries(keys.PessimistOperations)
            .ToDictionary(entry => entry.Key, entry => entry.Value);
        var parts = new List<(LockId Lock, PessimistPart Part)>();
        foreach ((ShardId shard, Lookup<PessimistInfo>.Found info) in snapshot.Entries(keys.PessimistInfos))
        {
            // An operation for another table belongs to a round that its source has left.
            bool isOfLock = operations.GetValueOrDefault(shard) is { } told && told.Value.Target == info.Value.Target;
            parts.Add((new LockId(shard.Task, info.Value.Target), new PessimistPart(
                shard.Source, info, isOfLock && operations.Remove(shard, out Lookup<PessimistOperation>.Found? own)
                    ? own
                    : null)));
        }

        foreach ((ShardId shard, Lookup<PessimistOperation>.Found told) in operations)
        {
            parts.Add((new LockId(shard.Task, told.Value.Target), new PessimistPart(shard.Source, null, told)));
        }

        var tasks = parts.Select(part => part.Lock.Task).Distinct(StringComparer.Ordinal)
            .ToDictionary(task => task, task => Find(keys, snapshot, task), StringComparer.Ordinal);
        ImmutableSortedDictionary<string, PessimistLock>.Builder locks =
            ImmutableSortedDictionary.CreateBuilder<string, PessimistLock>(StringComparer.Ordinal);
        var residues = new HashSet<ShardId>();
        foreach (IGrouping<LockId, PessimistPart> round in parts.GroupBy(part => part.Lock, part => part.Part))
        {
            if (snapshot.IsUnreadable(keys.Tasks, round.Key.Task))
            {
                continue;
            }

            PessimistTask? task = tasks[round.Key.Task];
            ILookup<bool, PessimistPart> byUse = round.ToLookup(part => task?.Has(part.Source) is true);
            residues.UnionWith(byUse[false].Select(part => new ShardId(round.Key.Task, part.Source)));
            if (task is not null && byUse[true].Any())
            {
                locks[round.Key.ToString()] = new PessimistLock(
                    round.Key, task, [.. byUse[true].OrderBy(part => part.Source, StringComparer.Ordinal)]);
            }
        }

        return new PessimistBoard(locks.ToImmutable(), [.. residues]);
    }

    private static PessimistTask? Find(DmKeys keys, Snapshot snapshot, string task) =>
        snapshot.ValueOf(keys.Tasks, task) is { Config.ShardMode: ShardMode.Pessimistic } record
            ? new PessimistTask(keys, snapshot, task, record)
            : null;
}
