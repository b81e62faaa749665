namespace ActorOrchestrator.Raft;

/// <summary>What became of an input: taken, or dropped for a reason. Nothing dropped has left a trace.</summary>
public enum StepResult
{
    /// <summary>Taken. A proposal may still be lost with its leader.</summary>
    Ok,

    /// <summary>No leader is known. Try again later.</summary>
    NoLeader,

    /// <summary>The leader is transferring leadership to another member. Try again later.</summary>
    TransferRunning,

    /// <summary>Too many bytes are proposed and not committed. Try again later.</summary>
    TooMuchUncommitted,

    /// <summary>Too many reads wait for their index. Try again later.</summary>
    TooManyReads,

    /// <summary>An earlier change of the members is not applied yet. Try again later.</summary>
    ChangePending,

    /// <summary>The change does not fit the members as they are: it would leave no voter, differ by more than one
    /// voter without a joint step, enter a joint step inside another one, or end one that is not there.</summary>
    ChangeRefused,

    /// <summary>A member that does not vote, or is not known, can neither lead nor be asked for it.</summary>
    NotVoter,

    /// <summary>A snapshot or a change of the members has to be applied before this node may campaign.</summary>
    NotApplied,

    /// <summary>The message is of a term that is over.</summary>
    OldTerm,

    /// <summary>A vote was requested although the leader is still active.</summary>
    LeaderAlive,

    /// <summary>The message means nothing to the node in its role, or is from nobody it knows.</summary>
    Ignored,

    /// <summary>The sender has committed entries that this leader's log lacks, so the two have different histories.
    /// It counts for no quorum until it accepts an entry of this log.</summary>
    Diverged,
}
