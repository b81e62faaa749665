using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Whether the tables that a new task merges fit together.</summary>
internal static class ShardCheck
{
    public static void Run(TaskConfig task, IEnumerable<MovedTable> tables, CheckReport report)
    {
        foreach (MovedTable[] shards in
            tables.GroupBy(table => table.Target, (_, all) => all.ToArray()).Where(all => all.Length > 1))
        {
            CheckSchemas(task.ShardMode, shards, report);
            CheckNumbers(shards, report);
            CheckCascades(shards, report);
            if (task is { ShardMode: ShardMode.None, TaskMode: TaskMode.All or TaskMode.Incremental })
            {
                report.Warn(
                    "AO-CHK-4813", CheckItems.Shards,
                    $"{shards.Length} tables go to {shards[0].Target}, and a DDL on one of them, even DROP TABLE, "
                    + "affects the rows of all. Set shard-mode: pessimistic, or optimistic.");
            }
        }
    }

    private static void CheckSchemas(ShardMode mode, MovedTable[] shards, CheckReport report)
    {
        MovedTable first = shards[0];
        TableSchema merged = first.Schema;
        foreach (MovedTable shard in shards.Skip(1))
        {
            SchemaJoin join = SchemaLattice.Join(merged, shard.Schema);
            merged = join.Schema ?? merged;
            string? reason = join.Schema is null ? join.Reason
                : mode is ShardMode.Pessimistic && (Lacking(first, shard) ?? Lacking(shard, first)) is { } column
                    ? $"Only one of them has column {Quoted.Write(column)}, which needs shard-mode: optimistic."
                : null;
            if (reason is not null)
            {
                report.Error(
                    "AO-CHK-4813", CheckItems.Shards,
                    $"{shard} cannot be merged with {first} into {first.Target}. {reason} Make them identical with "
                    + "ALTER TABLE, or route them to different targets. If you create a table there that holds the "
                    + "rows of all, ignore this item.");
            }
        }
    }

    /// <summary>A key of the merged table acts on the rows of all shards.</summary>
    private static void CheckCascades(MovedTable[] shards, CheckReport report)
    {
        foreach (ForeignKey key in shards.SelectMany(shard => shard.ForeignKeys).Where(key => key.Cascades))
        {
            if (shards.FirstOrDefault(shard => !shard.ForeignKeys.Any(key.ActsLike)) is { } other)
            {
                report.Error(
                    "AO-CHK-4812", CheckItems.Cascades,
                    $"{other.Target} would get {key}, which would also change the rows of {other}, which has no such "
                    + "key. Give all shards the same keys and merge their parents too, or route them to different "
                    + "targets.");
                return;
            }
        }
    }

    private static string? Lacking(MovedTable one, MovedTable other) =>
        one.Schema.Columns.FirstOrDefault(column => other.Schema.Column(column.Name) is null)?.Name;

    private static void CheckNumbers(MovedTable[] shards, CheckReport report)
    {
        // A column that says where a row is from keeps its shard apart from all that have another value there.
        var marks = shards.CountBy(shard => string.Join('\0', shard.Shard), StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        MovedTable[] counting =
        [
            .. shards.Where(shard => marks[string.Join('\0', shard.Shard)] > 1)
                .Where(shard => shard.Schema.Indexes.Any(index => index is { IsUnique: true, Columns: [var part] }
                && shard.Schema.Column(part.Name) is { IsAutoIncrement: true })),
        ];
        if (counting is [var first, _, ..]
            && (counting.Any(shard => shard.Numbering.Step is "1" || !shard.Numbering.Step.Is(first.Numbering.Step))
                || counting.DistinctBy(shard => shard.Numbering).Count() < counting.Length))
        {
            report.Warn(
                "AO-CHK-4814", CheckItems.AutoIncrement,
                $"{counting.Length} tables with an AUTO_INCREMENT key go to {first.Target}, where their numbers can "
                + "collide. Give each its own range (auto_increment_increment and auto_increment_offset), or set "
                + $"{MovedTable.ExtractFieldsFor(counting)} in their route.");
        }
    }
}
