using ActorOrchestrator.Api.Schedules;

namespace ActorOrchestrator.Operations;

/// <summary>Judges the runs of schedules. <see cref="JobAlerts"/> judges the state of their jobs. Pure.</summary>
internal static class ScheduleAlerts
{
    public const string FailedCode = "AO-JOB-0340";

    /// <summary>The newest run that has ended. A skipped occurrence says nothing about the task's health.</summary>
    public static ScheduleRunRecord? LastRunOf(ScheduleStatus schedule) =>
        schedule.History.FirstOrDefault(run => run.Outcome is not ScheduleRunOutcome.Skipped);

    /// <returns>Null unless the last run has failed.</returns>
    public static Alert? Of(ScheduleStatus schedule)
    {
        if (LastRunOf(schedule) is not { Outcome: ScheduleRunOutcome.Failed } run)
        {
            return null;
        }

        string subject = $"{ScheduleDefinition.Kind}/{schedule.Name}";
        return new Alert(Severity.Warning, Area.Job, subject, $"The schedule's last run has failed: {run.Error}")
        {
            Code = FailedCode,
            Since = run.EndedAt,
        };
    }
}
