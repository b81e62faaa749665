using System.Diagnostics;
using System.Globalization;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Tests.Sinks;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.EtcdServer;
using Benchmarks.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using MySqlConnector;

namespace Benchmarks.MySql;

/// <summary>Feeds of MariaDB in a host with its etcd, beside mariadb-binlog in the same run.</summary>
internal static class CaptureBenchmarks
{
    private const int Count = 1_000_000;

    private static readonly Row[] Rows =
    [
        new("sinks", "a backlog as Debezium's JSON; peer: mariadb-binlog -v", _ => SinksAsync()),
        new("latency", "from the start of a commit to a sink of the process", _ => LatencyAsync()),
        new("memory", "peak working set of this process; runs only if named, best alone", _ => MemoryAsync()),
    ];

    public static Task<int> RunAsync(string[] names) =>
        RowTable.RunAsync(Rows, names is [] ? ["sinks", "latency"] : names, () => Task.FromResult("MariaDB"));

    private static async Task<ServerPair> StartAsync()
    {
        ServerPair pair = await ServerPair.StartAsync();
        await pair.Source.ExecuteAsync("SET GLOBAL binlog_row_metadata = FULL");
        return pair;
    }

    private static async IAsyncEnumerable<Figure> SinksAsync()
    {
        await using ServerPair pair = await StartAsync();
        string start = (await pair.Source.ScalarAsync("SELECT @@gtid_binlog_pos"))!;
        await pair.InsertAsync(0, Count, 1000);
        double peer = await Rounds.RateAsync(Count, () => Peers.DecodeAsync(pair));
        using var broker = new MockBroker();
        string file = $"{{ type: file, folder: '{pair.Target.Folder}/out' }}";
        await RateAsync(pair.Source, file, start, Count);
        double one = await RateAsync(pair.Source, file, start, Count);
        yield return new Figure("log to files", one, "rows/s") { Peer = peer }.AtLeast(100_000);
        double kafka = await RateAsync(pair.Source, $"{{ type: kafka, brokers: '{broker.Address}' }}", start, Count);
        yield return new Figure("log to the mock broker", kafka, "rows/s") { Peer = peer }.AtLeast(80_000);
        yield return new Figure("snapshot to files", await RateAsync(pair.Source, file, null, Count), "rows/s");
        start = await SpreadAsync(pair.Source);
        double many = await RateAsync(pair.Source, file, start, Count);
        yield return new Figure("log of 100 tables to files; peer: one table", many, "rows/s") { Peer = one }
            .AtLeast(0.8 * one);
    }

    /// <summary>Writes the same rows again, each transaction of 1,000 with ten rows for each of 100 tables.</summary>
    /// <returns>The position before.</returns>
    private static async Task<string> SpreadAsync(LocalServer source)
    {
        IEnumerable<int> tables = Enumerable.Range(0, 100);
        await source.ExecuteAsync(string.Concat(tables.Select(at => $"CREATE TABLE shop.t{at} LIKE shop.orders;")));
        string start = (await source.ScalarAsync("SELECT @@gtid_binlog_pos"))!;
        foreach (int first in Enumerable.Range(0, Count / 1000).Select(at => at * 1000))
        {
            IEnumerable<string> inserts = tables.Select(at =>
                $"INSERT shop.t{at} SELECT * FROM shop.orders WHERE id > {first + (10 * at)} ORDER BY id LIMIT 10;");
            await source.ExecuteAsync($"BEGIN;{string.Concat(inserts)}COMMIT");
        }

        return start;
    }

    private static async IAsyncEnumerable<Figure> LatencyAsync()
    {
        await using ServerPair pair = await StartAsync();
        await pair.Source.ExecuteAsync("CREATE TABLE shop.stamps (at BIGINT PRIMARY KEY)");
        var sink = new Stamps();
        await RateAsync(pair.Source, "{ type: own }", null, 10_000, sink, async () =>
        {
            await using MySqlConnection connection = await pair.Source.OpenAsync();
            for (long began = Stopwatch.GetTimestamp(), sent = 0; sent < 10_000; await Task.Delay(1))
            {
                for (; sent < Math.Min(10_000, Stopwatch.GetElapsedTime(began).TotalMilliseconds); sent++)
                {
                    await using var insert = new MySqlCommand(
                        string.Create(CultureInfo.InvariantCulture,
                            $"INSERT shop.stamps VALUES ({Stopwatch.GetTimestamp()})"), connection);
                    await insert.ExecuteNonQueryAsync();
                }
            }
        });
        yield return new Figure("p99 at 1,000 transactions a second", sink.Delays.Order().ElementAt(9_900), "ms")
            .AtMost(100);
    }

    private static async IAsyncEnumerable<Figure> MemoryAsync()
    {
        await using ServerPair pair = await StartAsync();
        foreach ((int first, int rows, int size, int limit) in new[] { (0, Count, Count, 200),
            (Count, 10 * Count, 1000, 150) })
        {
            string start = (await pair.Source.ScalarAsync("SELECT @@gtid_binlog_pos"))!;
            await pair.InsertAsync(first, rows, size);
            Task moving = RateAsync(pair.Source, $"{{ type: file, folder: '{pair.Target.Folder}/out' }}", start, rows);
            long peak = 0;
            while (await Task.WhenAny(moving, Task.Delay(20)) != moving)
            {
                peak = Math.Max(peak, Environment.WorkingSet);
            }

            await moving;
            yield return new Figure($"{rows:N0} rows in transactions of {size:N0}", peak / 1e6, "MB").AtMost(limit);
        }
    }

    /// <summary>Counts until the status in etcd shows all rows, which is up to a second later.</summary>
    private static async Task<double> RateAsync(
        LocalServer source, string sink, string? start, int rows, IChangeSink? own = null, Func<Task>? write = null)
    {
        Environment.SetEnvironmentVariable("AO_BENCH_PASSWORD", source.Password);
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddEmbeddedEtcd();
        builder.Services.AddChangeCapture(
            "default", o => o.UseEmbeddedEtcd().AddKafka().AddSink("own", (_, _) => own!));
        using IHost host = builder.Build();
        await host.StartAsync();
        await using var etcd = EtcdClient.Connect($"{host.Services.GetRequiredService<EtcdAddress>()}");
        var feeds = new FeedClient(etcd);
        await feeds.ApplyAsync(FeedDefinition.Parse(
            $"name: b\ntables: [shop.*]\nsnapshot: {(start is null ? "initial" : "none")}\nsink: {sink}\n"
            + $"source: {{ type: mysql, "
            + $"hosts: '{source.Host}:{source.Port}', user: {source.User}, password: '${{env:AO_BENCH_PASSWORD}}' }}"));
        await (start is null ? Task.CompletedTask : feeds.ResumeAsync("b", FeedStart.After(start)));
        await (write is null ? Task.CompletedTask
            : UntilAsync(feed => feed is { State: FeedState.Normal, Snapshot: null }));
        await (write?.Invoke() ?? Task.CompletedTask);
        double rate = await Rounds.RateAsync(rows, () => UntilAsync(feed => feed.Changes >= rows));
        await host.StopAsync();
        return rate;

        async Task UntilAsync(Func<FeedView, bool> holds)
        {
            while (await feeds.GetAsync("b") is var feed && !holds(feed))
            {
                await (feed.State is FeedState.Failed ? throw new InvalidOperationException(feed.Reason)
                    : Task.Delay(50));
            }
        }
    }

    private sealed class Stamps : IChangeSink
    {
        public List<double> Delays { get; } = [];

        public ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel)
        {
            Delays.AddRange(
                batch.ToArray().Select(one => Stopwatch.GetElapsedTime(one.After!.Get<long>("at")).TotalMilliseconds));
            return ValueTask.CompletedTask;
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
