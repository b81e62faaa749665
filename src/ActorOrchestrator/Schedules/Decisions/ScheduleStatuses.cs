using System.Text;
using System.Text.Json;

namespace ActorOrchestrator.Schedules;

/// <summary>Makes the status of a schedule from that of its job. Pure.</summary>
internal static class ScheduleStatuses
{
    /// <summary>Whether the schedule does not run until somebody resumes it.</summary>
    public static bool IsOff(JobStatus job) =>
        job.State is JobState.Paused or JobState.Stopping or JobState.Failed or JobState.Finished;

    /// <summary>The due times of the runs that can be retried, beginning with the latest failure.</summary>
    public static IEnumerable<DateTimeOffset> FailedRunsOf(ScheduleStatus schedule)
    {
        IEnumerable<DateTimeOffset> ended =
            schedule.History.Where(run => run.Outcome is ScheduleRunOutcome.Failed).Select(run => run.DueAt);
        return schedule is { FailingSince: not null, RunDueAt: { } failing } ? ended.Prepend(failing) : ended;
    }

    /// <param name="job">With its checkpoint.</param>
    public static ScheduleStatus Of(JobStatus job)
    {
        var status = new ScheduleStatus(job.Id, job.State)
        {
            Member = job.Member,
            Reason = job is { State: JobState.Retrying, LastError: { } error } ? error : job.Reason,
        };
        try
        {
            return job.Checkpoint is null
                ? status
                : Complete(status, job, ScheduleState.Codec.Read(Encoding.UTF8.GetBytes(job.Checkpoint)));
        }
        catch (Exception fault) when (fault is FormatException or JsonException)
        {
            return status with { Reason = $"AO-JOB-0303  Its checkpoint cannot be read: {fault.Message}" };
        }
    }

    private static ScheduleStatus Complete(ScheduleStatus status, JobStatus job, ScheduleState state)
    {
        bool isOwnAttempt = job.Member is not null && job.Member.Equals(state.Run?.Member, StringComparison.Ordinal);
        return status with
        {
            Expression = state.Expression,
            TimeZone = state.TimeZone,
            Reason = job.State is JobState.Running && ProblemOf(state) is { } problem ? problem : status.Reason,
            NextRunAt = IsOff(job) ? null : state.WakeAt,
            RunningSince = state.IsRunning && isOwnAttempt ? state.Run!.StartedAt : null,
            RunDueAt = state.Run?.DueAt,
            Attempt = state.Run?.Attempts,

            // Release 0.4.0 stores only when the last attempt failed.
            FailingSince = state.Run is { Error: not null } run ? run.FailingSince ?? run.EndedAt : null,
            UnsentCommands = state.Outbox?.Count ?? 0,
            UnsentBytes = state.Outbox?.Bytes ?? 0,
            RefusedSince = state.Outbox?.RefusedSince,
            StackTrace = state.StackTrace,
            History = [.. state.History],
        };
    }

    private static string? ProblemOf(ScheduleState state) => state switch
    {
        { Run: { RetryAt: not null } run } => $"attempt {run.Attempts} has failed, and is retried: {run.Error}",
        { Run: { Error: not null } run } => $"attempt {run.Attempts} is running, after this error: {run.Error}",
        { Outbox.Error: { } refusal } => refusal,
        { History: [{ Outcome: ScheduleRunOutcome.Failed } last, ..] } => $"its last run has failed: {last.Error}",
        _ => null,
    };
}
