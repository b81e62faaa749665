using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>What <see cref="CutoverPlan"/> knows about a task and its servers before the first step.</summary>
internal sealed record CutoverFacts(TaskView Task)
{
    /// <summary>Whether a recent verification has covered all tables under the task's current rules.</summary>
    public bool HasRecentVerification { get; init; }

    /// <summary>What the task selects and its accounts cannot read, as sentences.</summary>
    public ImmutableArray<string> Unreadable { get; init; } = [];

    /// <summary>The tables that are defined differently, unless the operator has accepted that.</summary>
    public ImmutableArray<TableResult> DifferingDefinitions { get; init; } = [];

    public ImmutableArray<WritableSource> WritableSources { get; init; } = [];

    /// <summary>Why there may be servers or transactions that write and cannot be checked, as sentences.</summary>
    public ImmutableArray<string> UnknownWriters { get; init; } = [];

    /// <summary>Who can write although the servers are read-only, as sentences.</summary>
    public ImmutableArray<string> PrivilegedWriters { get; init; } = [];

    /// <summary>The connections and events that <c>read_only</c> does not stop, as sentences.</summary>
    public ImmutableArray<string> ConnectedWriters { get; init; } = [];

    /// <summary>Whether an interrupted cutover has marked the target.</summary>
    public bool IsMarked { get; init; }

    /// <summary>Whether an interrupted cutover has begun to start the rollback task.</summary>
    public bool HasBegunRollback { get; init; }

    /// <inheritdoc cref="SourceTopology.UncheckedReplicas"/>
    public ImmutableArray<string> UncheckedReplicas { get; init; } = [];

    public RollbackFacts Rollback { get; init; } = new();

    /// <summary>What only the target has, or what was not compared, as sentences.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    public SchemaObjects Objects { get; init; } = SchemaObjects.None;

    public EventFacts Events { get; init; } = new();

    /// <summary>Why the objects cannot be created as they are, as sentences.</summary>
    public ImmutableArray<string> ObjectObstacles { get; init; } = [];
}

/// <summary>What the servers' <c>event_scheduler</c> means for the events, as sentences.</summary>
internal sealed record EventFacts
{
    /// <summary>Why the target would not run the events that a source runs; null if it would.</summary>
    public string? Obstacle { get; init; }

    /// <summary>The events that stay disabled in the target, because their source does not run them.</summary>
    public ImmutableArray<string> Dormant { get; init; } = [];
}

/// <summary>The result of checking the rollback task, as sentences.</summary>
internal sealed record RollbackFacts
{
    /// <summary>Null if a rollback is possible.</summary>
    public string? WhyImpossible { get; init; }

    public ImmutableArray<string> Errors { get; init; } = [];

    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>All reasons why it cannot be started.</summary>
    public ImmutableArray<string> Obstacles =>
        WhyImpossible is null ? Errors : [$"No rollback is possible: {WhyImpossible}."];
}

/// <summary>A server that has to be closed.</summary>
/// <param name="Name">Such as <c>the source east</c>.</param>
/// <param name="MissingPrivilege">What the account lacks to set <c>read_only</c>; null for nothing.</param>
internal sealed record WritableSource(string Name, string? MissingPrivilege = null);

/// <summary>The options of <see cref="TaskCutover"/> that affect the plan.</summary>
internal sealed record CutoverOptions(
    bool SetReadOnly = false, bool AllowIncomplete = false, bool SkipObjects = false, bool SourcesClosed = false,
    bool StartRollback = false, bool WritesRollbackFiles = false);

/// <summary>What a step has observed.</summary>
internal sealed record StepOutcome
{
    public static StepOutcome Done { get; } = new();

    /// <summary>The tables that a comparison has seen, followed by the findings that it has stored.</summary>
    public ImmutableArray<TableResult> Tables { get; init; } = [];

    /// <summary>Whether a source's binlog has changes that are newer than the last comparison.</summary>
    public bool HasNewWrites { get; init; }

    /// <inheritdoc cref="CutoverFacts.ConnectedWriters"/>
    public ImmutableArray<string> ConnectedWriters { get; init; } = [];

    /// <inheritdoc cref="CutoverFacts.ObjectObstacles"/>
    public ImmutableArray<string> ObjectObstacles { get; init; } = [];

    /// <summary>The object that the target has refused to create, with the server's message.</summary>
    public (MissingObject Object, string Reason)? Rejected { get; init; }
}
