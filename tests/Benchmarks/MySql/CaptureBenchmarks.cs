using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Globalization;
using System.Security.Cryptography;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Tests.Sinks;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.EtcdServer;
using Benchmarks.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Win32.SafeHandles;
using MySqlConnector;

namespace Benchmarks.MySql;

/// <summary>Feeds of MariaDB in a host with its etcd, beside the decoder alone in the same run.</summary>
internal static class CaptureBenchmarks
{
    private const int Count = 1_000_000;
    private const string Tables = "tables: [shop.*]\n";

    private static readonly Row[] Rows =
    [
        new("files", "a backlog as Debezium's JSON; peer: the decoder alone", _ => FilesAsync()),
        new("sinks", "other sinks and formats; peer: the decoder alone", _ => SinksAsync()),
        new("cpu", "CPU time of ao node for each row to files", _ => DebeziumRows.CpuAsync()),
        new("kafka", "Debezium's settings to a mock broker with a round trip of 5 ms, then the rows of busy",
            _ => DebeziumRows.KafkaAsync().Concat(BusyKafkaRows.RunAsync())),
        new("busy", "many tables to three busy brokers; peer: a plain producer", _ => BusyKafkaRows.RunAsync()),
        new("handlers", "typed changes in the application; peer: a sink that does nothing", _ => HandlersAsync()),
        new("latency", "from the start of a commit to a sink of the process", _ => LatencyAsync()),
        new("mapping", "rows to records; peer: a hand-written mapping", _ => MappingBenchmark.RunAsync()),
        new("entities", "a million keys to entities; runs only if named", _ => EntitySnapshotRow.RunAsync())
        {
            Patience = TimeSpan.FromMinutes(30),
        },
        new("value", "growth of this process for one value of 100 MB; runs only if named", _ => ValueAsync()),
        new("memory", "peak working set of this process; runs only if named, best alone", _ => MemoryAsync()),
    ];

    public static Task<int> RunAsync(string[] names) =>
        RowTable.RunAsync(
            Rows, names is [] ? ["files", "sinks", "cpu", "kafka", "handlers", "latency", "mapping"] : names,
            () => Task.FromResult("MariaDB"));

    public static async Task<ServerPair> StartAsync()
    {
        ServerPair pair = await ServerPair.StartAsync();
        await pair.Source.ExecuteAsync("SET GLOBAL binlog_row_metadata = FULL");
        return pair;
    }

    private static async IAsyncEnumerable<Figure> FilesAsync()
    {
        const int Backlog = 3 * Count;
        await using ServerPair pair = await StartAsync();
        string start = (await pair.Source.ScalarAsync("SELECT @@gtid_binlog_pos"))!;
        await pair.InsertAsync(0, Backlog, 1000);
        List<(double Feed, double Disk, double Decoder)> rounds = [];
        for (int round = 0; round < 4; round++)
        {
            rounds.Add((
                await RateAsync(pair.Source, Files(pair), start, Backlog),
                await Rounds.RateAsync(Backlog, () => WriteAsManyBytesAsync(FolderOf(pair))),
                await Rounds.RateAsync(Backlog, () => Ours.DecodeAsync(pair, Backlog))));
        }

        // The first round compiles.
        rounds.RemoveAt(0);
        double feed = Figure.Median(rounds.Select(round => round.Feed));
        double decoder = Figure.Median(rounds.Select(round => round.Decoder));
        yield return new Figure("log to files", feed, "rows/s") { Peer = decoder }.AtLeast(0.7 * decoder);
        yield return new Figure("the same; peer: the disk alone", feed, "rows/s")
        {
            Peer = Figure.Median(rounds.Select(round => round.Disk)),
        };
    }

    /// <summary>As many as the folder has, straight to the disk.</summary>
    private static async Task WriteAsManyBytesAsync(string folder)
    {
        byte[] block = RandomNumberGenerator.GetBytes(16 << 20);
        long bytes = new DirectoryInfo(folder).EnumerateFiles().Sum(file => file.Length);
        using SafeFileHandle file = File.OpenHandle(
            Path.Combine(folder, "disk"), FileMode.CreateNew, FileAccess.Write, options: FileOptions.WriteThrough);
        for (long at = 0; at < bytes; at += block.Length)
        {
            await RandomAccess.WriteAsync(file, block, at);
        }
    }

    private static async IAsyncEnumerable<Figure> SinksAsync()
    {
        await using ServerPair pair = await StartAsync();
        string start = (await pair.Source.ScalarAsync("SELECT @@gtid_binlog_pos"))!;
        await pair.InsertAsync(0, Count, 1000);
        await RateAsync(pair.Source, Files(pair), start, Count);
        double peer = await Rounds.RateAsync(Count, () => Ours.DecodeAsync(pair, Count));
        double one = await RateAsync(pair.Source, Files(pair), start, Count);
        using var broker = new MockBroker();
        await using WebApplication web = await AnswerAllAsync();
        string kafka = $"sink: {{ type: kafka, brokers: '{broker.Address}' }}\n";

        // A feed refuses a topic that has the messages of an earlier row in another format.
        const string Connector = "debezium:\n  topic.prefix: connector\n  database.include.list: shop\n";
        foreach ((string name, string feed) in new[]
        {
            ("log to the mock broker", kafka + Tables),
            ("the same as Avro", $"{kafka}{Connector}  key.converter.schemas.enable: false\n"
                + $"  value.converter: io.confluent.connect.avro.AvroConverter\n"
                + $"  value.converter.schema.registry.url: {web.Urls.Single()}"),
            ("log to a webhook", $"sink: {{ type: http, url: '{web.Urls.Single()}' }}\n{Tables}"),
            ("log to files, with schemas", Files(pair, Connector)),
            ("log to files, as canal-json", Files(pair, $"{Tables}format: canal-json")),
        })
        {
            yield return new Figure(name, await RateAsync(pair.Source, feed, start, Count), "rows/s") { Peer = peer };
        }

        yield return new Figure("snapshot to files", await RateAsync(pair.Source, Files(pair), null, Count), "rows/s");
        start = await SpreadAsync(pair.Source);
        double many = await RateAsync(pair.Source, Files(pair), start, Count);
        yield return new Figure("log of 100 tables to files; peer: one table", many, "rows/s") { Peer = one }
            .AtLeast(0.7 * one);
    }

    private static async IAsyncEnumerable<Figure> HandlersAsync()
    {
        await using ServerPair pair = await StartAsync();
        string start = (await pair.Source.ScalarAsync("SELECT @@gtid_binlog_pos"))!;
        await pair.InsertAsync(0, Count, 1000);

        // The first round compiles.
        await MeasureAsync("handler", Count);
        double peer = await MeasureAsync("bare", Count);
        foreach ((string name, string sink, int rows) in new[]
        {
            ("binlog to a handler", "handler", Count), ("binlog to an Akka.Streams source", "stream", Count),
            ("binlog to the inboxes of 100 running jobs", "jobs", Count / 10),
        })
        {
            yield return new Figure(name, await MeasureAsync(sink, rows), "rows/s") { Peer = peer };
        }

        Task<double> MeasureAsync(string sink, int rows) => RateAsync(
            pair.Source, $"sink: {{ type: {sink} }}\n{Tables}", start, rows, add: OrderConsumers.AddTo);
    }

    public static string FolderOf(ServerPair pair) => Path.Combine(pair.Target.Folder, "out");

    /// <summary>The lines of a feed to an empty folder.</summary>
    public static string Files(ServerPair pair, string rest = Tables)
    {
        string folder = FolderOf(pair);
        if (Directory.Exists(folder))
        {
            Directory.Delete(folder, recursive: true);
        }

        return $"sink: {{ type: file, folder: '{folder}' }}\n{rest}";
    }

    /// <summary>A web hook that takes all, and a schema registry that has one id for all.</summary>
    private static async Task<WebApplication> AnswerAllAsync()
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        WebApplication web = builder.Build();
        web.Run(async http =>
        {
            await http.Request.Body.CopyToAsync(Stream.Null, http.RequestAborted);
            await http.Response.WriteAsync("""{"id":1}""", http.RequestAborted);
        });
        await web.StartAsync();
        return web;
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
        await RateAsync(pair.Source, $"sink: {{ type: own }}\n{Tables}", null, 10_000, sink, async () =>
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
            long peak = await PeakAsync(RateAsync(pair.Source, Files(pair), start, rows));
            yield return new Figure($"{rows:N0} rows in transactions of {size:N0}", peak / 1e6, "MB").AtMost(limit);
        }
    }

    private static async IAsyncEnumerable<Figure> ValueAsync()
    {
        const int Bytes = 100_000_000;
        await using ServerPair pair = await StartAsync();
        await pair.Source.ExecuteAsync(
            "SET GLOBAL max_allowed_packet = 1 << 30; CREATE TABLE shop.big (id INT KEY, b LONGBLOB)");
        string start = (await pair.Source.ScalarAsync("SELECT @@gtid_binlog_pos"))!;
        await pair.InsertAsync(0, 1, 1);
        await RateAsync(pair.Source, Files(pair), start, 1);
        await pair.Source.ExecuteAsync($"INSERT shop.big SELECT 1, REPEAT('a', {Bytes})");
        foreach ((string name, string? from) in new[] { ("from the log to files", start), ("from a snapshot", null) })
        {
            GC.Collect(2, GCCollectionMode.Aggressive, blocking: true, compacting: true);
            long before = Environment.WorkingSet;
            long peak = await PeakAsync(RateAsync(pair.Source, Files(pair), from, 2));
            yield return new Figure(name, (peak - before) / 1e6, "MB").AtMost(3 * Bytes / 1e6);
        }
    }

    private static async Task<long> PeakAsync(Task work)
    {
        long peak = 0;
        while (await Task.WhenAny(work, Task.Delay(10)) != work)
        {
            peak = Math.Max(peak, Environment.WorkingSet);
        }

        await work;
        return peak;
    }

    /// <summary>Counts until all rows are durable, and etcd has the checkpoint. The feed is paused once its sink has
    /// them, since a status would otherwise come up to a second later.</summary>
    private static async Task<double> RateAsync(
        LocalServer source, string file, string? start, int rows, IChangeSink? own = null, Func<Task>? write = null,
        Action<IServiceCollection, ChangeCaptureOptions>? add = null)
    {
        Environment.SetEnvironmentVariable("AO_BENCH_PASSWORD", source.Password);
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddInMemoryEtcd();
        builder.Services.AddChangeCapture("default", o =>
        {
            o.UseEmbeddedEtcd().AddKafka().AddSink("own", (_, _) => own!);
            add?.Invoke(builder.Services, o);
        });
        using IHost host = builder.Build();
        await host.StartAsync();
        await using var etcd = EtcdClient.Connect($"{host.Services.GetRequiredService<EtcdAddress>()}");
        var feeds = new FeedClient(etcd);
        long written = 0;
        using var meters = new MeterListener { InstrumentPublished = Listen };
        meters.SetMeasurementEventCallback<long>((_, changes, _, _) => Interlocked.Add(ref written, changes));
        meters.Start();
        await feeds.ApplyAsync(FeedDefinition.Parse(
            $"name: b\nsnapshot: {(start is null ? "initial" : $"none\nstart: {start}")}\n{file}\n"
            + $"source: {{ type: mysql, "
            + $"hosts: '{source.Host}:{source.Port}', user: {source.User}, password: '${{env:AO_BENCH_PASSWORD}}' }}"));
        await (write is null ? Task.CompletedTask
            : UntilAsync(feed => feed is { State: FeedState.Normal, Snapshot: null }));
        await (write?.Invoke() ?? Task.CompletedTask);
        double rate = await Rounds.RateAsync(rows, async () =>
        {
            await UntilAsync(_ => Volatile.Read(ref written) >= rows);
            await feeds.PauseAsync("b");
            await UntilAsync(feed => feed.Changes >= rows);
        });
        await host.StopAsync();
        return rate;

        static void Listen(Instrument instrument, MeterListener listener)
        {
            if (instrument.Name is "actororchestrator.feed.changes")
            {
                listener.EnableMeasurementEvents(instrument);
            }
        }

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
