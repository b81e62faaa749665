using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>A command for one job, from the page or from <c>ao job</c>. etcd takes it, and the job follows later.
/// </summary>
/// <param name="Job">As it was before.</param>
/// <param name="Order">What it is told.</param>
/// <param name="Member">Where it is moved to; null for the other orders.</param>
internal sealed record JobChange(JobStatus Job, JobOrder Order, string? Member)
{
    /// <summary>What holds once etcd has it: no more than that it is asked for.</summary>
    public string Effect => Job.Name() + (Order, Job.State) switch
    {
        (JobOrder.Pause, JobState.Paused) => " is paused already.",
        (JobOrder.Pause, JobState.Finished) => " has finished, and stays stopped until it is resumed.",
        (JobOrder.Pause, JobState.Failed) => " has failed, and stays stopped until it is resumed.",
        (JobOrder.Pause, _) => " is asked to stop until it is resumed. It keeps its checkpoint.",
        (JobOrder.Resume, JobState.Running or JobState.Retrying or JobState.Waiting) =>
            " is not paused, so nothing changes.",
        (JobOrder.Resume, _) => " is asked to run again, from its checkpoint.",
        (JobOrder.Move, JobState.Paused or JobState.Finished or JobState.Failed) =>
            $" is pinned to {Member}, for when it is resumed.",
        (JobOrder.Move, _) when IsThere(Job) => $" is on {Member} already, and is pinned to it.",
        (JobOrder.Move, _) => $" is asked to move to {Member}, and is pinned to it. It moves when there is room.",
        (JobOrder.Restart, JobState.Paused) => " is paused, and starts when it is resumed.",
        (JobOrder.Restart, _) => " is asked to restart from its checkpoint.",
        (JobOrder.Reset, JobState.Paused or JobState.Finished or JobState.Failed) =>
            " loses its checkpoint, and starts from the beginning when it is resumed.",
        (JobOrder.Reset, _) => " is stopped, loses its checkpoint, and starts from the beginning.",
        _ => " may run on any member. It moves only if that evens out the load.",
    };

    /// <summary>Why a job cannot be moved to a member; null if it can. So a preview refuses what the move would.
    /// </summary>
    public static async Task<string?> RefuseMoveAsync(
        JobClient client, JobStatus job, string member, CancellationToken stop)
    {
        ImmutableArray<string> able = await client.ListMembersAsync(job.Kind, job.Id, stop);
        return able.Contains(member, StringComparer.Ordinal)
            ? null
            : $"There is no member {member} that can run {job.Name()}. "
                + $"Those that can: {(able.IsEmpty ? "none" : string.Join(", ", able))}.";
    }

    /// <param name="client">Of the job's cluster.</param>
    /// <param name="time">The clock.</param>
    /// <param name="timeout">How long a reset waits for the job to stop.</param>
    /// <param name="stop">Stops waiting; the outcome is then unknown.</param>
    public Task SendAsync(JobClient client, TimeProvider time, TimeSpan timeout, CancellationToken stop) => Order switch
    {
        JobOrder.Pause => client.PauseAsync(Job.Kind, Job.Id, stop),
        JobOrder.Resume => client.ResumeAsync(Job.Kind, Job.Id, stop),
        JobOrder.Restart => client.RestartAsync(Job.Kind, Job.Id, stop),
        JobOrder.Reset => client.ResetAsync(Job.Kind, Job.Id, checkpoint: null, time, timeout, stop),
        _ => client.MoveAsync(Job.Kind, Job.Id, Member, stop),
    };

    /// <summary>Whether the job has followed.</summary>
    public bool HasHappened(JobStatus now) => Order switch
    {
        JobOrder.Pause => now is { Member: null, State: JobState.Paused or JobState.Finished or JobState.Failed },
        JobOrder.Resume => now.State is JobState.Running or JobState.Finished,
        JobOrder.Move => IsThere(now) || now.State is JobState.Paused or JobState.Finished or JobState.Failed,
        JobOrder.Restart => now is { State: JobState.Paused }
            or { State: JobState.Running or JobState.Finished, IsRestartPending: false },
        JobOrder.Reset => now.State is JobState.Running or JobState.Paused or JobState.Finished or JobState.Failed,
        _ => true,
    };

    /// <summary>Why the attempt that this change has started failed; null if it has not.</summary>
    public string? FailureOf(JobStatus now) => (Order, now) switch
    {
        (JobOrder.Resume or JobOrder.Restart, { State: JobState.Failed }) => now.Reason,
        (JobOrder.Resume or JobOrder.Restart or JobOrder.Reset, { State: JobState.Retrying, IsRestartPending: false })
            when now.FailedAt != Job.FailedAt => now.LastError,
        _ => null,
    };

    private bool IsThere(JobStatus job) => string.Equals(job.Member, Member, StringComparison.Ordinal);
}
