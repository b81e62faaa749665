using ActorOrchestrator.DataMigration.ShardDdl.Optimism;

namespace ActorOrchestrator.DataMigration.ShardDdl;

/// <summary>A lock as people see it, computed of the store alone: anybody can, without a leader.</summary>
/// <param name="Id">Which lock.</param>
/// <param name="Mode">Pessimistic or optimistic.</param>
/// <param name="State">Pessimistic: waiting, executing, skipping, mismatch or residual. Optimistic: the stage that its
/// tables are in, such as detected.</param>
internal sealed record LockView(LockId Id, ShardMode Mode, string State)
{
    /// <summary>The source that executes the DDLs; optimistic: the table that waits, as
    /// <c>source-`db`.`t`</c>.</summary>
    public string Owner { get; init; } = "";

    /// <summary>The source of the owner; empty for none.</summary>
    public string Source { get; init; } = "";

    /// <summary>Optimistic: the table that waits, as <c>`db`.`t`</c>; empty for none.</summary>
    public string Table { get; init; } = "";

    /// <summary>Whether sources or tables contradict each other.</summary>
    public bool HasConflict { get; init; }

    /// <summary>Pessimistic: its steps, as sentences.</summary>
    public ImmutableArray<string> Steps { get; init; } = [];

    /// <summary>Pessimistic: the step that it is at, from 1.</summary>
    public int Step { get; init; }

    /// <summary>Pessimistic: since when each source waits, of those that do.</summary>
    public ImmutableDictionary<string, DateTimeOffset> Arrivals { get; init; } =
        ImmutableDictionary<string, DateTimeOffset>.Empty;

    /// <summary>Optimistic: its tables and their columns.</summary>
    public LockGrid? Grid { get; init; }

    /// <summary>All sources that take part.</summary>
    public ImmutableArray<string> Sources { get; init; } = [];

    public ImmutableArray<string> Ddls { get; init; } = [];

    /// <summary>Sources, or tables as <c>source-`db`.`t`</c>, that are as far as the lock.</summary>
    public ImmutableArray<string> Synced { get; init; } = [];

    /// <summary>Those that are not: whoever waits, waits for them.</summary>
    public ImmutableArray<string> Unsynced { get; init; } = [];

    /// <summary>When it began; null if nobody can tell.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Whether it is older than <see cref="MigrationOptions.StuckAfter"/>.</summary>
    public bool IsStuck { get; init; }

    /// <summary>What it waits for, in a sentence.</summary>
    public string Reason { get; init; } = "";

    /// <summary>What to do first; empty where <see cref="Suggestion"/> is all there is.</summary>
    public string Advice { get; init; } = "";

    /// <summary>What to type if it does not resolve by itself; empty if it will.</summary>
    public string Suggestion { get; init; } = "";

    /// <summary>Further lines for <c>ao dm lock show</c>: steps with times, or the matrix of columns and tables.
    /// </summary>
    public ImmutableArray<string> Details { get; init; } = [];
}
