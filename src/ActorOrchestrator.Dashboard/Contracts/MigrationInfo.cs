using System.ComponentModel;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>A source of a migration.</summary>
internal sealed record SourceInfo(
    string Source,
    string Flavor,
    [Description("The address of its server, or its directory.")] string From,
    SourceState State,
    [Description("Why it is not served.")] string? Reason,
    string? Worker,
    ImmutableArray<string> Tasks,
    [Description("The desired state of its relay; null if it has none.")] Stage? Relay,
    [Description("The last scheduling decision about it.")] JournalEntry? LastMove);

/// <summary>A worker as a place for a source.</summary>
internal sealed record PlacementInfo(
    string Worker, bool MayServe, [Description("The worker's score, or why it is not eligible.")] string Reason);

/// <summary>A worker of a migration.</summary>
internal sealed record WorkerInfo(
    string Worker,
    WorkerStage Stage,
    ImmutableArray<string> Sources,
    [Description("The sum of the weights of its sources.")] int Used,
    int Capacity,
    bool IsCordoned,
    bool IsDraining,
    [Description("The source whose log it copies.")] string? Relay);

/// <summary>A move that evens out the load on workers.</summary>
internal sealed record MoveInfo(string Source, string From, string To);

/// <summary>A task of a migration.</summary>
internal sealed record TaskInfo(
    string Task,
    TaskState State,
    [Description("A one-word summary of its subtasks' stages, or of the problem.")] string Summary,
    bool HasError,
    TaskMode Mode,
    ShardMode ShardMode,
    [Description("The address of the target server, or its directory.")] string Target,
    ImmutableArray<SubtaskInfo> Subtasks,
    [Description("That of its worst subtask.")] HealthState Health,
    [Description("How many subtasks it has, also those that a limit leaves out.")] int Sources,
    [Description("The mean of its subtasks, 0 to 100.")] double? Percent,
    [Description("The highest of its subtasks.")] TimeSpan? Delay,
    long Rows,
    double RowsPerSecond,
    [Description("The last result of ao task verify; null if there is none.")] VerifyInfo? Verify)
{
    [Description("Its state in the words of the dashboard.")]
    public string Status { get; init; } = "";

    [Description("Whether a subtask runs, or would run if it had a worker.")]
    public bool CanPause { get; init; }

    [Description("Whether a subtask is paused, by an operator or by an error.")]
    public bool CanResume { get; init; }
}

/// <summary>How the target of a task compared with its sources.</summary>
internal sealed record VerifyInfo(
    Verdict Result,
    DateTimeOffset At,
    long Rows,
    int Tables,
    [Description("Whether all tables of the task were asked for.")] bool IsWhole,
    [Description("Up to 100 tables, by their names in the target.")] ImmutableArray<string> Differing,
    [Description("The tables that were not compared completely.")] ImmutableArray<string> Incomplete);

/// <summary>What a task was started with, and what has gone wrong since.</summary>
internal sealed record TaskDetail(
    [Description("Its file as JSON. Fill in the secrets, which are asterisks, and PUT takes it.")] string File,
    [Description("Its last 100 failures and recoveries, oldest first.")] ImmutableArray<JournalEntry> Errors);

/// <summary>The tables that a task moves.</summary>
internal sealed record TaskTables(
    [Description("A heading, and source → target for up to 50 targets; empty for event logs.")]
    ImmutableArray<string> Lines);

/// <summary>The part of a task on one source.</summary>
internal sealed record SubtaskInfo(
    string Task,
    string Source,
    string? Worker,
    Stage Stage,
    [Description("dump, load or sync.")] string? Unit,
    [Description("The position in the source's log.")] string? Position,
    [Description("The percentage of known work that is done, 0 to 100.")] double? Percent,
    [Description("The age of the last applied change.")] TimeSpan? Delay,
    long Rows,
    double RowsPerSecond,
    [Description("The code of the error that stopped it.")] string? Code,
    [Description("Why it makes no progress.")] string? Reason,
    [Description("The lock that it waits for.")] string? Lock,
    ImmutableArray<string> Warnings,
    HealthState Health,
    [Description("Since when it fails or waits.")] DateTimeOffset? Since,
    [Description("When it is tried again; null unless it is retrying.")] DateTimeOffset? NextTry)
{
    [Description("Its state in the words of the dashboard.")]
    public string Status { get; init; } = "";
}

/// <summary>A command of several steps.</summary>
internal sealed record OperationInfo(
    string Operation,
    string Kind,
    OperationState State,
    string Step,
    [Description("The subject, such as source:s1.")] ImmutableArray<string> On,
    DateTimeOffset StartedAt,
    DateTimeOffset? EndedAt,
    [Description("What has happened, oldest first.")] ImmutableArray<string> Notes,
    string? Code,
    string? Result);

/// <summary>A decision of a migration's leader.</summary>
internal sealed record JournalEntry(
    string Id,
    DateTimeOffset At,
    [Description("The term of the leader that decided.")] long Term,
    [Description("The subject, such as source:s1.")] string Subject,
    string Cause,
    [Description("The alternatives, and why they were rejected.")] ImmutableArray<string> Explain);

/// <summary>A schema change that is being coordinated.</summary>
internal sealed record LockInfo(
    string Lock,
    string Task,
    ShardMode Mode,
    [Description("Pessimistic: waiting, executing, skipping, mismatch or residual. Optimistic: such as detected.")]
    string State,
    DateTimeOffset? Since,
    bool IsStuck,
    [Description("Whether sources or tables contradict each other.")] bool HasConflict,
    [Description("The sources or tables that have not reached it.")] ImmutableArray<string> WaitsFor,
    [Description("One for a pessimistic lock; one for each waiting table of an optimistic one.")]
    ImmutableArray<LockWait> Waits,
    [Description("Empty for an optimistic lock.")] ImmutableArray<LockStep> Steps,
    [Description("Empty for an optimistic lock.")] ImmutableArray<LockSource> Sources,
    [Description("Null for a pessimistic lock.")] LockGrid? Grid)
{
    [Description("Its state in the words of the dashboard.")]
    public string Status => Views.StatusWords.Of(this);
}

/// <summary>What waits in a lock, and why.</summary>
internal sealed record LockWait(
    [Description("Pessimistic: the source that executes the DDLs. Optimistic: the table's source.")] string? Source,
    [Description("Optimistic: the table that waits.")] string? Table,
    ImmutableArray<string> Ddls,
    string Reason,
    string? Advice,
    [Description("The command to run if it does not resolve by itself.")] string? Command);

/// <summary>One of the nine steps of a pessimistic lock.</summary>
internal sealed record LockStep(
    string Text, StepState State, [Description("When it began; null if that was not seen.")] DateTimeOffset? At);

/// <summary>How far a step is.</summary>
internal enum StepState
{
    Done,
    Now,
    Later,
}

/// <summary>A source in a pessimistic lock.</summary>
internal sealed record LockSource(
    string Source, bool HasArrived, [Description("When it began to wait.")] DateTimeOffset? Since);
