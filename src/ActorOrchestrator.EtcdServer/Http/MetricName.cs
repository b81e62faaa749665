using ActorOrchestrator.EtcdServer.Metrics;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>A figure's name on <c>/metrics</c>, which is etcd's, so that boards and alerts for etcd work.</summary>
/// <param name="Name">The name.</param>
/// <param name="Type">As Prometheus calls it: counter, gauge or histogram.</param>
/// <param name="Help">One sentence.</param>
/// <param name="Read">Finds the figure; null for a histogram.</param>
/// <param name="Durations">Finds the histogram; null for a figure.</param>
internal sealed record MetricName(
    string Name,
    string Type,
    string Help,
    Func<ServerMetrics, Figure>? Read = null,
    Func<ServerMetrics, Durations>? Durations = null)
{
    /// <summary>All but those with labels.</summary>
    public static ImmutableArray<MetricName> All { get; } =
    [
        Gauge("etcd_server_has_leader", "1 while a leader is known.", m => m.HasLeader),
        Gauge("etcd_server_is_leader", "1 while this member is the leader.", m => m.IsLeader),
        Gauge("etcd_server_is_learner", "1 while this member is a learner.", m => m.IsLearner),
        Counter("etcd_server_leader_changes_seen_total", "How often the leader changed.", m => m.LeaderChanges),
        Gauge("etcd_server_proposals_committed_total", "Index of the last committed entry.", m => m.ProposalsCommitted),
        Gauge("etcd_server_proposals_applied_total", "Index of the last applied entry.", m => m.ProposalsApplied),
        Gauge("etcd_server_proposals_pending", "Pending proposals.", m => m.ProposalsPending),
        Counter("etcd_server_proposals_failed_total", "Failed proposals.", m => m.ProposalsFailed),
        Counter("etcd_server_slow_apply_total", "Entries that took long to apply.", m => m.SlowApplies),
        Counter("etcd_server_read_indexes_failed_total", "Reads that were not confirmed.", m => m.ReadIndexesFailed),
        Gauge("etcd_server_quota_backend_bytes", "Storage quota in bytes.", m => m.Quota),
        Counter("etcd_server_health_success", "Successful health checks.", m => m.HealthSuccesses),
        Counter("etcd_server_health_failures", "Failed health checks.", m => m.HealthFailures),
        Histogram("etcd_disk_wal_fsync_duration_seconds", "Duration of log flushes.", m => m.WalFsync),
        Histogram("etcd_disk_backend_commit_duration_seconds", "Duration of store commits.", m => m.BackendCommit),
        Histogram("etcd_disk_backend_snapshot_duration_seconds",
            "Duration of snapshot writes.", m => m.BackendSnapshot),
        Histogram("etcd_network_peer_round_trip_time_seconds",
            "Round-trip time to other members.", m => m.PeerRoundTrip),
        Counter("etcd_network_client_grpc_received_bytes_total", "Bytes from clients.", m => m.ClientReceived),
        Counter("etcd_network_client_grpc_sent_bytes_total", "Bytes to clients.", m => m.ClientSent),
        Counter("etcd_network_peer_received_bytes_total", "Bytes from members.", m => m.PeerReceived),
        Counter("etcd_network_peer_sent_bytes_total", "Bytes to members.", m => m.PeerSent),
        Gauge("etcd_mvcc_db_total_size_in_bytes", "Bytes allocated for the data.", m => m.DbSize),
        Gauge("etcd_mvcc_db_total_size_in_use_in_bytes", "Bytes of the data in use.", m => m.DbSizeInUse),
        Counter("etcd_mvcc_put_total", "Keys that were put.", m => m.Puts),
        Counter("etcd_mvcc_range_total", "Ranges that were read.", m => m.Ranges),
        Counter("etcd_mvcc_delete_total", "Delete requests.", m => m.Deletes),
        Counter("etcd_mvcc_txn_total", "Transactions.", m => m.Txns),
        Gauge("etcd_debugging_mvcc_keys_total", "Keys in the store.", m => m.Keys),
        Gauge("etcd_debugging_mvcc_current_revision", "The store's revision.", m => m.Revision),
        Gauge("etcd_debugging_mvcc_compact_revision", "Revision of the last compaction.", m => m.CompactRevision),
        Gauge("etcd_debugging_mvcc_watcher_total", "Watches.", m => m.Watchers),
        Gauge("etcd_debugging_mvcc_slow_watcher_total", "Watches that are behind.", m => m.SlowWatchers),
        Gauge("etcd_debugging_mvcc_watch_stream_total", "Open watch streams.", m => m.WatchStreams),
        Gauge("etcd_debugging_mvcc_pending_events_total", "Events waiting to be sent.", m => m.PendingEvents),
        Counter("etcd_debugging_mvcc_events_total", "Events that were sent.", m => m.Events),
        Counter("etcd_debugging_lease_granted_total", "Leases that were granted.", m => m.LeasesGranted),
        Counter("etcd_debugging_lease_revoked_total", "Leases that were revoked.", m => m.LeasesRevoked),
        Counter("etcd_debugging_lease_renewed_total", "Leases that were kept alive.", m => m.LeasesRenewed),
        Counter("etcd_debugging_server_lease_expired_total", "Leases that expired.", m => m.LeasesExpired),
    ];

    private static MetricName Counter(string name, string help, Func<ServerMetrics, Figure> read) =>
        new(name, "counter", help, Read: read);

    private static MetricName Gauge(string name, string help, Func<ServerMetrics, Figure> read) =>
        new(name, "gauge", help, Read: read);

    private static MetricName Histogram(string name, string help, Func<ServerMetrics, Durations> read) =>
        new(name, "histogram", help, Durations: read);
}
