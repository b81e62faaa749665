using System.Text.Json.Serialization;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>The part of a task on one source, with all that its runner needs (C2).</summary>
/// <param name="Task">The task.</param>
/// <param name="Source">The source.</param>
/// <param name="Mode">What is moved.</param>
/// <param name="ShardMode">How DDLs are coordinated.</param>
/// <param name="IsStrict">Whether a conflict pauses it.</param>
/// <param name="MetaSchema">Where checkpoints are kept downstream.</param>
internal sealed record SubtaskConfig(
    string Task, string Source, TaskMode Mode = TaskMode.All, ShardMode ShardMode = ShardMode.None,
    bool IsStrict = false, string MetaSchema = "dm_meta") : Stored
{
    /// <summary>The form that is written. Each earlier form has a subset of its fields.</summary>
    public const int Format = 4;

    internal override int NewestForm => Format;

    /// <summary>Grows when the task is to begin anew: a checkpoint of a smaller life is not continued. 0 continues any.
    /// </summary>
    public long Life { get; init; }

    /// <summary>By which rules its filters and routes match.</summary>
    [System.Text.Json.Serialization.JsonConverter(typeof(Keys.KebabEnum<Matching>))]
    public Matching Matching { get; init; }

    /// <summary>What the source is.</summary>
    public string Flavor { get => field ?? "event-log"; init; }

    /// <summary>Where the source is.</summary>
    public Upstream From { get => field ?? new Upstream(); init; }

    /// <summary>Where the rows go.</summary>
    public TargetDatabase To { get => field ?? new TargetDatabase(); init; }

    /// <summary>Where in the log it begins if it has no dump, such as <c>000001.jsonl:120</c>; empty for the
    /// beginning.</summary>
    public string Start { get => field ?? ""; init; }

    /// <summary>Where it starts in a binlog, safe mode, online DDL and more.</summary>
    [JsonIgnore]
    public SubtaskSettings Settings { get => OwnSettings ?? new SubtaskSettings(); init => OwnSettings = value; }

    /// <summary>What is stored of <see cref="Settings"/>: nothing if the task has none.</summary>
    [JsonPropertyName("settings")]
    public SubtaskSettings? OwnSettings { get; init; }

    [JsonIgnore]
    public bool IsBetweenServers => Flavors.IsServer(Flavor) && Flavors.IsServer(To.Kind);

    /// <summary>Whether its shards can leave their merged tables and join them again, which takes a copy in rounds.
    /// </summary>
    [JsonIgnore]
    public bool HasMembership =>
        ShardMode is not ShardMode.None && Mode is TaskMode.All or TaskMode.Incremental && IsBetweenServers;

    /// <summary>Its routes, in their order.</summary>
    public ImmutableArray<RouteRule> Routes { get => field.IsDefault ? [] : field; init; }

    /// <summary>What is moved at all.</summary>
    public BlockAllowList Filter { get => field ?? new BlockAllowList(); init; }

    /// <summary>Events that are left out.</summary>
    public ImmutableArray<EventFilter> EventFilters { get => field.IsDefault ? [] : field; init; }

    /// <summary>Rows that are left out by their values.</summary>
    public ImmutableArray<ExpressionFilter> ExpressionFilters { get => field.IsDefault ? [] : field; init; }

    /// <summary>Those of them that are about an upstream table.</summary>
    public IEnumerable<ExpressionFilter> ExpressionFiltersOf(TableName table) => ExpressionFilters.Where(filter =>
        new NamePattern(filter.Schema, Matching).Matches(table.Schema)
        && new NamePattern(filter.Table, Matching).Matches(table.Table));
}
