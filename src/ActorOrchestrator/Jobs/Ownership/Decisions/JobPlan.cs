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

    public static JobStep Next(in JobFacts job) => job switch
    {
        // A job that commits without a pause must still report, read its inbox, and notice a change of its spec.
        { IsHeld: true, IsCommitReady: true } when !job.HasJustCommitted || !(job.HasWrites || job.IsStale) =>
            JobStep.Commit,
        { IsHeld: true, IsStale: true, HasJustCommitted: true } => JobStep.Claim,
        { IsHeld: true, HasWrites: true } => JobStep.Save,
        { HasInstance: true, IsHeld: true, IsStale: true } => JobStep.Claim,
        { HasInstance: true } or { HasCommit: true } => JobStep.Wait,
        { IsHeld: false, IsWanted: false } => JobStep.Forget,
        { IsHeld: false } => job.IsStale ? JobStep.Claim : JobStep.Wait,

        // That a job has finished or was deleted is settled before it is handed over. What becomes of its messages
        // depends on its spec too.
        { IsStale: true } when job.IsWanted || job.HasFinished || job.HasMessages => JobStep.Claim,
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

    /// <summary>Whether this member has the claim.</summary>
    public bool IsHeld { get; init; }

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

    /// <summary>Whether a checkpoint, a report or a read of the inbox waits.</summary>
    public bool HasWrites { get; init; }

    /// <summary>Whether a transaction waits that changes inboxes.</summary>
    public bool HasCommit { get; init; }

    /// <summary>Whether that transaction has found the inboxes that it adds to.</summary>
    public bool IsCommitReady { get; init; }

    /// <summary>Whether the last step was such a transaction.</summary>
    public bool HasJustCommitted { get; init; }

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
    TakeBacklog,
    Start,
    Save,

    /// <summary>A save with changes of inboxes, or the record of a failed delivery.</summary>
    Commit,
    Finish,
    Purge,
    Release,

    /// <summary>Nothing of it is left in this member.</summary>
    Forget,
}
