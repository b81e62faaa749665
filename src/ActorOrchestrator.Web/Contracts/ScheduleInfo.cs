using System.ComponentModel;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>A cron schedule.</summary>
internal sealed record ScheduleInfo(
    string Name,
    SchedulePhase State,
    [Description("The cron expression; null until a member has held the schedule.")] string? Expression,
    string? TimeZone,
    [Description("The member that holds it.")] string? Member,
    [Description("What it waits for, or why it is on that member.")] string Reason,
    [Description("When its next run or retry is due; null if it is paused or failed.")] DateTimeOffset? NextRunAt,
    [Description("When the attempt that is running began.")] DateTimeOffset? RunningSince,
    [Description("The due time of the run that has begun and not ended.")] DateTimeOffset? RunDueAt,
    [Description("The latest attempt of that run, counted from 1.")] int? Attempt,
    [Description("When that run first failed.")] DateTimeOffset? FailingSince,
    [Description("The commands of successful runs that are not yet in their inboxes.")] int UnsentCommands,
    [Description("Up to 20 runs that have ended or were skipped, newest first.")]
    ImmutableArray<ScheduleRunInfo> History,
    [Description("The exceptions of its last attempt, with their frames; null if that has succeeded.")]
    string? StackTrace)
{
    public static ScheduleInfo Of(ScheduleStatus schedule) => new(
        schedule.Name, schedule.Phase(), schedule.Expression, schedule.TimeZone, schedule.Member, schedule.Reason,
        schedule.NextRunAt, schedule.RunningSince, schedule.RunDueAt, schedule.Attempt, schedule.FailingSince,
        schedule.UnsentCommands, [.. schedule.History.Select(ScheduleRunInfo.Of)], schedule.StackTrace);
}

/// <summary>A run, or consecutive occurrences that were skipped.</summary>
internal sealed record ScheduleRunInfo(
    DateTimeOffset DueAt,
    ScheduleRunOutcome Outcome,
    [Description("When its last attempt began; null if it was skipped.")] DateTimeOffset? StartedAt,
    DateTimeOffset? EndedAt,
    string? Member,
    int Attempts,
    [Description("How many occurrences were skipped.")] long Skipped,
    [Description("Whether it was requested by hand.")] bool IsManual,
    [Description("Why it failed, was skipped or has dropped commands.")] string? Error)
{
    public static ScheduleRunInfo Of(ScheduleRunRecord run) => new(
        run.DueAt, run.Outcome, run.StartedAt, run.EndedAt, run.Member, run.Attempts, run.Skipped, run.IsManual,
        run.Error);
}

/// <summary>What a schedule does. Apart from the first two, these are the states of its job.</summary>
internal enum SchedulePhase
{
    /// <summary>A member holds it, and waits for its next run.</summary>
    Scheduled,

    /// <summary>A run is in progress.</summary>
    Running,

    Waiting,
    Retrying,
    Stopping,
    Stuck,
    Paused,
    Failed,
}

/// <summary>What a schedule can be told to do.</summary>
internal enum ScheduleOrder
{
    Run,
    Pause,
    Resume,
    Retry,
}
