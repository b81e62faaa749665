using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;
using ActorOrchestrator.Cli.LocalServers;
using Benchmarks.Core;
using Confluent.Kafka;
using MySqlConnector;

namespace Benchmarks.MySql;

/// <summary>A feed of many tables in <c>ao node</c>, on three brokers that each answer one request at a time, in 10 ms.
/// The peer is a plain producer with 32 MB, which sends the feed's finished records.</summary>
internal sealed class BusyKafkaRows(LocalServer source, CaptureNode node)
{
    private const int Brokers = 3;
    private const int Partitions = 6;
    private const int RowsPerSecond = 800;
    private const int LiveRows = 20 * RowsPerSecond;
    private const int QuotaRows = 50_000;
    private const int QuotaBytes = 256 << 10;

    private static readonly bool[] Fences = [false, true];

    private int _databases;

    public static async IAsyncEnumerable<Figure> RunAsync()
    {
        await using ServerPair pair = await CaptureBenchmarks.StartAsync();
        await using CaptureNode node = await CaptureNode.StartAsync(pair.Source);
        var rows = new BusyKafkaRows(pair.Source, node);
        await rows.WarmUpAsync();
        IAsyncEnumerable<Figure> figures = rows.BacklogAsync(100, 300_000, isSkewed: false)
            .Concat(rows.BacklogAsync(100, 300_000, isSkewed: true))
            .Concat(rows.BacklogAsync(500, 150_000, isSkewed: false))
            .Concat(rows.BacklogAsync(500, 150_000, isSkewed: true))
            .Concat(rows.DelayAsync())
            .Concat(rows.QuotaAsync());
        await foreach (Figure figure in figures)
        {
            yield return figure;
        }

        yield return new Figure("peak working set with many tables", node.PeakMegabytes, "MB");
    }

    private static string Name(string what, bool hasFence) => hasFence ? $"{what}, fenced" : what;

    private static int IdOf(BrokerRecord record) => JsonElement.Parse(record.Key!).GetProperty("id").GetInt32();

    private static string Insert(string db, int table, int id) => string.Create(
        CultureInfo.InvariantCulture, $"INSERT {db}.t{table} VALUES ({id}, REPEAT(MD5({id}), 6));");

    /// <summary>They create the topics, so the feed has none to compare its keys with before it starts.</summary>
    private static TestBroker OpenBrokers()
    {
        var brokers = new TestBroker(Brokers) { Latency = TimeSpan.FromMilliseconds(10) };
        brokers.With(state => state.DefaultPartitions = Partitions);
        return brokers;
    }

    private static Task PeerAsync(TestBroker brokers, BrokerRecord[] records, bool hasFence, Action<int>? pace = null)
    {
        ConsumeResult<byte[]?, byte[]?>[] finished =
        [
            .. records.OrderBy(IdOf).Select(one => new ConsumeResult<byte[]?, byte[]?>
            {
                Topic = one.Topic,
                Message = new() { Key = Encoding.UTF8.GetBytes(one.Key!), Value = Encoding.UTF8.GetBytes(one.Value!) },
            }),
        ];
        return DebeziumRows.OnThreadAsync(
            () => BareProducer.Send(brokers.Address, finished, finished.Length, hasFence, 32 << 10, pace));
    }

    /// <summary>From the first request that carries records until the last record is visible.</summary>
    private static async Task<(double Rate, BrokerRecord[] Records)> RateAsync(int rows, Func<TestBroker, Task> send)
    {
        await using TestBroker brokers = OpenBrokers();
        long first = 0;
        brokers.Before = _ =>
        {
            Interlocked.CompareExchange(ref first, Stopwatch.GetTimestamp(), 0);
            return Task.FromResult<ErrorCode?>(null);
        };
        await send(brokers);
        BrokerRecord[] records = brokers.Records;
        return records.Length == rows
            ? (rows / Stopwatch.GetElapsedTime(first, records.Max(one => one.VisibleAt)).TotalSeconds, records)
            : throw new InvalidOperationException($"The brokers have {records.Length} of {rows} records.");
    }

    private static long DueAt(long began, int id) => began + (id * Stopwatch.Frequency / RowsPerSecond);

    private static void WaitUntil(long due)
    {
        if (Stopwatch.GetElapsedTime(Stopwatch.GetTimestamp(), due) is { TotalMilliseconds: >= 1 } early)
        {
            Thread.Sleep(early);
        }
    }

    /// <summary>Without the first half, in which the sender starts and learns its topics.</summary>
    private static double MedianDelay(BrokerRecord[] records, long began) => Figure.Median(
        from one in records
        let id = IdOf(one)
        where id >= LiveRows / 2
        select Stopwatch.GetElapsedTime(DueAt(began, id), one.VisibleAt).TotalMilliseconds);

    /// <summary>The runtime compiles the code of the node and of the brokers.</summary>
    private async Task WarmUpAsync()
    {
        const int Rows = 60_000;
        Database db = await CreateAsync(1);
        await FillAsync(db, Rows, () => 0);
        await RateAsync(Rows, brokers => FeedAsync(brokers, db, hasFence: false, Rows));
    }

    private async IAsyncEnumerable<Figure> BacklogAsync(int tables, int rows, bool isSkewed)
    {
        Database db = await CreateAsync(tables);
        var random = new Random(1);
        await FillAsync(db, rows, () => isSkewed && random.Next(2) is 0 ? 0 : random.Next(tables));
        foreach (bool hasFence in Fences)
        {
            (double rate, BrokerRecord[] records) =
                await RateAsync(rows, brokers => FeedAsync(brokers, db, hasFence, rows));
            (double peer, _) = await RateAsync(rows, brokers => PeerAsync(brokers, records, hasFence));
            string name = Name($"backlog of {tables} tables{(isSkewed ? ", half in one" : "")}", hasFence);
            yield return new Figure(name, rate, "rows/s") { Peer = peer }.AtLeast(0.8 * peer);
        }
    }

    private async IAsyncEnumerable<Figure> DelayAsync()
    {
        foreach (bool hasFence in Fences)
        {
            Database db = await CreateAsync(100);
            await using TestBroker ofFeed = OpenBrokers(), ofPeer = OpenBrokers();
            Task feed = FeedAsync(ofFeed, db, hasFence, LiveRows);
            await using MySqlConnection connection = await source.OpenAsync();
            long began = Stopwatch.GetTimestamp();
            await DebeziumRows.OnThreadAsync(() => WriteLiveRows(connection, db, began));
            await feed;
            double delay = MedianDelay(ofFeed.Records, began);

            await PeerAsync(ofPeer, ofFeed.Records, hasFence, id =>
            {
                began = id is 0 ? Stopwatch.GetTimestamp() : began;
                WaitUntil(DueAt(began, id));
            });
            yield return new Figure(Name("delay at 800 rows/s over 100 tables", hasFence), delay, "ms")
                .AtMostTimes(hasFence ? 2.5 : 1.5, MedianDelay(ofPeer.Records, began));
        }

        static void WriteLiveRows(MySqlConnection connection, Database db, long began)
        {
            var random = new Random(1);
            foreach (int[] ids in Enumerable.Range(0, LiveRows).Chunk(4))
            {
                WaitUntil(DueAt(began, ids[0]));
                using var insert = new MySqlCommand(
                    $"BEGIN;{string.Concat(ids.Select(id => Insert(db.Name, random.Next(db.Tables), id)))}COMMIT",
                    connection);
                insert.ExecuteNonQuery();
            }
        }
    }

    private async IAsyncEnumerable<Figure> QuotaAsync()
    {
        Database db = await CreateAsync(1);
        await FillAsync(db, QuotaRows, () => 0);
        foreach (bool hasFence in Fences)
        {
            await using TestBroker brokers = OpenBrokers();
            BrokerQuota[] quotas =
                [.. Enumerable.Range(0, Brokers).Select(_ => new BrokerQuota(QuotaBytes, TimeProvider.System))];
            (long since, long bytes) = (0, 0);

            // The burst that a quota allows at first does not count.
            brokers.Throttle = (broker, size) =>
            {
                TimeSpan pause = quotas[broker].Record(size);
                Interlocked.Add(ref bytes, since is 0 ? 0 : size);
                Interlocked.CompareExchange(ref since, pause > TimeSpan.Zero ? Stopwatch.GetTimestamp() : 0, 0);
                return pause;
            };
            await FeedAsync(brokers, db, hasFence, QuotaRows);

            double seconds = Stopwatch.GetElapsedTime(since, brokers.Records.Max(one => one.VisibleAt)).TotalSeconds;
            yield return new Figure(Name("backlog under a quota", hasFence), bytes / seconds / 1e3, "kB/s")
            {
                Peer = Brokers * QuotaBytes / 1e3,
            }.AtLeast(0.9 * Brokers * QuotaBytes / 1e3);
            yield return new Figure(
                "its repeated or aborted records", brokers.With(state => state.Records.Count) - QuotaRows, "records")
                .AtMost(0);
        }
    }

    private async Task<Database> CreateAsync(int tables)
    {
        string name = $"busy{++_databases}";
        await source.ExecuteAsync($"CREATE DATABASE {name};" + string.Concat(Enumerable.Range(0, tables)
            .Select(at => $"CREATE TABLE {name}.t{at} (id INT PRIMARY KEY, note VARCHAR(200));")));
        return new Database(name, tables, (await source.ScalarAsync("SELECT @@gtid_binlog_pos"))!);
    }

    private async Task FillAsync(Database db, int rows, Func<int> nextTable)
    {
        foreach (int[] ids in Enumerable.Range(0, rows).Chunk(2_000))
        {
            await source.ExecuteAsync(string.Concat(ids.Chunk(10).Select(some =>
                $"BEGIN;{string.Concat(some.Select(id => Insert(db.Name, nextTable(), id)))}COMMIT;")));
        }
    }

    private Task<double> FeedAsync(TestBroker brokers, Database db, bool hasFence, int rows) => node.RunAsync(
        $"sink: {{ type: kafka, brokers: '{brokers.Address}'{(hasFence ? ", transactional.id: b" : "")} }}\n"
        + DebeziumRows.Settings(hasSchemas: false, db.Name),
        db.Start,
        rows);

    /// <param name="Name">Of the database.</param>
    /// <param name="Tables">Their number.</param>
    /// <param name="Start">The position before its rows.</param>
    private sealed record Database(string Name, int Tables, string Start);
}
