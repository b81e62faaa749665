using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Schedules;

namespace ActorOrchestrator.Monitoring;

/// <summary>Judges the runs of schedules. <see cref="JobAlerts"/> judges the state of their jobs. Pure.</summary>
internal static class ScheduleAlerts
{
    public const string OutboxCode = "AO-JOB-0337";
    public const string FailedCode = "AO-JOB-0340";
    public const string LongRunCode = "AO-JOB-0343";
    public const string CommandsCode = "AO-JOB-0344";

    private static readonly TimeSpan LongRun = TimeSpan.FromHours(1);

    /// <summary>The newest run that has ended. A skipped occurrence says nothing about the task's health.</summary>
    public static ScheduleRunRecord? LastRunOf(ScheduleStatus schedule) =>
        schedule.History.FirstOrDefault(run => run.Outcome is not ScheduleRunOutcome.Skipped);

    /// <param name="schedule">One that is expected to run.</param>
    /// <param name="now">The current time.</param>
    /// <returns>Null if all is well.</returns>
    public static Alert? Of(ScheduleStatus schedule, DateTimeOffset now)
    {
        const string Hangs = "The schedule's run takes unusually long, and holds up the next one.";
        return SeemsToHang(schedule, now)
            ? WarningOf(schedule, LongRunCode, Hangs, schedule.RunningSince)
            : FailureOf(schedule);
    }

    /// <returns>Null below four fifths of the commands that may be unsent.</returns>
    public static Alert? OfOutbox(ScheduleStatus schedule)
    {
        if (!InboxLimits.IsNear(schedule.UnsentCommands, OutboxPlanner.MaxCommands)
            && !InboxLimits.IsNear(schedule.UnsentBytes, OutboxPlanner.MaxBytes))
        {
            return null;
        }

        string commands = InboxLimits.Share(schedule.UnsentCommands, OutboxPlanner.MaxCommands);
        string bytes = InboxLimits.Share(schedule.UnsentBytes, OutboxPlanner.MaxBytes);
        string text = $"The schedule's outbox has {commands} commands, with {bytes} bytes. "
            + "At either limit, a run that enqueues more fails.";
        return WarningOf(schedule, OutboxCode, text, since: null);
    }

    /// <returns>Null unless a run fails, or commands do not reach their jobs.</returns>
    public static Alert? FailureOf(ScheduleStatus schedule)
    {
        if (schedule.FailingSince is { } failingSince)
        {
            // In other states, the reason says what the schedule waits for.
            string error = schedule.State is JobState.Running ? $": {schedule.Reason}" : ".";
            return WarningOf(schedule, FailedCode, $"The schedule's run is failing{error}", failingSince);
        }

        ScheduleRunRecord? last = LastRunOf(schedule);
        if (last is { Outcome: ScheduleRunOutcome.Failed })
        {
            return WarningOf(schedule, FailedCode, $"The schedule's last run has failed: {last.Error}", last.EndedAt);
        }

        if (schedule.RefusedSince is { } since)
        {
            string unsent = ListText.CountOf(schedule.UnsentCommands, "unsent command");
            return WarningOf(schedule, CommandsCode, $"The schedule has {unsent}: {schedule.Reason}", since);
        }

        return last is { DroppedCommands: > 0 }
            ? WarningOf(schedule, CommandsCode, $"The schedule's last run has {last.Error}", last.EndedAt)
            : null;
    }

    private static Alert WarningOf(ScheduleStatus schedule, string code, string text, DateTimeOffset? since) =>
        new(Severity.Warning, Area.Job, $"{ScheduleDefinition.Kind}/{schedule.Name}", text)
        {
            Code = code,
            Since = since,
        };

    // Runs have no timeout by default, and some schedules normally take longer than their interval.
    private static bool SeemsToHang(ScheduleStatus schedule, DateTimeOffset now)
    {
        TimeSpan? longest = schedule.History.Where(run => run.Outcome is ScheduleRunOutcome.Succeeded)
            .Max(run => run.EndedAt - run.StartedAt);
        TimeSpan? elapsed = now - schedule.RunningSince;
        return schedule.NextRunAt < now && elapsed >= LongRun && elapsed >= 2 * (longest ?? TimeSpan.Zero);
    }
}
