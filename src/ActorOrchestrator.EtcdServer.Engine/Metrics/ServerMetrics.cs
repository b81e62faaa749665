using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Metrics;

/// <summary>The figures of a member. Whoever knows one changes it; <c>/metrics</c> shows them under etcd's names.
/// </summary>
/// <remarks><para>Thread-safe. A change costs some nanoseconds, so hot paths may make it.</para></remarks>
internal sealed class ServerMetrics
{
    // etcd's default for the same.
    private static readonly TimeSpan SlowApply = TimeSpan.FromMilliseconds(100);

    /// <summary>Calls of clients.</summary>
    public GrpcFigures Grpc { get; } = new();

    /// <summary>Bytes of messages that clients sent.</summary>
    public Figure ClientReceived { get; } = new();

    /// <summary>Bytes of messages that clients were sent.</summary>
    public Figure ClientSent { get; } = new();

    /// <summary>The traffic with each other member.</summary>
    public PeerFigures Peers { get; } = new();

    /// <summary>The checks of <c>/livez</c> and <c>/readyz</c>.</summary>
    public HealthFigures HealthChecks { get; } = new();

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

    /// <summary>Batches of entries that took longer than 100 ms to apply.</summary>
    public Figure SlowApplies { get; } = new();

    /// <summary>Linearizable reads that were not confirmed in time.</summary>
    public Figure ReadIndexesFailed { get; } = new();

    /// <summary>Questions for a read index that had to be repeated.</summary>
    public Figure SlowReadIndexes { get; } = new();

    /// <summary>Heartbeats that this member, as leader, sent more than an interval late.</summary>
    public Figure LateHeartbeats { get; } = new();

    /// <summary>Flushes of the log.</summary>
    public Durations WalFsync { get; } = new(TimeSpan.FromMilliseconds(1), 14);

    /// <summary>Applying a batch of committed entries to the store, which is in memory.</summary>
    public Durations BackendCommit { get; } = new(TimeSpan.FromMilliseconds(1), 14);

    /// <summary>Writing a snapshot.</summary>
    public Durations BackendSnapshot { get; } = new(TimeSpan.FromMilliseconds(10), 17);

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

    /// <summary>A batch of committed entries was applied.</summary>
    public void CountBatch(TimeSpan took)
    {
        BackendCommit.Add(took);
        if (took > SlowApply)
        {
            SlowApplies.Increment();
        }
    }

    /// <summary>Counts what the store has done, by its response; of a transaction also the operations that it took.
    /// </summary>
    public void CountDone(IMessage? response)
    {
        Figure? done = response switch
        {
            PutResponse => Puts,
            RangeResponse => Ranges,
            DeleteRangeResponse => Deletes,
            TxnResponse => Txns,
            LeaseGrantResponse => LeasesGranted,
            LeaseRevokeResponse => LeasesRevoked,
            _ => null,
        };
        done?.Increment();

        // By index: an enumerator would be allocated.
        for (int at = 0; response is TxnResponse txn && at < txn.Responses.Count; at++)
        {
            ResponseOp op = txn.Responses[at];
            CountDone(op.ResponsePut ?? op.ResponseRange ?? op.ResponseDeleteRange ?? (IMessage?)op.ResponseTxn);
        }
    }
}
