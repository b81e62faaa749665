using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>Makes the locks of a snapshot. Each tick does: so a new leader has nothing to recover.</summary>
internal sealed class LockReader(DmKeys keys, Snapshot snapshot, SchemaShelf schemas)
{
    private readonly Dictionary<string, OptimistTask> _tasks = new(StringComparer.Ordinal);

    /// <summary>All locks, by their ids.</summary>
    public ImmutableArray<LockReading> Read()
    {
        var infos = snapshot.Entries(keys.OptimistInfos)
            .ToLookup(entry => new LockId(entry.Key.Task, entry.Value.Value.Target));
        var operations = snapshot.Entries(keys.OptimistOperations)
            .ToLookup(entry => new LockId(entry.Key.Task, entry.Value.Value.Target));
        var dropped = snapshot.All(keys.DroppedColumns).ToLookup(entry => entry.Key.Lock);
        IEnumerable<LockId> ids = infos.Select(some => some.Key)
            .Union(operations.Select(some => some.Key)).Union(dropped.Select(some => some.Key));
        return
        [
            .. from id in ids.OrderBy(id => id.Task, StringComparer.Ordinal).ThenBy(id => id.Target)
               select WithLock(
                   new LockReading(new OptimistLock(id), TaskOf(id.Task))
                   {
                       Infos = infos[id].ToImmutableSortedDictionary(TableOrder.Instance),
                       Operations = operations[id].ToImmutableSortedDictionary(TableOrder.Instance),
                   },
                   dropped[id].ToImmutableDictionary(entry => entry.Key, entry => entry.Value.State)),
        ];
    }

    private LockReading WithLock(LockReading bare, ImmutableDictionary<DroppedColumnId, DropState> dropped)
    {
        ShardTableId[] known =
            [.. bare.Infos.Keys.Union(bare.Operations.Keys).Union(dropped.Keys.Select(column => column.Shard))];
        bare = bare with { Gone = [.. known.Where(bare.Task.IsGone)] };
        try
        {
            IEnumerable<KeyValuePair<ShardTableId, LockTable>> members =
                from table in bare.Task.Tables[bare.Lock.Id.Target].Union(known).Except(bare.Gone)
                let schema = SchemaOf(bare, table)
                where schema is not null
                select KeyValuePair.Create(table, schema);
            return bare with
            {
                Lock = bare.Lock with
                {
                    Tables = members.ToImmutableSortedDictionary(TableOrder.Instance),
                    Operations = bare.Operations.RemoveRange(bare.Gone).ToImmutableSortedDictionary(
                        entry => entry.Key, entry => entry.Value.Value, TableOrder.Instance),
                    Dropped = dropped,
                    TrailOf = table => new DdlTrail(snapshot.ValueOf(keys.ShardTables, table)?.Trail),
                    IsJoining = table => snapshot.ValueOf(keys.ShardTables, table) is { IsOutside: true },
                },
            };
        }
        catch (DdlException unreadable)
        {
            return bare with { Flaw = unreadable.Message };
        }
    }

    /// <summary>What was accepted of a table: as the lock has noted it in the operation, or else as the worker has
    /// published it.</summary>
    private LockTable? SchemaOf(LockReading reading, ShardTableId table)
    {
        var published = snapshot.Get(keys.ShardTables, table) as Lookup<ShardTableRecord>.Found;
        Lookup<OptimistOperation>.Found? told = reading.Operations.GetValueOrDefault(table);

        // What is published after an operation was carried out is the newer truth: the table may be another one now.
        bool isOver = told is { Value.IsCarriedOut: true } && published?.State.ModRevision > told.State.ModRevision;
        return told is { Value.Schema: { Length: > 0 } accepted } && !isOver
            ? new LockTable(
                schemas.Read(accepted), told.Value.Conflict is "" ? null : schemas.Read(told.Value.Conflict))
            : published is not null ? new LockTable(schemas.Read(published.Value.LockSchema ?? published.Value.Schema))
            : reading.Infos.GetValueOrDefault(table) is { Value.Before: { Length: > 0 } before }
            ? new LockTable(schemas.Read(before))
            : null;
    }

    private OptimistTask TaskOf(string name)
    {
        if (!_tasks.TryGetValue(name, out OptimistTask? task))
        {
            task = new OptimistTask(keys, snapshot, name);
            _tasks.Add(name, task);
        }

        return task;
    }
}
