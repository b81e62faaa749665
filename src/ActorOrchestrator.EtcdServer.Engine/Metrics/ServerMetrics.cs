namespace ActorOrchestrator.EtcdServer.Metrics;

/// <summary>The figures of a member. Whoever knows one changes it; <c>/metrics</c> shows them under etcd's names.
/// </summary>
/// <remarks><para>Thread-safe. A change costs some nanoseconds, so hot paths may make it.</para></remarks>
internal sealed class ServerMetrics
{
    /// <summary>Calls over the network.</summary>
    public GrpcFigures Grpc { get; } = new();

    /// <summary>Bytes of messages that clients sent.</summary>
    public Figure ClientReceived { get; } = new();

    /// <summary>Bytes of messages that clients were sent.</summary>
    public Figure ClientSent { get; } = new();

    /// <summary>Bytes that other members sent.</summary>
    public Figure PeerReceived { get; } = new();

    /// <summary>Bytes that other members were sent.</summary>
    public Figure PeerSent { get; } = new();

    /// <summary>Health checks with a good answer.</summary>
    public Figure HealthSuccesses { get; } = new();

    /// <summary>Health checks with a bad one.</summary>
    public Figure HealthFailures { get; } = new();

    /// <summary>1 while a leader is known.</summary>
    public Figure HasLeader { get; } = new();

    /// <summary>1 while this member leads.</summary>
    public Figure IsLeader { get; } = new();

    /// <summary>1 while this member does not vote yet.</summary>
    public Figure IsLearner { get; } = new();

    /// <summary>How often another leader was seen.</summary>
    public Figure LeaderChanges { get; } = new();

    /// <summary>The index up to which the log is committed.</summary>
    public Figure ProposalsCommitted { get; } = new();

    /// <summary>The index up to which the log is applied.</summary>
    public Figure ProposalsApplied { get; } = new();

    /// <summary>Proposals that wait for their answer.</summary>
    public Figure ProposalsPending { get; } = new();

    /// <summary>Proposals without one.</summary>
    public Figure ProposalsFailed { get; } = new();

    /// <summary>Entries that took longer than 100 ms to apply.</summary>
    public Figure SlowApplies { get; } = new();

    /// <summary>Linearizable reads that were not confirmed in time.</summary>
    public Figure ReadIndexesFailed { get; } = new();

    /// <summary>Flushes of the log.</summary>
    public Durations WalFsync { get; } = new(TimeSpan.FromMilliseconds(1), 14);

    /// <summary>Publishing a batch of changes to readers.</summary>
    public Durations BackendCommit { get; } = new(TimeSpan.FromMilliseconds(1), 14);

    /// <summary>Writing a snapshot.</summary>
    public Durations BackendSnapshot { get; } = new(TimeSpan.FromMilliseconds(10), 17);

    /// <summary>Round trips to other members.</summary>
    public Durations PeerRoundTrip { get; } = new(TimeSpan.FromMicroseconds(100), 16);

    /// <summary>Bytes of the data that are allocated.</summary>
    public Figure DbSize { get; } = new();

    /// <summary>Bytes of the data that are in use.</summary>
    public Figure DbSizeInUse { get; } = new();

    /// <summary>Bytes that the data may take; 0 without a limit.</summary>
    public Figure Quota { get; } = new();

    /// <summary>Keys in the store.</summary>
    public Figure Keys { get; } = new();

    /// <summary>The store's revision.</summary>
    public Figure Revision { get; } = new();

    /// <summary>The revision of the last compaction; −1 before the first.</summary>
    public Figure CompactRevision { get; } = new();

    /// <summary>Keys that were put.</summary>
    public Figure Puts { get; } = new();

    /// <summary>Ranges that were read.</summary>
    public Figure Ranges { get; } = new();

    /// <summary>Requests to delete.</summary>
    public Figure Deletes { get; } = new();

    /// <summary>Transactions.</summary>
    public Figure Txns { get; } = new();

    /// <summary>Watches.</summary>
    public Figure Watchers { get; } = new();

    /// <summary>Watches that have not caught up.</summary>
    public Figure SlowWatchers { get; } = new();

    /// <summary>Streams with watches.</summary>
    public Figure WatchStreams { get; } = new();

    /// <summary>Events that wait to be sent.</summary>
    public Figure PendingEvents { get; } = new();

    /// <summary>Events that were sent.</summary>
    public Figure Events { get; } = new();

    /// <summary>Leases that were granted.</summary>
    public Figure LeasesGranted { get; } = new();

    /// <summary>Leases that were revoked.</summary>
    public Figure LeasesRevoked { get; } = new();

    /// <summary>Leases that were kept alive.</summary>
    public Figure LeasesRenewed { get; } = new();

    /// <summary>Leases that expired.</summary>
    public Figure LeasesExpired { get; } = new();
}
