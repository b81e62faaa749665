using System.Diagnostics;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Context.Telemetry;

/// <summary>Counts, traces and logs the runs of schedules: log events 320 to 330.</summary>
internal sealed partial class ScheduleTelemetry(Instruments instruments, ILogger log)
{
    private readonly ILogger _log = log;

    /// <returns>The span of the attempt; null if nobody listens.</returns>
    public Activity? Started(string schedule, DateTimeOffset dueAt, int attempt)
    {
        LogStarted(schedule, dueAt, attempt);

        // The job's method outlives whatever was traced when it started.
        Activity.Current = null;
        return instruments.Activities.StartActivity("schedule")
            ?.SetTag("schedule", schedule).SetTag("due", $"{dueAt:O}").SetTag("attempt", attempt);
    }

    /// <summary>The record is stored in the schedule's history.</summary>
    public void Recorded(string schedule, ScheduleRunRecord run)
    {
        string outcome = run.Outcome.ToString().ToLowerInvariant();
        instruments.ScheduleRuns.Add(Math.Max(1, run.Skipped), new("schedule", schedule), new("outcome", outcome));
        switch (run.Outcome)
        {
            case ScheduleRunOutcome.Succeeded:
                LogSucceeded(schedule, run.DueAt);
                break;
            case ScheduleRunOutcome.Failed:
                LogFailed("AO-JOB-0340", schedule, run.DueAt, run.Attempts, run.Error);
                break;
            default:
                LogSkipped(schedule, run.Skipped, run.DueAt, run.Error);
                break;
        }
    }

    [LoggerMessage(
        322, LogLevel.Warning, "{Code} Attempt {Attempt} of the schedule {Schedule} has failed.",
        EventName = "ScheduleAttemptFailed")]
    public partial void AttemptFailed(string code, int attempt, string schedule, Exception fault);

    [LoggerMessage(
        325, LogLevel.Information, "The schedule {Schedule} now follows \"{Expression}\" in {TimeZone}.",
        EventName = "ScheduleChanged")]
    public partial void Changed(string schedule, string expression, string timeZone);

    [LoggerMessage(
        326, LogLevel.Warning,
        "{Code} The schedule {Schedule} has been run until {Until:u}, which is in the future, so it waits until then.",
        EventName = "ScheduleAheadOfClock")]
    public partial void AheadOfClock(string code, string schedule, DateTimeOffset until);

    [LoggerMessage(
        327, LogLevel.Information,
        "The schedule {Schedule} is deleted by RemoveSchedule, with up to {Count} unsent commands.",
        EventName = "ScheduleDeleted")]
    public partial void Deleted(string schedule, int count);

    [LoggerMessage(
        328, LogLevel.Warning, "{Code} The removed schedule {Schedule} could not be deleted yet.",
        EventName = "ScheduleNotDeleted")]
    public partial void NotDeleted(string code, string schedule, Exception fault);

    [LoggerMessage(
        329, LogLevel.Warning, "{Code} The schedule {Schedule} cannot send {Count} of its commands: {Reason}",
        EventName = "ScheduleCommandsNotSent")]
    public partial void NotSent(string code, string schedule, int count, string reason);

    [LoggerMessage(
        330, LogLevel.Information, "Attempt {Attempt} of the schedule {Schedule} is interrupted, and will be repeated.",
        EventName = "ScheduleAttemptInterrupted")]
    public partial void Interrupted(int attempt, string schedule, Exception? fault);

    [LoggerMessage(
        320, LogLevel.Debug, "The schedule {Schedule} begins attempt {Attempt} of its run for {DueAt:u}.",
        EventName = "ScheduleRunStarted")]
    private partial void LogStarted(string schedule, DateTimeOffset dueAt, int attempt);

    [LoggerMessage(
        321, LogLevel.Information, "The schedule {Schedule} has completed its run for {DueAt:u}.",
        EventName = "ScheduleRunSucceeded")]
    private partial void LogSucceeded(string schedule, DateTimeOffset dueAt);

    [LoggerMessage(
        323, LogLevel.Error,
        "{Code} The schedule {Schedule} gives up its run for {DueAt:u} after attempt {Attempt}: {Reason}",
        EventName = "ScheduleRunFailed")]
    private partial void LogFailed(string code, string schedule, DateTimeOffset dueAt, int attempt, string? reason);

    [LoggerMessage(
        324, LogLevel.Information,
        "The schedule {Schedule} skips {Count} of its runs, from {DueAt:u}: {Reason}.",
        EventName = "ScheduleRunsSkipped")]
    private partial void LogSkipped(string schedule, long count, DateTimeOffset dueAt, string? reason);
}
