using System.Globalization;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Metrics;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.EtcdServer.Tests.Http;

/// <summary>
/// Goal: the names that boards and alerts for etcd ask for do not change, and their figures are the right ones.
/// Method: the page, and a list of names in <c>testdata</c>.
/// </summary>
public sealed class MetricsTests
{
    [Fact]
    public void The_names_are_the_reviewed_ones() => Transcript.Run("metrics.txt", words =>
    {
        string page = MetricsText.Write(new ServerMetrics(), "3.5.30");
        return string.Join('\n', page.Split('\n')
            .Where(line => line.StartsWith($"# {words[0]} ", StringComparison.Ordinal))
            .Select(line => line[$"# {words[0]} ".Length..])
            .Where(line => !line.StartsWith("process_", StringComparison.Ordinal)
                && !line.StartsWith("os_", StringComparison.Ordinal)));
    });

    [Fact]
    public async Task Figures_and_calls_are_shown()
    {
        await using WireServer server = await WireServer.StartAsync(
            FakeServices.Failing(new RefusedException(EtcdErrorTexts.RequestCanceled)));
        server.State.Metrics.LeaderChanges.Increment();
        server.State.Metrics.DbSize.Value = 20480;
        server.State.Metrics.CompactRevision.Value = -1;
        await server.CallAsync("/etcdserverpb.KV/Put", WireServer.Frames(new PutRequest()));

        using HttpResponseMessage response = await server.Http.GetAsync("/metrics");
        string[] lines = (await response.Content.ReadAsStringAsync()).Split('\n');

        Assert.Equal("text/plain; version=0.0.4; charset=utf-8", response.Content.Headers.ContentType?.ToString());
        Assert.Contains("etcd_server_has_leader 1", lines);
        Assert.Contains("etcd_server_leader_changes_seen_total 1", lines);
        Assert.Contains("etcd_mvcc_db_total_size_in_bytes 20480", lines);
        Assert.Contains("etcd_debugging_mvcc_compact_revision -1", lines);
        Assert.Contains("etcd_cluster_version{cluster_version=\"3.6\"} 1", lines);
        const string Put = "grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"";
        Assert.Contains($"grpc_server_started_total{{{Put}}} 1", lines);
        Assert.Contains($"grpc_server_handled_total{{grpc_code=\"Canceled\",{Put}}} 1", lines);
    }

    [Fact]
    public void Without_a_quota_no_store_is_full() => Assert.Contains(
        "etcd_server_quota_backend_bytes +Inf", MetricsText.Write(new ServerMetrics(), "3.5.30").Split('\n'));

    [Fact]
    public void Counting_allocates_nothing()
    {
        var metrics = new ServerMetrics();
        var ledger = new CallLedger(metrics, new RecordingLog());
        var life = new CallLife(new VirtualTime(), CancellationToken.None);
        ServedMethod method = ServedMethods.Find(EtcdMethods.Txn.Path)!;
        var inner = new TxnResponse { Responses = { new ResponseOp { ResponsePut = new() } } };
        var response = new TxnResponse { Responses = { new ResponseOp { ResponseTxn = inner } } };
        Count();

        long before = GC.GetAllocatedBytesForCurrentThread();
        Count();

        Assert.Equal(before, GC.GetAllocatedBytesForCurrentThread());
        Assert.Equal((4, 2), (metrics.Txns.Value, metrics.Puts.Value));

        void Count()
        {
            ledger.Began(method);
            life.Begin(request: null, Timeout.InfiniteTimeSpan);
            metrics.CountDone(response);
            metrics.CountBatch(TimeSpan.Zero);
            ledger.Ended(method, GrpcStatusCode.OK, life);
        }
    }

    [Fact]
    public void Durations_are_counted_up_to_the_end_of_their_bucket()
    {
        var metrics = new ServerMetrics();
        metrics.WalFsync.Add(TimeSpan.FromMilliseconds(1));
        metrics.WalFsync.Add(TimeSpan.FromMilliseconds(1.5));
        metrics.WalFsync.Add(TimeSpan.FromSeconds(100));

        string[] lines = MetricsText.Write(metrics, "3.5.30").Split('\n');

        foreach ((string end, int count) in ((string, int)[])[("0.001", 1), ("0.002", 2), ("8.192", 2), ("+Inf", 3)])
        {
            Assert.Contains(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"etcd_disk_wal_fsync_duration_seconds_bucket{{le=\"{end}\"}} {count}"),
                lines);
        }

        Assert.Contains("etcd_disk_wal_fsync_duration_seconds_sum 100.0025", lines);
        Assert.Contains("etcd_disk_wal_fsync_duration_seconds_count 3", lines);
    }
}
