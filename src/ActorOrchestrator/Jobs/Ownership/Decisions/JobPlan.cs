namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>What a member does next about one job. Pure.</summary>
/// <remarks>
/// Two rules keep a job from running twice, and its work from being repeated: an instance starts only under a claim,
/// from what was read after the last write; and the claim goes only after the instance has ended and its last save is
/// written.
/// </remarks>
internal static class JobPlan
{
    /// <summary>Whether an instance that runs is to be asked to end.</summary>
    public static bool MustStop(in JobFacts job) => !job.IsWanted || job.Spec is { ShouldRun: false } || job.IsOutdated;

    /// <summary>Asked only while no request of the job is in flight.</summary>
    public static JobStep Next(in JobFacts job)
    {
        if (job.Ownership is OwnershipState.Held)
        {
            JobStep? pending = NextPendingRequest(job);
            if (job.HasInstance)
            {
                return pending ?? (job.IsStale ? JobStep.Reload : JobStep.Wait);
            }

            return pending ?? NextWithoutInstance(job);
        }

        // The instance of a lost claim must end before the job is claimed again.
        if (job.HasInstance)
        {
            return JobStep.Wait;
        }

        if (!job.IsWanted)
        {
            return JobStep.Forget;
        }

        return job.IsStale ? JobStep.Claim : JobStep.Wait;
    }

    private static JobStep? NextPendingRequest(in JobFacts job)
    {
        // A job that commits without a pause must still report, read its inbox, and notice a change of its spec.
        bool hasJustCommitted = job.LastRequest is JobStep.Commit;
        bool othersWait = job.HasWrites || job.NeedsInboxRead || job.IsStale;
        return job switch
        {
            { IsCommitReady: true } when !(hasJustCommitted && othersWait) => JobStep.Commit,
            { IsStale: true } when hasJustCommitted => JobStep.Reload,
            { HasWrites: true } => JobStep.Save,
            { NeedsInboxRead: true } => JobStep.ReadInbox,
            _ => null,
        };
    }

    private static JobStep NextWithoutInstance(in JobFacts job) => job switch
    {
        { HasCommit: true } => JobStep.Wait,

        // That a job has finished or was deleted is settled before it is handed over. What becomes of its messages
        // depends on its spec too.
        { IsStale: true } when job.IsWanted || job.HasFinished || job.HasMessages => JobStep.Reload,
        { Spec.Deleted: true, IsStale: false } => JobStep.Purge,
        { HasFinished: true, IsOutdated: false, Spec: { Finished: false, Failed: null } } => JobStep.Finish,
        { IsWanted: false } => JobStep.Release,
        { Exists: false } or { Spec.ShouldRun: false } or { IsBackingOff: true } => JobStep.Wait,
        { IsWaitingForProbation: true } => JobStep.Wait,
        { HasBacklog: true } => JobStep.TakeBacklog,
        _ => JobStep.Start,
    };
}

/// <summary>All that the decision depends on.</summary>
internal readonly record struct JobFacts
{
    /// <summary>Whether it is assigned to this member, which has a session and is not draining.</summary>
    public bool IsWanted { get; init; }

    public OwnershipState Ownership { get; init; }

    /// <summary>Whether its keys may differ from what was read last.</summary>
    public bool IsStale { get; init; }

    public bool Exists { get; init; }

    /// <summary>Null if it is absent, or cannot be read.</summary>
    public JobSpec? Spec { get; init; }

    public bool HasInstance { get; init; }

    /// <summary>Whether the last instance has another value than the spec, or a restart was requested.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>Whether the last instance has said that the job is done, or the job has failed for good.</summary>
    public bool HasFinished { get; init; }

    /// <summary>Whether a checkpoint, a report or a change of the claim waits.</summary>
    public bool HasWrites { get; init; }

    public bool NeedsInboxRead { get; init; }

    /// <summary>Whether a transaction waits that changes inboxes.</summary>
    public bool HasCommit { get; init; }

    /// <summary>Whether that transaction has found the inboxes that it adds to.</summary>
    public bool IsCommitReady { get; init; }

    public JobStep LastRequest { get; init; }

    public bool IsBackingOff { get; init; }

    /// <summary>Whether its mailbox has messages.</summary>
    public bool HasMessages { get; init; }

    /// <summary>Whether etcd has messages that an earlier owner has left.</summary>
    public bool HasBacklog { get; init; }

    public bool IsWaitingForProbation { get; init; }
}

internal enum JobStep
{
    Wait,

    /// <summary>Claim it if it is free, and read it.</summary>
    Claim,

    /// <summary>Read the keys of a held job again.</summary>
    Reload,
    TakeBacklog,
    Start,
    ReadInbox,

    /// <summary>Write the checkpoint and the report. A read of the inbox that is due shares the request.</summary>
    Save,

    /// <summary>A save with changes of inboxes, or the record of a failed delivery.</summary>
    Commit,
    Finish,
    Purge,
    Release,

    /// <summary>Nothing of it is left in this member.</summary>
    Forget,
}
