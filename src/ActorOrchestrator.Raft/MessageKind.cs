namespace ActorOrchestrator.Raft;

/// <summary>What a message asks or answers. The numbers go over the wire.</summary>
public enum MessageKind
{
    /// <summary>None; a message without a kind is refused.</summary>
    None = 0,

    /// <summary>The leader's entries after (<see cref="Message.Index"/>, <see cref="Message.LogTerm"/>).</summary>
    Append = 1,

    /// <summary>Up to where the log agrees with the leader's, or a hint where it may.</summary>
    AppendAnswer = 2,

    /// <summary>The leader lives; <see cref="Message.Context"/> is the newest read that waits for proof.</summary>
    Heartbeat = 3,

    /// <summary>The leader's heartbeat arrived; the context comes back.</summary>
    HeartbeatAnswer = 4,

    /// <summary>What a peer needs is not in the log any more: <see cref="Message.Snapshot"/> stands for it.</summary>
    Snapshot = 5,

    /// <summary>A candidate asks for a vote; its log ends at (index, log term).</summary>
    Vote = 6,

    /// <summary>The vote, or a refusal.</summary>
    VoteAnswer = 7,

    /// <summary>Would the receiver vote for the sender in this term? Changes nothing.</summary>
    PreVote = 8,

    /// <summary>It would, or it would not.</summary>
    PreVoteAnswer = 9,

    /// <summary>Proposals on their way from a follower to the leader.</summary>
    Propose = 10,

    /// <summary>A member asks the leader for an index that a linearizable read must have reached.</summary>
    ReadIndex = 11,

    /// <summary>That index; the context comes back.</summary>
    ReadIndexAnswer = 12,

    /// <summary>A member asks the leader to transfer leadership to the member whose id is the context.</summary>
    TransferLeader = 13,

    /// <summary>The leader tells its successor to campaign at once.</summary>
    TimeoutNow = 14,
}
