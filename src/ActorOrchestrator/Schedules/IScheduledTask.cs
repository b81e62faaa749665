namespace ActorOrchestrator;

/// <summary>The work of a schedule; see <c>AddSchedule</c>. Each attempt gets an instance from a new scope of the
/// container. The class need not be registered.</summary>
public interface IScheduledTask
{
    /// <summary>Does one run. If it throws, it is retried; a <see cref="PermanentFailureException"/> fails it at once.
    /// </summary>
    /// <remarks>A run that is interrupted is repeated with the same <see cref="ScheduledRun.DueAt"/>, so make its
    /// effects idempotent.</remarks>
    /// <param name="run">Which run it is.</param>
    /// <param name="cancel">Fires when this process has lost the schedule, and after
    /// <see cref="ScheduleOptions.Timeout"/> or <see cref="ScheduleOptions.StopTimeout"/>.</param>
    Task RunAsync(ScheduledRun run, CancellationToken cancel);
}
