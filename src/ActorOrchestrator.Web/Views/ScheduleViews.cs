using ActorOrchestrator.Context.Options;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>Schedules as the dashboard and <c>ao schedule</c> show them. Pure.</summary>
internal static class ScheduleViews
{
    private const string KindPrefix = ScheduleDefinition.Kind + "/";

    /// <summary>Alerts name a schedule as its job.</summary>
    public static string WithoutKind(string name) =>
        name.StartsWith(KindPrefix, StringComparison.Ordinal) ? name[KindPrefix.Length..] : name;

    public static SchedulePhase Phase(this ScheduleStatus schedule) => schedule switch
    {
        { State: JobState.Running, RunningSince: null } => SchedulePhase.Scheduled,
        { State: JobState.Running } => SchedulePhase.Running,
        { State: JobState.Waiting } => SchedulePhase.Waiting,
        { State: JobState.Retrying } => SchedulePhase.Retrying,
        { State: JobState.Stopping } => SchedulePhase.Stopping,
        { State: JobState.Stuck } => SchedulePhase.Stuck,
        { State: JobState.Failed } => SchedulePhase.Failed,
        _ => SchedulePhase.Paused,
    };

    /// <summary>Whether it should run and cannot, or a run or its commands fail.</summary>
    public static bool NeedsAttention(this ScheduleStatus schedule) => schedule.Phase() switch
    {
        SchedulePhase.Scheduled or SchedulePhase.Running => ScheduleAlerts.FailureOf(schedule) is not null,
        SchedulePhase.Paused or SchedulePhase.Stopping => false,
        _ => true,
    };

    /// <summary>What deleting it does.</summary>
    public static string Deletion(this ScheduleStatus schedule)
    {
        string unsent = ListText.CountOf(schedule.UnsentCommands, "unsent command");
        string lost = schedule.UnsentCommands > 0 ? $", with up to {unsent}" : "";
        return $"The schedule {schedule.Name} and its history are removed permanently{lost}. A process that has it "
            + "adds it again when it starts.";
    }

    /// <summary>What is unusual about a run; empty if nothing is.</summary>
    public static string Details(this ScheduleRunRecord run)
    {
        string?[] parts =
        [
            run.IsManual ? "manual" : null,
            run.Attempts > 1 ? ListText.CountOf(run.Attempts, "attempt") : null,
            run.Skipped > 1 ? ListText.CountOf(run.Skipped, "run") : null,
            run.Error,
        ];
        return string.Join("; ", parts.OfType<string>());
    }
}
