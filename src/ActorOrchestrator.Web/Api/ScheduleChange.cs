using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>A command for one schedule, from the dashboard or from <c>ao schedule</c>.</summary>
/// <param name="Schedule">As it was before.</param>
/// <param name="Order">What it is told.</param>
internal sealed record ScheduleChange(ScheduleStatus Schedule, ScheduleOrder Order)
{
    public const string RefusalCode = "AO-JOB-0341";

    /// <summary>Why it cannot be done; null if it can. So a preview refuses what the command would.</summary>
    public string? Refusal => (Order, Schedule.Phase()) switch
    {
        (ScheduleOrder.Run, SchedulePhase.Removed) => $"{Title} cannot run, because its program no longer has it.",
        (ScheduleOrder.Run, _) when IsStopped => $"{Title} cannot run until it is resumed.",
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
        (_, SchedulePhase.Removed) => " runs again only when a program has it.",
        _ when IsStopped => " is asked to continue. Its policy for missed runs applies to the pause.",
        _ => " is not paused, so nothing changes.",
    };

    private string Title => $"The schedule {Schedule.Name}";

    private bool IsStopped =>
        Schedule.Phase() is SchedulePhase.Paused or SchedulePhase.Stopping or SchedulePhase.Failed;

    public Task SendAsync(ScheduleClient client, CancellationToken stop) => Order switch
    {
        ScheduleOrder.Run => client.RunNowAsync(Schedule.Name, stop),
        ScheduleOrder.Pause => client.PauseAsync(Schedule.Name, stop),
        _ => client.ResumeAsync(Schedule.Name, stop),
    };
}
