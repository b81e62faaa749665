using System.Text;
using System.Text.Json;

namespace ActorOrchestrator.Deciding.Schedules;

/// <summary>Makes the status of a schedule from that of its job. Pure.</summary>
internal static class ScheduleStatuses
{
    /// <summary>Whether the schedule does not run until somebody resumes or deploys it.</summary>
    public static bool IsOff(JobStatus job) =>
        job.IsRemoved || job.State is JobState.Paused or JobState.Stopping or JobState.Failed or JobState.Finished;

    /// <param name="job">With its checkpoint.</param>
    public static ScheduleStatus Of(JobStatus job)
    {
        var status = new ScheduleStatus(job.Id, job.State)
        {
            Member = job.Member,
            Reason = job is { State: JobState.Retrying, LastError: { } error } ? error : job.Reason,
            IsRemoved = job.IsRemoved,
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
            Reason = job.State is JobState.Running && state.Run is { RetryAt: not null } failed
                ? $"attempt {failed.Attempts} has failed, and is retried: {failed.Error}"
                : status.Reason,
            NextRunAt = IsOff(job) ? null : state.WakeAt,
            RunningSince = state.IsRunning && isOwnAttempt ? state.Run!.StartedAt : null,
            History = [.. state.History],
        };
    }
}
