using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Says why the rows of a target may rightly differ from those of its shards. Pure.</summary>
internal static class RowFilters
{
    /// <summary>Why any row may be missing or old; null if none may.</summary>
    public static string? WhyAny(ComparedTable table) => WhyAny(ShardsOf(table));

    public static string? WhyAny(IEnumerable<(ComparedSource Source, TableName Name)> shards) =>
        shards.Any(shard => FilteredRows.SkipsWrites(shard.Source.Config, shard.Name))
            ? "a filter leaves out inserts or updates"
            : null;

    /// <summary>Why the target may have more rows; null if it may not.</summary>
    public static string? WhyMore(ComparedTable table) => WhyMore(ShardsOf(table));

    public static string? WhyMore(IEnumerable<(ComparedSource Source, TableName Name)> shards) =>
        shards.Any(shard => FilteredRows.SkipsDeletes(shard.Source.Config, shard.Name))
            ? "a filter keeps rows that the source deletes"
            : null;

    private static IEnumerable<(ComparedSource, TableName)> ShardsOf(ComparedTable table) =>
        table.Shards.Select(shard => (shard.Source, shard.Table.Name));
}
