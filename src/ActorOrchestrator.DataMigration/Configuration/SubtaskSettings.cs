using System.Text.Json.Serialization;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration;

/// <summary>How a task reads one source and writes its rows.</summary>
internal sealed record SubtaskSettings : Stored
{
    private static readonly ImmutableArray<string> ShadowTables = [NameRules.GhostTables];
    private static readonly ImmutableArray<string> TrashTables = [NameRules.TrashTables];

    /// <summary>Where an incremental task without a checkpoint starts in the binlog.</summary>
    /// <value>The default is null: at the server's current position.</value>
    public BinlogMeta? Meta { get; init; }

    /// <summary>Whether inserts always replace existing rows, and changes of missing rows are tolerated.</summary>
    /// <value>The default is false.</value>
    public bool SafeMode { get; init; }

    /// <summary>How long safe mode lasts after a start.</summary>
    /// <value>The default is null: not at all.</value>
    public TimeSpan? SafeModeDuration { get; init; }

    /// <summary>The maximum number of connections that read the full copy.</summary>
    /// <value>The default is null: the connector decides. 1 to 1,024.</value>
    public int? DumpThreads { get; init; }

    /// <summary>The maximum number of connections that write the full copy.</summary>
    /// <value>The default is null: the connector decides. 1 to 1,024.</value>
    public int? LoadThreads { get; init; }

    /// <summary>The maximum number of connections that write changes.</summary>
    /// <value>The default is null: the connector decides. 1 to 1,024.</value>
    public int? SyncThreads { get; init; }

    /// <summary>How the full copy is matched with a position in the binlog.</summary>
    /// <value>The default is <see cref="DumpConsistency.Auto"/>.</value>
    public DumpConsistency Consistency { get; init; }

    /// <summary>An SQL condition: the full copy takes only the rows of each table for which it is true.</summary>
    /// <value>The default is null: all rows.</value>
    public string? Where { get; init; }

    /// <summary>What happens to a row of the full copy whose key the target has already.</summary>
    /// <value>The default is <see cref="DuplicateRows.Error"/>.</value>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public DuplicateRows OnDuplicate { get; init; }

    /// <summary>Whether the worker compares recently changed rows with the target, in the background.</summary>
    /// <value>The default is false. In a file: a validator with the mode <c>fast</c> or <c>full</c>.</value>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Validates { get; init; }

    /// <summary>Whether tables are moved although the target cannot have a foreign key that changes their rows
    /// (<c>CASCADE</c>, <c>SET NULL</c>). The binlog lacks those changes.</summary>
    /// <value>The default is false. In a file: <c>ignore-checking-items: [foreign_key_cascade]</c>.</value>
    public bool AllowCascades { get; init; }

    /// <summary>Whether the task empties a table in the target and copies it again, instead of stopping, when the
    /// binlog lacks what a statement did to its rows. It does so at most three times for a table in 24 hours.</summary>
    /// <value>The default is false. In a file: <c>auto-recopy: true</c>.</value>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AutoRecopy { get; init; }

    /// <summary>Whether a merged table loses the rows of a shard that is truncated, dropped or renamed, or keeps them.
    /// </summary>
    /// <value>The default is null: the task stops before such a statement. In a file: <c>follow-shards</c>.</value>
    public bool? FollowShards { get; init; }

    /// <summary>The kinds of gaps that do not stop the task, for each <c>schema.table</c> of the source. The names can
    /// have wildcards.</summary>
    /// <value>The default is null: none. In a file: <c>accept: { shop.items: [earlier-rows] }</c>.</value>
    public IReadOnlyDictionary<string, ImmutableArray<string>>? Accept { get; init; }

    /// <summary>Whether a run of gh-ost or pt-online-schema-change becomes an ALTER of the real table.</summary>
    /// <value>The default is false.</value>
    public bool OnlineDdl { get; init; }

    /// <summary>Regular expressions for the tables that such a tool fills; their one group is the real table.</summary>
    /// <value>The default is <c>^_(.+)_(?:new|gho)$</c>.</value>
    public ImmutableArray<string> ShadowTableRules { get => field.IsDefaultOrEmpty ? ShadowTables : field; init; }

    /// <summary>The same for the tables that such a tool discards.</summary>
    /// <value>The default is <c>^_(.+)_(?:ghc|del|old)$</c>.</value>
    public ImmutableArray<string> TrashTableRules { get => field.IsDefaultOrEmpty ? TrashTables : field; init; }
}

/// <summary>A position in a binlog, between two transactions.</summary>
/// <param name="BinlogName">The file, such as <c>mysql-bin.000007</c>; empty if the GTID set is sufficient.</param>
/// <param name="BinlogPos">The offset in the file, in bytes; 4 at least.</param>
/// <param name="BinlogGtid">The transactions before that place; empty if they are not known.</param>
internal sealed record BinlogMeta(string BinlogName = "", long BinlogPos = 4, string BinlogGtid = "") : Stored;

/// <summary>What happens to a row of a full copy whose key the target has already.</summary>
[JsonConverter(typeof(KebabEnum<DuplicateRows>))]
internal enum DuplicateRows
{
    /// <summary>It stops the task.</summary>
    Error,

    /// <summary>It takes the place of the target's row.</summary>
    Replace,

    /// <summary>It is left out. Only for a target that is a server.</summary>
    Ignore,
}

/// <summary>How a full copy is matched with a position in the binlog.</summary>
[JsonConverter(typeof(KebabEnum<DumpConsistency>))]
internal enum DumpConsistency
{
    /// <summary>In the best way that the server and the account allow.</summary>
    Auto,

    /// <summary>Exactly, by a short global read lock where the server needs one.</summary>
    Flush,

    /// <summary>Without any lock.</summary>
    None,
}
