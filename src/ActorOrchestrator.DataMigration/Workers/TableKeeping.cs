using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Registers the tables of a subtask, so that people see them, and the master knows who takes part in a lock
/// (P1).</summary>
internal static class TableKeeping
{
    /// <returns>Whether all are registered. Before that no DDL is spoken of: the master would count too few.</returns>
    public static bool Register(WorkerTick work, ShardId shard, ShardMode mode, RunnerStatus runner)
    {
        (TableName Table, ShardTableRecord? Record)[] changes = [.. Changes(work, shard, mode, runner)];
        foreach ((TableName Table, ShardTableRecord? Record)[] some in InParts(changes))
        {
            work.Write(some.Aggregate(
                work.Working(shard, $"tables/{some[0].Table}"),
                (group, change) => group.Mutate(
                    work.Keys.ShardTables, IdOf(shard, change.Table),
                    _ => change.Record is { } record ? Patch.Set(record) : Patch.Delete)));
        }

        if (changes.Length > 0)
        {
            return false;
        }

        var marker = new ShardSourceRecord(runner.Tables.Count)
        {
            Targets =
            [
                .. runner.Tables.Values.Where(table => !table.IsOutside).Select(table => table.Target)
                    .Distinct().Order(),
            ],
            Ticket = runner.Ticket,
            IsAsking = runner.IsAsking,
            Outsiders = runner.Tables.Values.Count(table => table.IsOutside),
            Remains = runner.Remains,
            Collision = runner.Collision,
            // A source that waits in a lock may be waiting for the one that has collided.
            Answered = runner.Ddl is { Operation: 0 } ? CollisionsOf(work, shard) : runner.Answered,
        };
        bool isMarked = work.Snapshot.ValueOf(work.Keys.ShardSources, shard) is { } told && IsSame(told, marker);
        if (!isMarked)
        {
            work.Write(work.Working(shard, "registered")
                .Mutate(work.Keys.ShardSources, shard, _ => Patch.Set(marker)));
        }

        return isMarked;
    }

    /// <summary>The records to write, and null for each table that the runner no longer has.</summary>
    private static IEnumerable<(TableName Table, ShardTableRecord? Record)> Changes(
        WorkerTick work, ShardId shard, ShardMode mode, RunnerStatus runner)
    {
        // An optimistic lock gets the new schema of a table with the acknowledgement, in one transaction.
        TableName? settling = mode is ShardMode.Optimistic && runner.Ddl is { Operation: > 0 } ddl ? ddl.Table : null;
        var unmatched = work.Snapshot.Entries(work.Keys.ShardTables, shard.Task, shard.Source).ToDictionary(
            entry => new TableName(entry.Key.Schema, entry.Key.Table), entry => entry.Value.Value);
        foreach ((TableName name, TrackedTable table) in runner.Tables)
        {
            ShardTableRecord record = table.ToRecord();
            if (!unmatched.Remove(name, out ShardTableRecord? known)
                || (!IsSame(known, record) && (name != settling || known.IsOutside != record.IsOutside)))
            {
                yield return (name, record);
            }
        }

        foreach (TableName gone in unmatched.Keys)
        {
            yield return (gone, null);
        }
    }

    /// <summary>As many tables at once as a transaction takes.</summary>
    private static IEnumerable<(TableName Table, ShardTableRecord? Record)[]> InParts(
        (TableName Table, ShardTableRecord? Record)[] changes)
    {
        int from = 0;
        int length = 0;
        for (int i = 0; i < changes.Length; i++)
        {
            ShardTableRecord? record = changes[i].Record;
            int next = (record?.Schema.Length ?? 0) + (record?.LockSchema?.Length ?? 0) + (record?.Trail?.Length ?? 0);
            if (i > from && (i - from == Limits.TablesPerGroup || length + next > Limits.InfoLength))
            {
                yield return changes[from..i];
                (from, length) = (i, 0);
            }

            length += next;
        }

        if (from < changes.Length)
        {
            yield return changes[from..];
        }
    }

    public static ShardTableId IdOf(ShardId shard, TableName table) =>
        new(shard.Task, shard.Source, table.Schema, table.Table);

    private static bool IsSame(ShardTableRecord one, ShardTableRecord other) =>
        (one.Target, one.Schema, one.LockSchema, one.Trail, one.IsOutside, one.IsBlank)
        == (other.Target, other.Schema, other.LockSchema, other.Trail, other.IsOutside, other.IsBlank)
        && (one.Conversions ?? []).SequenceEqual(other.Conversions ?? []);

    private static bool IsSame(ShardSourceRecord one, ShardSourceRecord other) =>
        (one.Tables, one.Ticket, one.IsAsking, one.Outsiders)
            == (other.Tables, other.Ticket, other.IsAsking, other.Outsiders)
        && one.Targets.SequenceEqual(other.Targets) && one.Remains.SequenceEqual(other.Remains)
        && string.Equals(one.Collision, other.Collision, StringComparison.Ordinal)
        && (one.Answered ?? []).SequenceEqual(other.Answered ?? [], StringComparer.Ordinal);

    private static ImmutableArray<string>? CollisionsOf(WorkerTick work, ShardId shard)
    {
        ImmutableArray<string> all =
        [
            .. work.Snapshot.Entries(work.Keys.ShardSources, shard.Task)
                .Select(source => source.Value.Value.Collision).OfType<string>(),
        ];
        return all.IsEmpty ? null : all;
    }
}
