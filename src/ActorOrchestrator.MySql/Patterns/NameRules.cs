namespace ActorOrchestrator.MySql.Patterns;

/// <summary>Names that servers and the tools for online schema changes use for themselves.</summary>
internal static class NameRules
{
    /// <summary>The tables that gh-ost and pt-online-schema-change fill; the group is the real table.</summary>
    public const string GhostTables = $"^_(.+)_(?:{GhostEndings})$";

    /// <summary>The tables that these tools discard: their change log, and the real table as it was.</summary>
    public const string TrashTables = $"^_(.+)_(?:{TrashEndings})$";

    private const string GhostEndings = "new|gho";
    private const string TrashEndings = "ghc|del|old";

    private static readonly ImmutableArray<string> Endings =
        [.. $"{GhostEndings}|{TrashEndings}".Split('|').Select(ending => $"_{ending}")];

    /// <summary>Their rows are about one server, and mean nothing on another.</summary>
    public static ImmutableHashSet<string> SystemSchemas { get; } = ImmutableHashSet.Create(
        StringComparer.OrdinalIgnoreCase, "mysql", "sys", "information_schema", "performance_schema");

    /// <summary>Those, the two that TiDB adds, and the one in which DM measures its delay. A task leaves them out as DM
    /// does; for a feed the last three are ordinary names.</summary>
    public static ImmutableHashSet<string> UnmigratedSchemas { get; } =
        SystemSchemas.Union(["metrics_schema", "inspection_schema", "dm_heartbeat"]);

    /// <summary>Heartbeats and pt-table-checksum log statements on purpose, on tables of their own.</summary>
    public static bool IsHousekeeping(string schema, string table) =>
        SystemSchemas.Contains(schema) || schema is "percona" || table is "checksums" or "heartbeat";

    /// <summary>Whether a table has the name of a ghost or a trash table.</summary>
    public static bool IsOfOnlineDdl(string table) =>
        table is ['_', ..] && Endings.Any(ending => table.EndsWith(ending, StringComparison.Ordinal));
}
