using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.Schedules;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>A command for one schedule, from the dashboard or from <c>ao schedule</c>.</summary>
/// <param name="Schedule">As it was before.</param>
/// <param name="Order">What it is told.</param>
/// <param name="DueAt">Of the run to retry, at least to the second; null for the one that failed last.</param>
internal sealed record ScheduleChange(ScheduleStatus Schedule, ScheduleOrder Order, DateTimeOffset? DueAt)
{
    public const string RefusalCode = "AO-JOB-0341";

    /// <summary>Why it cannot be done; null if it can. So a preview refuses what the command would.</summary>
    public string? Refusal => Order switch
    {
        ScheduleOrder.Run or ScheduleOrder.Retry when IsStopped => $"{Title} cannot run until it is resumed.",
        ScheduleOrder.Retry when !FailedRuns.Any() => $"{Title} has no failed run.",
        ScheduleOrder.Retry when !ChosenRuns.Any() =>
            $"{Title} has no failed run for {TextOf(DueAt)}, only for "
                + $"{string.Join(", ", FailedRuns.Select(run => TextOf(run)))}.",
        _ => null,
    };

    /// <summary>What holds once etcd has it.</summary>
    public string Effect => Title + (Order, Schedule.Phase()) switch
    {
        (ScheduleOrder.Run, SchedulePhase.Running) => " is asked to run once more, after the run in progress.",
        (ScheduleOrder.Run, _) => " is asked to run now.",
        (ScheduleOrder.Pause, SchedulePhase.Paused) => " is paused already.",
        (ScheduleOrder.Pause, SchedulePhase.Running) => " is asked to stop its run, and to pause until it is resumed.",
        (ScheduleOrder.Pause, _) => " is asked to pause until it is resumed.",
        (ScheduleOrder.Retry, _) => $" is asked to repeat its run for {TextOf(ChosenRuns.Min())}.",
        _ when IsStopped => " is asked to continue. Its policy for missed runs applies to the pause.",
        _ => " is not paused, so nothing changes.",
    };

    private string Title => $"The schedule {Schedule.Name}";

    private bool IsStopped =>
        Schedule.Phase() is SchedulePhase.Paused or SchedulePhase.Stopping or SchedulePhase.Failed;

    private IEnumerable<DateTimeOffset> FailedRuns => ScheduleStatuses.FailedRunsOf(Schedule);

    // The due time of a manual run has more digits than are printed.
    private IEnumerable<DateTimeOffset> ChosenRuns => DueAt is { } due
        ? FailedRuns.Where(run => run >= due && run.ToUnixTimeSeconds() == due.ToUnixTimeSeconds())
        : FailedRuns.Take(1);

    public Task SendAsync(ScheduleClient client, CancellationToken stop) => Order switch
    {
        ScheduleOrder.Run => client.RunNowAsync(Schedule.Name, stop),
        ScheduleOrder.Pause => client.PauseAsync(Schedule.Name, stop),
        ScheduleOrder.Retry => client.RetryAsync(Schedule.Name, ChosenRuns.Min(), stop),
        _ => client.ResumeAsync(Schedule.Name, stop),
    };

    private static string TextOf(DateTimeOffset? time) => $"{time?.UtcDateTime:s}Z";
}
