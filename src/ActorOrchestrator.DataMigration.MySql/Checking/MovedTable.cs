namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>A table that a task moves.</summary>
/// <param name="Source">The id of its source.</param>
/// <param name="Name">Its name there.</param>
/// <param name="Target">Its name in the target.</param>
/// <param name="Schema">As it is now.</param>
internal sealed record MovedTable(string Source, TableName Name, TableName Target, TableSchema Schema)
{
    /// <summary>The server's <c>auto_increment_increment</c> and <c>auto_increment_offset</c>.</summary>
    public (string Step, string Offset) Numbering { get; init; }

    /// <summary>Those that the target gets, with its names.</summary>
    public ImmutableArray<ForeignKey> ForeignKeys { get; init; } = [];

    /// <summary>The columns that its route adds.</summary>
    public ImmutableArray<(string Name, string Value)> Shard { get; init; } = [];

    /// <summary>Whether it has CHECK constraints, which the cutover creates.</summary>
    public bool HasChecks { get; init; }

    /// <summary>The fields of a route that tell these shards apart, such as <c>extract-schema</c>.</summary>
    public static string ExtractFieldsFor(IReadOnlyCollection<MovedTable> shards)
    {
        (string Field, int Values)[] fields =
        [
            ("extract-source", CountOf(shard => shard.Source)),
            ("extract-schema", CountOf(shard => shard.Name.Schema)),
            ("extract-table", CountOf(shard => shard.Name.Table)),
        ];
        string[] sufficient = [.. fields.Where(one => one.Values == shards.Count).Select(one => one.Field)];
        return sufficient is []
            ? string.Join(" and ", fields.Where(one => one.Values > 1).Select(one => one.Field))
            : string.Join(" or ", sufficient);

        int CountOf(Func<MovedTable, string> part) => shards.Select(part).Distinct(StringComparer.Ordinal).Count();
    }

    public override string ToString() => $"{Name} of {Source}";
}
