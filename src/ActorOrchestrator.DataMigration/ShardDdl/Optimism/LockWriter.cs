using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>Makes groups of what has become of a lock. Each proves what it was decided on.</summary>
internal sealed class LockWriter(MasterTick tick, LockReading reading)
{
    private readonly DmKeys _keys = tick.Keys;
    private readonly LockId _id = reading.Lock.Id;

    /// <summary>Deletes what tables have left behind.</summary>
    public IEnumerable<PatchGroup> Forget(ImmutableArray<ShardTableId> tables)
    {
        HashSet<ShardTableId> gone = [.. tables];
        return Delete("forget", gone, [.. reading.Lock.Dropped.Keys.Where(column => gone.Contains(column.Shard))]);
    }

    /// <summary>Deletes the lock, unless somebody has said something new (O9). Half of it does no harm: the tables have
    /// published their schemas.</summary>
    public IEnumerable<PatchGroup> End()
    {
        ShardTableId[] tables = [.. reading.Infos.Keys.Union(reading.Operations.Keys)];
        return Delete("end", tables, tables.Length > 0 ? [] : [.. reading.Lock.Dropped.Keys]);
    }

    /// <summary>Writes how far columns are dropped.</summary>
    public IEnumerable<PatchGroup> Mark(OptimistLock marked)
    {
        // Who finds half of a column's entries must still find that it is free: those that say so go last.
        DroppedColumnId[] changed =
        [
            .. from column in reading.Lock.Dropped
               where !marked.Dropped.TryGetValue(column.Key, out DropState state) || state != column.Value
               orderby column.Value is DropState.Done || reading.Lock.Operations.GetValueOrDefault(column.Key.Shard)
                   is { } told && told.ColumnsGone.Contains(column.Key.Column, StringComparer.Ordinal)
               select column.Key,
        ];
        return changed.Chunk(Limits.LockKeysPerGroup).Take(1).Select(some => some.Aggregate(
            tick.Group($"dropped/{_id}"),
            (group, column) => group.Mutate(_keys.DroppedColumns, column, _ =>
                marked.Dropped.TryGetValue(column, out DropState state)
                    ? Patch.Set(new DroppedColumnRecord(state))
                    : Patch.Delete)));
    }

    /// <summary>Writes the answers with all that follows from them (O8).</summary>
    public IEnumerable<PatchGroup> Answer(OptimistLock answered)
    {
        KeyValuePair<ShardTableId, OptimistOperation>[] told =
        [
            .. from one in answered.Operations
               where !ReferenceEquals(one.Value, reading.Lock.Operations.GetValueOrDefault(one.Key))
               orderby one.Value.Stage is not ConflictStage.Resolved
               select one,
        ];
        DroppedColumnId[] dropped = [.. answered.Dropped.Keys.Except(reading.Lock.Dropped.Keys)];
        if ((told.Length * 2) + dropped.Length > Limits.LockKeysPerGroup
            && told[0].Value.Stage is ConflictStage.Resolved)
        {
            // Too many to be told at once. The answer goes last: until then it is judged again, with the same end.
            (told, dropped) = ([.. told.TakeWhile(one => one.Value.Stage is ConflictStage.Resolved)
                .Take(Limits.LockKeysPerGroup / 2)], []);
        }

        PatchGroup group = told.Aggregate(
            tick.Group($"answer/{_id}"), (group, one) => Tell(group, answered, one.Key));
        group = dropped.Aggregate(group, (group, column) => group.Mutate(
            _keys.DroppedColumns, column, _ => Patch.Set(new DroppedColumnRecord(DropState.NotDone))));
        yield return tick.Journaled(
            group, $"lock:{_id}",
            told.Length == 1 ? "A decision was sent to 1 table." : $"Decisions were sent to {told.Length} tables.",
            [
                .. told.Select(one => $"{one.Key.Name}: {Unlocking.Word(one.Value.Stage)} "
                    + $"{string.Join("; ", one.Value.Ddls)}{one.Value.Message}"),
            ]);
    }

    /// <summary>Writes one answer. It notes how far its table was accepted: this is the memory of the lock.</summary>
    public PatchGroup Tell(PatchGroup group, OptimistLock answered, ShardTableId table)
    {
        OptimistOperation told = answered.Operations[table];
        if (answered.Tables.TryGetValue(table, out LockTable? schema))
        {
            told = told with
            {
                Schema = schema.Schema.ToSql(_id.Target.Table),
                Conflict = schema.Conflict?.ToSql(_id.Target.Table) ?? "",
            };
        }

        return group
            .Require(_keys.OptimistInfos, table, now => IsSeen(now, reading.Infos.GetValueOrDefault(table))
                ? Requirement.Met
                : Requirement.Abort("AO-SCH-4041", $"{table.Name} has reported a newer DDL."))
            .Mutate(_keys.OptimistOperations, table, old => IsSeen(old, reading.Operations.GetValueOrDefault(table))
                ? Patch.Set(told)
                : Patch.Abort("AO-SCH-4041", $"{table.Name} has already acted."));
    }

    private static bool IsSeen<T>(Lookup<T> now, Lookup<T>.Found? seen) =>
        (now as Lookup<T>.Found)?.State.ModRevision == seen?.State.ModRevision;

    private IEnumerable<PatchGroup> Delete(
        string name, IEnumerable<ShardTableId> tables, ImmutableArray<DroppedColumnId> dropped)
    {
        ShardTableId[][] parts = [.. tables.Chunk(Limits.LockKeysPerGroup / 2)];
        foreach ((int index, ShardTableId[] part) in parts.Index())
        {
            PatchGroup group = part.Aggregate(tick.Group($"{name}/{_id}/{index}"), (group, table) => group
                .Mutate(_keys.OptimistInfos, table, now => IsSeen(now, reading.Infos.GetValueOrDefault(table))
                    ? Patch.Delete
                    : Patch.Abort("AO-SCH-4041", $"{table.Name} has reported a newer DDL."))
                .Mutate(_keys.OptimistOperations, table, _ => Patch.Delete));
            yield return index == 0
                ? tick.Journaled(group, $"lock:{_id}", name is "end" ? "All tables agree." : "Tables left the lock.")
                : group;
        }

        foreach ((int index, DroppedColumnId[] part) in dropped.Chunk(Limits.LockKeysPerGroup).Index())
        {
            yield return part.Aggregate(
                tick.Group($"{name}/{_id}/columns/{index}"),
                (group, column) => group.Mutate(_keys.DroppedColumns, column, _ => Patch.Delete));
        }
    }
}
