using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Says why the rows of a target may rightly differ from those of its shards. Pure.</summary>
internal static class RowFilters
{
    /// <summary>Why any row may be missing or old; null if none may.</summary>
    public static string? WhyAny(ComparedTable table) => table.Shards.Any(shard =>
        Leaves(shard, EventKinds.Insert, EventKinds.Update)
        || Expressions(shard).Any(
            one => $"{one.InsertValueExpr}{one.UpdateOldValueExpr}{one.UpdateNewValueExpr}" is not ""))
            ? "a filter leaves out inserts or updates"
            : null;

    /// <summary>Why the target may have more rows; null if it may not.</summary>
    public static string? WhyMore(ComparedTable table) => table.Shards.Any(shard =>
        Leaves(shard, EventKinds.Delete, EventKinds.TruncateTable, EventKinds.DropTable)
        || Expressions(shard).Any(one => one.DeleteValueExpr is not ""))
            ? "a filter keeps rows that the source deletes"
            : null;

    private static bool Leaves(Shard shard, params EventKinds[] kinds)
    {
        var filter = new LogFilter(shard.Source.Config.EventFilters, shard.Source.Config.Matching);
        return kinds.Any(kind => !filter.Passes(shard.Table.Name, kind, kind switch
        {
            EventKinds.TruncateTable => $"TRUNCATE TABLE {Quoted.Write(shard.Table.Name.Table)}",
            EventKinds.DropTable => $"DROP TABLE {Quoted.Write(shard.Table.Name.Table)}",
            _ => "",
        }));
    }

    private static IEnumerable<ExpressionFilter> Expressions(Shard shard) =>
        shard.Source.Config.ExpressionFiltersOf(shard.Table.Name);
}
