namespace ActorOrchestrator.Raft;

/// <summary>How one member of a group behaves. All members should have the same, apart from id and seed.</summary>
public sealed record RaftConfig
{
    /// <summary>The id of this node.</summary>
    /// <value>Not 0, unique in the group, and never given to another member, not even after a removal.</value>
    public required ulong Id { get; init; }

    /// <summary>Where the random part of the election timeouts begins: the same seed gives the same run.</summary>
    /// <value>The default is 0. Members should differ, or their elections collide; the id is mixed in.</value>
    public long Seed { get; init; }

    /// <summary>How long a follower waits for its leader before it campaigns: this to twice this, minus 1.</summary>
    /// <value>The default is 10 ticks; more than <see cref="HeartbeatTicks"/>.</value>
    public int ElectionTicks { get; init; } = 10;

    /// <summary>The interval between the leader's heartbeats.</summary>
    /// <value>The default is 1 tick; 1 or more.</value>
    public int HeartbeatTicks { get; init; } = 1;

    /// <summary>Bytes of entries in one message; a single larger entry is sent alone.</summary>
    /// <value>The default is 1 MiB: larger ones would hold up heartbeats behind them.</value>
    public long MaxSizePerMessage { get; init; } = 1 << 20;

    /// <summary>Append messages to one peer that may be on their way without an answer.</summary>
    /// <value>The default is 512.</value>
    public int MaxInflightMessages { get; init; } = 512;

    /// <summary>Bytes of entries to one peer that may be on their way without an answer.</summary>
    /// <value>The default is 64 MiB.</value>
    public long MaxInflightBytes { get; init; } = 64 << 20;

    /// <summary>Bytes proposed in the leader's term and not yet committed, above which proposals are refused.</summary>
    /// <value>The default is 1 GiB. One proposal is always taken, however large.</value>
    public long MaxUncommittedBytes { get; init; } = 1 << 30;

    /// <summary>Bytes of committed entries in one Ready; a single larger entry comes alone.</summary>
    /// <value>The default is 1 MiB, so that applying does not hold up messages.</value>
    public long MaxCommittedBytesPerReady { get; init; } = 1 << 20;

    /// <summary>Asks whether an election could be won before the term is raised.</summary>
    /// <value>The default is true: a member that was cut off does not disturb the others when it returns.</value>
    public bool PreVote { get; init; } = true;

    /// <summary>A leader without a quorum steps down, and members that hear their leader ignore candidates.</summary>
    /// <value>The default is true.</value>
    public bool CheckQuorum { get; init; } = true;

    /// <summary>What is wrong with these values; null if nothing is.</summary>
    internal string? Flaw => this switch
    {
        { Id: 0 } => "Id must not be 0.",
        { HeartbeatTicks: < 1 } => $"HeartbeatTicks is {HeartbeatTicks}; it must be 1 or more.",
        _ when ElectionTicks <= HeartbeatTicks =>
            $"ElectionTicks is {ElectionTicks}; it must be more than HeartbeatTicks, {HeartbeatTicks}.",
        { MaxInflightMessages: < 1 } => $"MaxInflightMessages is {MaxInflightMessages}; it must be 1 or more.",
        _ => null,
    };
}
