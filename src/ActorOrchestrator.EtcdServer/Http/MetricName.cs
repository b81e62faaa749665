using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Metrics;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>A figure's name on <c>/metrics</c>, which is etcd's, so that boards and alerts for etcd work.</summary>
/// <param name="Name">The name.</param>
/// <param name="Type">As Prometheus calls it: counter, gauge or histogram.</param>
/// <param name="Help">One sentence.</param>
/// <param name="Read">Finds its series.</param>
internal sealed record MetricName(string Name, string Type, string Help, Func<ServerMetrics, IEnumerable<Series>> Read)
{
    /// <summary>All but the versions, and those of the process.</summary>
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
        Counter("etcd_server_slow_apply_total", "Batches that took long to apply.", m => m.SlowApplies),
        Counter("etcd_server_read_indexes_failed_total", "Reads that were not confirmed.", m => m.ReadIndexesFailed),
        Counter("etcd_server_slow_read_indexes_total", "Read indexes asked for again.", m => m.SlowReadIndexes),
        Counter("etcd_server_heartbeat_send_failures_total", "Heartbeats that were sent late.", m => m.LateHeartbeats),

        // With 0 for no quota, etcd's alerts would find every store full.
        Gauge("etcd_server_quota_backend_bytes", "Storage quota in bytes.",
            m => [new("", m.Quota.Value == 0 ? double.PositiveInfinity : m.Quota.Value)]),
        Gauge("etcd_server_id", "Always 1; the label server_id has this member's id.",
            m => [new($"server_id=\"{m.Peers.Shown.Self:x}\"", 1)]),
        Counter("etcd_server_health_success", "Successful health checks.", m => m.HealthSuccesses),
        Counter("etcd_server_health_failures", "Failed health checks.", m => m.HealthFailures),
        Gauge("etcd_server_healthcheck", "1 if a check succeeded the last time.", m =>
            m.HealthChecks.All.Select(check => new Series(LabelsOf(check), check.Last.Value))),
        Counter("etcd_server_healthchecks_total", "Checks, by their result.", m => m.HealthChecks.All.SelectMany(
            check => (Series[])
            [
                new($"{LabelsOf(check)},status=\"success\"", check.Successes.Value),
                new($"{LabelsOf(check)},status=\"error\"", check.Errors.Value),
            ])),
        Histogram("etcd_disk_wal_fsync_duration_seconds", "Duration of log flushes.", m => m.WalFsync),
        Histogram("etcd_disk_backend_commit_duration_seconds", "Duration of applying a batch.", m => m.BackendCommit),
        Histogram("etcd_disk_backend_snapshot_duration_seconds",
            "Duration of snapshot writes.", m => m.BackendSnapshot),
        Gauge("etcd_disk_defrag_inflight", "1 while a call to defragment is in progress.",
            m => [new("", Math.Min(1, m.Grpc.RunningOf(ServedMethods.Find(EtcdMethods.Defragment.Path)!)))]),
        Gauge("etcd_network_known_peers", "Always 1, for each member.", m => KnownPeers(m.Peers.Shown)),
        Histogram("etcd_network_peer_round_trip_time_seconds", "Round-trip time to other members.",
            m => m.Peers.Shown.Others.Select(peer => new Series($"To=\"{peer.Id:x}\"", 0, peer.RoundTrip))),
        Counter("etcd_network_client_grpc_received_bytes_total", "Bytes from clients.", m => m.ClientReceived),
        Counter("etcd_network_client_grpc_sent_bytes_total", "Bytes to clients.", m => m.ClientSent),
        Counter("etcd_network_peer_received_bytes_total", "Bytes from members.",
            m => OfPeers(m, "From", peer => peer.Received)),
        Counter("etcd_network_peer_sent_bytes_total", "Bytes to members.", m => OfPeers(m, "To", peer => peer.Sent)),
        Counter("etcd_network_peer_sent_failures_total", "Failures to send to members.",
            m => OfPeers(m, "To", peer => peer.SendFailures)),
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
        Counter("grpc_server_started_total", "Calls that began, by method.", m => OfMethods(m.Grpc.StartedOf)),
        Counter("grpc_server_handled_total", "Calls that ended, by method and status.", m => Handled(m.Grpc)),
        Counter("grpc_server_msg_received_total", "Requests, by method.", m => OfMethods(m.Grpc.ReceivedOf)),
        Counter("grpc_server_msg_sent_total", "Responses, by method.", m => OfMethods(m.Grpc.SentOf)),
        Histogram("grpc_server_handling_seconds", "Duration of unary calls, by method.", m => Handling(m.Grpc)),
    ];

    private static MetricName Counter(string name, string help, Func<ServerMetrics, Figure> read) =>
        Counter(name, help, m => [new("", read(m).Value)]);

    private static MetricName Gauge(string name, string help, Func<ServerMetrics, Figure> read) =>
        Gauge(name, help, m => [new("", read(m).Value)]);

    private static MetricName Histogram(string name, string help, Func<ServerMetrics, Durations> read) =>
        Histogram(name, help, m => [new("", 0, read(m))]);

    private static MetricName Counter(string name, string help, Func<ServerMetrics, IEnumerable<Series>> read) =>
        new(name, "counter", help, read);

    private static MetricName Gauge(string name, string help, Func<ServerMetrics, IEnumerable<Series>> read) =>
        new(name, "gauge", help, read);

    private static MetricName Histogram(string name, string help, Func<ServerMetrics, IEnumerable<Series>> read) =>
        new(name, "histogram", help, read);

    private static IEnumerable<Series> OfPeers(
        ServerMetrics metrics, string label, Func<PeerFigures.Peer, Figure> read) =>
        metrics.Peers.Shown.Others.Select(peer => new Series($"{label}=\"{peer.Id:x}\"", read(peer).Value));

    private static IEnumerable<Series> KnownPeers(PeerFigures.Roster roster) =>
        roster.Others.Select(peer => peer.Id).Prepend(roster.Self)
            .Select(id => new Series($"Local=\"{roster.Self:x}\",Remote=\"{id:x}\"", 1));

    private static IEnumerable<Series> OfMethods(Func<ServedMethod, long> read) =>
        ServedMethods.All.Select(served => new Series(LabelsOf(served), read(served)));

    // A line for each status that never was would make most of the page.
    private static IEnumerable<Series> Handled(GrpcFigures calls) =>
        from served in ServedMethods.All
        from status in Enum.GetValues<GrpcStatusCode>()
        let count = calls.HandledOf(served, status)
        where count > 0 || status is GrpcStatusCode.OK
        select new Series($"grpc_code=\"{NameOf(status)}\",{LabelsOf(served)}", count);

    // So would the buckets of methods that were never called.
    private static IEnumerable<Series> Handling(GrpcFigures calls) =>
        from served in ServedMethods.All
        where served.IsUnary && (calls.StartedOf(served) > 0 || served.Method.Service is "etcdserverpb.KV")
        select new Series(LabelsOf(served), 0, calls.HandlingOf(served));

    private static string LabelsOf(HealthFigures.Check check) => $"name=\"{check.Name}\",type=\"{check.Group}\"";

    private static string LabelsOf(ServedMethod served)
    {
        string type = (served.Method.RequestStreams, served.Method.ResponseStreams) switch
        {
            (true, true) => "bidi_stream",
            (true, false) => "client_stream",
            (false, true) => "server_stream",
            _ => "unary",
        };
        EtcdMethod method = served.Method;
        return $"grpc_method=\"{method.Name}\",grpc_service=\"{method.Service}\",grpc_type=\"{type}\"";
    }

    // Go's spelling, by which boards and alerts ask.
    private static string NameOf(GrpcStatusCode status) =>
        status is GrpcStatusCode.Cancelled ? "Canceled" : status.ToString();
}

/// <summary>One series of a metric.</summary>
/// <param name="Labels">Without braces; empty for none.</param>
/// <param name="Value">Of a counter or a gauge.</param>
/// <param name="Durations">Of a histogram.</param>
internal sealed record Series(string Labels, double Value, Durations? Durations = null);
