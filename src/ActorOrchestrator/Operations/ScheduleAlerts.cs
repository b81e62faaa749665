using ActorOrchestrator.Api.Schedules;

namespace ActorOrchestrator.Operations;

/// <summary>Judges the runs of schedules. <see cref="JobAlerts"/> judges the state of their jobs. Pure.</summary>
internal static class ScheduleAlerts
{
    public const string FailedCode = "AO-JOB-0340";
    public const string LongRunCode = "AO-JOB-0343";

    private static readonly TimeSpan LongRun = TimeSpan.FromHours(1);

    /// <summary>The newest run that has ended. A skipped occurrence says nothing about the task's health.</summary>
    public static ScheduleRunRecord? LastRunOf(ScheduleStatus schedule) =>
        schedule.History.FirstOrDefault(run => run.Outcome is not ScheduleRunOutcome.Skipped);

    /// <param name="schedule">One that is expected to run.</param>
    /// <param name="asOf">The last time at which its status is known to have been true.</param>
    /// <returns>Null unless its run seems to hang, or its last run has failed.</returns>
    public static Alert? Of(ScheduleStatus schedule, DateTimeOffset asOf)
    {
        string subject = $"{ScheduleDefinition.Kind}/{schedule.Name}";
        if (SeemsToHang(schedule, asOf))
        {
            const string Text = "The schedule's run takes unusually long, and holds up the next one.";
            return new Alert(Severity.Warning, Area.Job, subject, Text)
            {
                Code = LongRunCode,
                Since = schedule.RunningSince,
            };
        }

        if (LastRunOf(schedule) is not { Outcome: ScheduleRunOutcome.Failed } run)
        {
            return null;
        }

        return new Alert(Severity.Warning, Area.Job, subject, $"The schedule's last run has failed: {run.Error}")
        {
            Code = FailedCode,
            Since = run.EndedAt,
        };
    }

    // Runs have no timeout by default, and some schedules normally take longer than their interval.
    private static bool SeemsToHang(ScheduleStatus schedule, DateTimeOffset asOf)
    {
        TimeSpan? longest = schedule.History.Where(run => run.Outcome is ScheduleRunOutcome.Succeeded)
            .Max(run => run.EndedAt - run.StartedAt);
        TimeSpan? elapsed = asOf - schedule.RunningSince;
        return schedule.NextRunAt < asOf && elapsed >= LongRun && elapsed >= 2 * (longest ?? TimeSpan.Zero);
    }
}
