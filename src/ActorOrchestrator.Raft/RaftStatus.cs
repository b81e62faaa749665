namespace ActorOrchestrator.Raft;

/// <summary>What a node does in its group.</summary>
public enum RaftRole
{
    /// <summary>Takes the log from the leader; a learner always does.</summary>
    Follower,

    /// <summary>Asks whether it could win an election.</summary>
    PreCandidate,

    /// <summary>Asks for votes.</summary>
    Candidate,

    /// <summary>Orders the log.</summary>
    Leader,
}

/// <summary>The point-in-time status of a node, for diagnostics and tests.</summary>
/// <param name="Id">The node's.</param>
/// <param name="Role">Its current role.</param>
/// <param name="Leader">Whom it follows; 0 for nobody.</param>
/// <param name="State">What it wants on its disk.</param>
/// <param name="Applied">The last entry that is applied.</param>
/// <param name="FirstIndex">The index of the oldest entry that is still in the log.</param>
/// <param name="LastIndex">The index of the newest entry, saved or not.</param>
/// <param name="Conf">The members as far as applied.</param>
/// <param name="TransferTo">The target of a leadership transfer; 0 if none is in progress.</param>
/// <param name="UncommittedBytes">What counts towards <see cref="RaftConfig.MaxUncommittedBytes"/>.</param>
/// <param name="Peers">What a leader knows of each member, itself included, by id; empty for others.</param>
public sealed record RaftStatus(
    ulong Id,
    RaftRole Role,
    ulong Leader,
    HardState State,
    long Applied,
    long FirstIndex,
    long LastIndex,
    ConfState Conf,
    ulong TransferTo,
    long UncommittedBytes,
    ImmutableArray<PeerStatus> Peers);

/// <summary>What a leader knows of a member.</summary>
/// <param name="Id">The member's.</param>
/// <param name="Flow">How it is sent entries.</param>
/// <param name="Match">Up to where its saved log is known to be the leader's.</param>
/// <param name="Next">The entry that it is sent next.</param>
/// <param name="IsActive">Whether it was heard in this election timeout.</param>
/// <param name="IsPaused">Whether it is sent nothing until it answers.</param>
/// <param name="InflightMessages">Messages with entries on their way.</param>
/// <param name="InflightBytes">Bytes of entries in them.</param>
public readonly record struct PeerStatus(
    ulong Id,
    PeerFlow Flow,
    long Match,
    long Next,
    bool IsActive,
    bool IsPaused,
    int InflightMessages,
    long InflightBytes);

/// <summary>How a leader sends its log to a member.</summary>
public enum PeerFlow
{
    /// <summary>One message at a time, to find out where the logs part.</summary>
    Probe,

    /// <summary>Without waiting for answers, within the window.</summary>
    Replicate,

    /// <summary>Nothing, until a snapshot has arrived or failed.</summary>
    Snapshot,
}
