namespace ActorOrchestrator.DataMigration.Schemas;

/// <summary>Compares unique keys by their columns. Shards may give one key different names, and the merged table then
/// has it under any of them. Pure.</summary>
internal static class UniqueKeys
{
    public static bool IsSecondary(IndexSchema index) => index is { IsUnique: true, IsPrimary: false };

    public static bool AreSame(IndexSchema one, IndexSchema other) =>
        one.IsUnique && other.IsUnique && PartsOf(one).SetEquals(PartsOf(other));

    public static bool Has(TableSchema table, IndexSchema key) => table.Indexes.Any(index => AreSame(index, key));

    private static HashSet<string> PartsOf(IndexSchema index) =>
        [with(StringComparer.Ordinal), .. index.Columns.Select(part => $"{part}")];
}

/// <summary>Unique keys that would refuse the rows of a shard, because it drops them, or joins without them.</summary>
/// <param name="Lost">As some shard has them.</param>
/// <param name="Shard">Its definition without them.</param>
internal sealed record KeyLoss(ImmutableArray<IndexSchema> Lost, TableSchema Shard)
{
    /// <summary>The keys of the merged table that stand for the lost ones.</summary>
    /// <param name="merged">Without the columns of the route in its keys.</param>
    public IEnumerable<IndexSchema> In(TableSchema merged) =>
        from index in merged.Indexes
        where UniqueKeys.IsSecondary(index) && Lost.Any(key => key.Resembles(index) || UniqueKeys.AreSame(key, index))
        where !UniqueKeys.Has(Shard, index) && Shard.Index(index.Name)?.Resembles(index) is not true
        select index;
}
