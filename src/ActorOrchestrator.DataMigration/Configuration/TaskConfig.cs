using System.Text.Json.Serialization;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration;

/// <summary>A migration of sources into one downstream, as <c>task.yaml</c> describes it.</summary>
/// <param name="Name">1 to 64 characters.</param>
/// <param name="TaskMode">Whether the task migrates existing data, changes, or both.</param>
/// <param name="ShardMode">How DDLs of sharded tables are coordinated.</param>
/// <param name="MetaSchema">Where checkpoints are kept downstream.</param>
public sealed record TaskConfig(
    string Name, TaskMode TaskMode = TaskMode.All, ShardMode ShardMode = ShardMode.None, string MetaSchema = "dm_meta")
    : Stored
{
    /// <summary>Where the rows go.</summary>
    public TargetDatabase TargetDatabase { get => field ?? new TargetDatabase(); init; }

    /// <summary>Its sources, with the names of the rules that apply to them.</summary>
    [JsonPropertyName("mysql-instances")]
    [JsonInclude]
    internal ImmutableArray<TaskInstance> Instances { get => field.IsDefault ? [] : field; init; }

    /// <summary>Rules that say which table goes where, by name.</summary>
    [JsonInclude]
    internal ImmutableSortedDictionary<string, RouteRule> Routes
    {
        get => field ?? ImmutableSortedDictionary<string, RouteRule>.Empty;
        init;
    }

    /// <summary>The block and allow lists, by name.</summary>
    [JsonInclude]
    internal ImmutableSortedDictionary<string, BlockAllowList> BlockAllowList
    {
        get => field ?? ImmutableSortedDictionary<string, BlockAllowList>.Empty;
        init;
    }

    /// <summary>Events that are left out, by name.</summary>
    [JsonInclude]
    internal ImmutableSortedDictionary<string, EventFilter> Filters
    {
        get => field ?? ImmutableSortedDictionary<string, EventFilter>.Empty;
        init;
    }

    /// <summary>Rows that are left out by their values, by name.</summary>
    [JsonInclude]
    internal ImmutableSortedDictionary<string, ExpressionFilter> ExpressionFilter
    {
        get => field ?? ImmutableSortedDictionary<string, ExpressionFilter>.Empty;
        init;
    }

    /// <summary>Whether schema and table patterns are case-sensitive.</summary>
    /// <value>The default is false: <c>shop</c> matches <c>SHOP</c>.</value>
    [JsonConverter(typeof(StoredFlag))]
    public bool CaseSensitive { get; init; }

    /// <summary>Whether a conflict in optimistic mode pauses the subtask instead of waiting.</summary>
    public bool StrictOptimisticShardMode { get; init; }

    /// <summary>The same task, with the directory of its downstream as its file means it: from the file's folder on.
    /// </summary>
    /// <param name="folder">An absolute path.</param>
    internal TaskConfig ResolvedAgainst(string folder) => TargetDatabase is { Kind: "files", Directory: not "" } files
        ? this with { TargetDatabase = files with { Directory = Path.GetFullPath(files.Directory, folder) } }
        : this;
}

/// <summary>Where the rows of a task go.</summary>
/// <param name="Kind"><c>files</c>, <c>memory</c>, or <c>mysql</c> for any server with that protocol.</param>
/// <param name="Directory">The directory of the files; for an in-memory store, its name in the process.</param>
public sealed record TargetDatabase(string Kind = "files", string Directory = "") : Stored
{
    /// <summary>The server of kind <c>mysql</c>.</summary>
    /// <value>The default is null.</value>
    public DatabaseServer? Server { get; init; }
}

/// <summary>The part of a task on one source.</summary>
/// <param name="SourceId">The source.</param>
/// <param name="BlockAllowList">The name of its list; empty for none.</param>
internal sealed record TaskInstance(string SourceId, string BlockAllowList = "") : Stored
{
    /// <summary>Names of its routes.</summary>
    public ImmutableArray<string> RouteRules { get => field.IsDefault ? [] : field; init; }

    /// <summary>Names of its filters.</summary>
    public ImmutableArray<string> FilterRules { get => field.IsDefault ? [] : field; init; }

    /// <summary>The names of its expression filters.</summary>
    public ImmutableArray<string> ExpressionFilters { get => field.IsDefault ? [] : field; init; }

    /// <summary>Where it starts, safe mode, online DDL and more.</summary>
    /// <value>The default is null: the defaults of all settings.</value>
    public SubtaskSettings? Settings { get; init; }
}

/// <summary>Tables that match go to one target.</summary>
/// <param name="SchemaPattern">Such as <c>shard_*</c>.</param>
/// <param name="TablePattern">Such as <c>t_*</c>; empty routes the schema only.</param>
/// <param name="TargetSchema">The schema downstream.</param>
/// <param name="TargetTable">The table downstream; empty keeps its name.</param>
internal sealed record RouteRule(
    string SchemaPattern, string TablePattern = "", string TargetSchema = "", string TargetTable = "") : Stored
{
    /// <summary>A column of the target that gets a part of the upstream table's name.</summary>
    /// <value>The default is null: none.</value>
    public NameColumn? ExtractTable { get; init; }

    /// <summary>The same for the name of the upstream schema.</summary>
    /// <value>The default is null: none.</value>
    public NameColumn? ExtractSchema { get; init; }

    /// <summary>The same for the id of the source.</summary>
    /// <value>The default is null: none.</value>
    public NameColumn? ExtractSource { get; init; }
}

/// <summary>A column of a merged table that says where a row is from. A table that the task creates has it in each
/// unique key, so shards may use the same ids.</summary>
/// <param name="Regexp">Is matched against the name; the column gets the text of its groups, joined.</param>
/// <param name="TargetColumn">The column's name; the upstream tables must not have it.</param>
internal sealed record NameColumn(string Regexp, string TargetColumn) : Stored;

/// <summary>Selects what is migrated: first by schema, then by table. Names may be patterns.</summary>
internal sealed record BlockAllowList : Stored
{
    /// <summary>Only these schemas; none means all.</summary>
    public ImmutableArray<string> DoDbs { get => field.IsDefault ? [] : field; init; }

    /// <summary>Not these schemas.</summary>
    public ImmutableArray<string> IgnoreDbs { get => field.IsDefault ? [] : field; init; }

    /// <summary>Only these tables; none means all.</summary>
    public ImmutableArray<TableRule> DoTables { get => field.IsDefault ? [] : field; init; }

    /// <summary>Not these tables.</summary>
    public ImmutableArray<TableRule> IgnoreTables { get => field.IsDefault ? [] : field; init; }
}

/// <summary>A table, or a pattern of tables.</summary>
/// <param name="DbName">The schema.</param>
/// <param name="TblName">The table.</param>
internal sealed record TableRule(string DbName, string TblName) : Stored;

/// <summary>What a task moves.</summary>
[JsonConverter(typeof(KebabEnum<TaskMode>))]
public enum TaskMode
{
    /// <summary>The existing data, then all changes.</summary>
    All,

    /// <summary>Only the existing data.</summary>
    Full,

    /// <summary>Changes from a position on.</summary>
    Incremental,

    /// <summary>Only a dump: the existing data is copied to the worker's folder, and is not loaded.</summary>
    Dump,
}

/// <summary>How DDLs of sharded tables are coordinated.</summary>
[JsonConverter(typeof(KebabEnum<ShardMode>))]
public enum ShardMode
{
    /// <summary>No coordination: no two tables go to one target.</summary>
    None,

    /// <summary>All shards wait for each other at each DDL.</summary>
    Pessimistic,

    /// <summary>The downstream table is the join of all shards; normally nobody waits.</summary>
    Optimistic,
}
