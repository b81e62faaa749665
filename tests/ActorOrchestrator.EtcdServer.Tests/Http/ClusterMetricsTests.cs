using System.Net.Sockets;
using System.Text;
using ActorOrchestrator.EtcdServer.Tests.Peers;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Tests.Http;

/// <summary>
/// Goal: every metric that is shown counts, and etcd's stock alert rules and board find theirs.
/// Method: members on sockets in this process are used and disturbed, and their pages are scraped.
/// </summary>
public sealed class ClusterMetricsTests : IAsyncLifetime, IDisposable
{
    // What contrib/mixin of etcd asks for: a series, and the labels by which it selects, groups or names it.
    private static readonly string[] Stock =
    [
        "etcd_disk_backend_commit_duration_seconds_bucket le=", "etcd_disk_wal_fsync_duration_seconds_bucket le=",
        "etcd_mvcc_db_total_size_in_bytes", "etcd_mvcc_db_total_size_in_use_in_bytes",
        "etcd_network_client_grpc_received_bytes_total", "etcd_network_client_grpc_sent_bytes_total",
        "etcd_network_peer_received_bytes_total From=", "etcd_network_peer_sent_bytes_total To=",
        "etcd_network_peer_round_trip_time_seconds_bucket To= le=", "etcd_network_peer_sent_failures_total To=",
        "etcd_server_has_leader", "etcd_server_leader_changes_seen_total", "etcd_server_proposals_applied_total",
        "etcd_server_proposals_committed_total", "etcd_server_proposals_failed_total", "etcd_server_proposals_pending",
        "etcd_server_quota_backend_bytes", "process_resident_memory_bytes",
        "grpc_server_started_total grpc_type=\"unary\"",
        "grpc_server_started_total grpc_service=\"etcdserverpb.Watch\" grpc_type=\"bidi_stream\"",
        "grpc_server_started_total grpc_service=\"etcdserverpb.Lease\" grpc_type=\"bidi_stream\"",
        "grpc_server_handled_total grpc_service=\"etcdserverpb.Watch\" grpc_type=\"bidi_stream\"",
        "grpc_server_handled_total grpc_service=\"etcdserverpb.Lease\" grpc_type=\"bidi_stream\"",
        "grpc_server_handled_total grpc_type=\"unary\" grpc_method= grpc_code=",
        "grpc_server_handling_seconds_bucket grpc_type=\"unary\" grpc_method= le=",
    ];

    private readonly SocketCluster _cluster = new();
    private readonly HttpClient _http = new();
    private readonly LeapingClock _time = new();
    private readonly HashSet<string> _shown = new(StringComparer.Ordinal);
    private readonly HashSet<string> _moved = new(StringComparer.Ordinal);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    public void Dispose() => _http.Dispose();

    [Fact]
    public async Task The_stock_rules_and_board_find_their_series_and_a_member_that_is_down_until_it_is_removed()
    {
        const string Failures = "etcd_network_peer_sent_failures_total";
        EmbeddedEtcd[] all = await Task.WhenAll(((string[])["a", "b", "c"]).Select(name => StartAsync(name, "a,b,c")));
        await SocketCluster.ReadyAsync(all);
        foreach (Scrape scrape in await Task.WhenAll(all.Select(ScrapeAsync)))
        {
            Assert.All(Stock.Select(one => one.Split(' ')), asked => Assert.NotEmpty(scrape.Of(asked[0], asked[1..])));
        }

        ulong down = (await _cluster.Connect(all[2]).Maintenance.StatusAsync()).Header.MemberId;
        double before = Assert.Single((await ScrapeAsync(all[0])).Of(Failures, $"To=\"{down:x}\""));
        await all[2].DisposeAsync();
        await RealTime.UntilAsync(async () => (await ScrapeAsync(all[0])).Of(Failures, $"To=\"{down:x}\"")[0] > before);

        await RealTime.UntilAsync(async () =>
        {
            await PostAsync(all[0], "cluster/member/remove", $$"""{"ID":"{{down}}"}""");
            return (await ScrapeAsync(all[0])).Of(Failures).Length == 1;
        });
    }

    [Fact]
    public async Task Operations_are_counted_once_and_of_a_transaction_only_those_that_it_took()
    {
        const string Key = """{"key":"eA=="}""";
        await using EmbeddedEtcd server = await EmbeddedEtcd.StartAsync(
            new EtcdServerOptions { ListenClientUrls = { [0] = SocketCluster.Plain } });

        await UseAsync(server);
        await PostAsync(server, "kv/txn", $$"""{"success":[{"requestRange":{{Key}}}]}""");
        await PostAsync(server, "kv/put", """{"key":"eA==","lease":99}""");

        Scrape scrape = await ScrapeAsync(server);
        Assert.Equal(
            [2, 2, 1, 2, 1, 1, 1],
            ((string[])
            [
                "mvcc_put", "mvcc_range", "mvcc_delete", "mvcc_txn", "debugging_lease_granted",
                "debugging_lease_renewed", "debugging_lease_revoked",
            ]).SelectMany(name => scrape.Of($"etcd_{name}_total")));
        Assert.Equal([1], scrape.Of("grpc_server_msg_sent_total", "grpc_method=\"LeaseKeepAlive\""));
        Assert.Equal([1], scrape.Of("grpc_server_msg_received_total", "grpc_method=\"LeaseKeepAlive\""));
    }

    // It writes the 64 MiB of log that a snapshot takes.
    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task Every_metric_that_is_shown_moves()
    {
        EmbeddedEtcd a = await StartAsync("a", "a");
        EtcdClient client = _cluster.Connect(a);
        await UseAsync(a);
        await GetAsync(a, "health");
        await GetAsync(a, "readyz");
        await PostAsync(a, "kv/compaction", """{"revision":2}""");
        await PostAsync(a, "lease/grant", """{"ID":8,"TTL":1}""");

        // A watch that is not read falls behind; a defragmentation whose request never ends stays in progress.
        using TcpClient watch = await BeginAsync(a, "watch", """{"create_request":{"key":"eA=="}}""");
        using TcpClient defragment = await BeginAsync(a, "maintenance/defragment", "{");
        var value = ByteString.CopyFrom(new byte[1 << 20]);
        var large = new PutRequest { Key = ByteString.CopyFromUtf8("x"), Value = value };
        await UntilMovedAsync(
            a, () => client.Kv.PutAsync(large).AsTask(), "etcd_debugging_mvcc_pending_events_total",
            "etcd_debugging_mvcc_slow_watcher_total", "etcd_disk_backend_snapshot_duration_seconds");
        await UntilMovedAsync(a, () => Task.CompletedTask, "etcd_debugging_server_lease_expired_total");

        // A second member joins as a learner, and votes later.
        await PostAsync(a, "cluster/member/add", $$"""{"peerURLs":["{{_cluster.UrlOf("b")}}"],"isLearner":true}""");
        EmbeddedEtcd b = await StartAsync("b", "a,b", ClusterState.Existing);
        await SocketCluster.ReadyAsync(b);
        await UntilMovedAsync(b, () => Task.CompletedTask, "etcd_network_peer_round_trip_time_seconds");
        ulong id = (await _cluster.Connect(b).Maintenance.StatusAsync()).Header.MemberId;
        await RealTime.UntilAsync(() => PostAsync(a, "cluster/member/promote", $$"""{"ID":"{{id}}"}"""));

        // Their machines are slow for a while. Either may lead by now.
        _time.Leap = TimeSpan.FromMilliseconds(101);
        await UntilMovedAsync(
            a, () => Task.WhenAll(PostAsync(a, "kv/put", """{"key":"eQ=="}"""), ScrapeAsync(b)),
            "etcd_server_slow_apply_total", "etcd_server_heartbeat_send_failures_total");
        _time.Leap = TimeSpan.Zero;

        // Without a majority, writes and reads wait, and fail.
        await b.DisposeAsync();
        var waiting = Task.WhenAll(PostAsync(a, "kv/put", """{"key":"eQ=="}"""), GetAsync(a, "readyz"));
        await UntilMovedAsync(a, () => Task.CompletedTask, "etcd_server_proposals_pending");
        await RealTime.UntilAsync(async () => (await ScrapeAsync(a)).Of("etcd_server_has_leader") is [0]);
        await UntilMovedAsync(a, () => Task.CompletedTask, "etcd_server_slow_read_indexes_total");
        _time.Leap = TimeSpan.FromSeconds(10);
        await waiting;
        await GetAsync(a, "health");
        await ScrapeAsync(a);

        Assert.Empty(_shown.Except(_moved, StringComparer.Ordinal));
    }

    // Sends the beginning of a request, and reads nothing.
    private static async Task<TcpClient> BeginAsync(EmbeddedEtcd server, string path, string json)
    {
        var socket = new TcpClient { ReceiveBufferSize = 4_096 };
        await socket.ConnectAsync("127.0.0.1", server.Address!.Endpoints[0].Port);
        await socket.GetStream().WriteAsync(Encoding.ASCII.GetBytes(
            $"POST /v3/{path} HTTP/1.1\r\nHost: localhost\r\nContent-Length: {json.Length + 1}\r\n\r\n{json}"));
        return socket;
    }

    private Task<EmbeddedEtcd> StartAsync(string name, string members, ClusterState state = ClusterState.New) =>
        _cluster.StartAsync(name, members, options =>
        {
            (options.InitialClusterState, options.SnapshotCount, options.StrictReconfigCheck) = (state, 1, false);
            options.Durability = members is "a" ? Durability.Fsync : Durability.None;
            options.Time = _time;
        });

    private async Task UseAsync(EmbeddedEtcd server)
    {
        const string Key = """{"key":"eA=="}""";
        foreach ((string path, string json) in ((string, string)[])
        [
            ("kv/put", Key), ("kv/range", Key),
            ("kv/txn", $$"""{"success":[{"requestPut":{{Key}}}],"failure":[{"requestDeleteRange":{{Key}}}]}"""),
            ("kv/deleterange", Key), ("lease/grant", """{"ID":7,"TTL":60}"""), ("lease/keepalive", """{"ID":7}"""),
            ("lease/revoke", """{"ID":7}"""),
        ])
        {
            Assert.True(await PostAsync(server, path, json), path);
        }
    }

    private Task UntilMovedAsync(EmbeddedEtcd server, Func<Task> again, params string[] names) => RealTime.UntilAsync(
        async () =>
        {
            await again();
            await ScrapeAsync(server);
            return _moved.IsSupersetOf(names);
        },
        () => $"Still 0: {string.Join(", ", names.Except(_moved, StringComparer.Ordinal))}");

    private async Task<Scrape> ScrapeAsync(EmbeddedEtcd server)
    {
        var scrape = new Scrape(await GetAsync(server, "metrics"));
        lock (_shown)
        {
            _shown.UnionWith(scrape.Names);
            _moved.UnionWith(scrape.Names.Where(name => !_moved.Contains(name) && scrape.HasMoved(name)));
        }

        return scrape;
    }

    private async Task<string> GetAsync(EmbeddedEtcd server, string page)
    {
        using HttpResponseMessage answer = await _http.GetAsync($"{server.Address!.Endpoints[0]}/{page}");
        return await answer.Content.ReadAsStringAsync();
    }

    private async Task<bool> PostAsync(EmbeddedEtcd server, string path, string json)
    {
        using var body = new StringContent(json);
        using HttpResponseMessage answer = await _http.PostAsync($"{server.Address!.Endpoints[0]}/v3/{path}", body);
        return answer.IsSuccessStatusCode;
    }

    /// <summary>The machine's timers, with a clock that leaps each time it is read.</summary>
    private sealed class LeapingClock : TimeProvider
    {
        private long _ahead;

        public TimeSpan Leap { get; set; }

        public override long GetTimestamp() =>
            base.GetTimestamp() + Interlocked.Add(ref _ahead, (long)(Leap.TotalSeconds * TimestampFrequency));
    }
}
