using System.Diagnostics;
using ActorOrchestrator.ChangeCapture.Tests.Sinks;
using Benchmarks.Core;
using Confluent.Kafka;

namespace Benchmarks.MySql;

/// <summary>Feeds with Debezium's settings in <c>ao node</c>.</summary>
internal static class DebeziumRows
{
    // The runtime is still compiling code during the second round, on one of only two cores.
    private const int WarmUpRounds = 2;
    private const int MeasuredRounds = 3;
    private const int FileRows = 1_000_000;
    private const int KafkaRows = 600_000;
    private const int RoundTripMilliseconds = 5;
    private const string Topic = "b.shop.orders";

    public static async IAsyncEnumerable<Figure> CpuAsync()
    {
        await using ServerPair pair = await CaptureBenchmarks.StartAsync();
        string start = await FillAsync(pair, FileRows);
        await using CaptureNode node = await CaptureNode.StartAsync(pair.Source);
        string settings = Settings(hasSchemas: false);
        double[] medians = await MediansAsync(
            () => node.RunAsync(CaptureBenchmarks.Files(pair), start, FileRows),
            () => node.RunAsync(CaptureBenchmarks.Files(pair, settings), start, FileRows));

        (double native, double debezium) = (medians[0], medians[1]);
        yield return new Figure("native format", native, "µs");
        yield return new Figure("Debezium's settings, without schemas", debezium, "µs").AtMostTimes(2, native);
        yield return new Figure("peak working set", node.PeakMegabytes, "MB");
    }

    public static async IAsyncEnumerable<Figure> KafkaAsync()
    {
        await using ServerPair pair = await CaptureBenchmarks.StartAsync();
        string start = await FillAsync(pair, KafkaRows);
        foreach (bool hasSchemas in (bool[])[false, true])
        {
            await using CaptureNode current = await CaptureNode.StartAsync(pair.Source);
            string schemas = hasSchemas ? "with schemas" : "without schemas";
            foreach (bool hasFence in (bool[])[false, true])
            {
                ConsumeResult<byte[]?, byte[]?>[]? records = null;
                double[] medians = await MediansAsync(
                    () => RateAsync(broker => FeedAsync(current, broker)),
                    () => RateAsync(broker => OnThreadAsync(
                        () => BareProducer.Send(broker.Address, records!, KafkaRows, hasFence))));

                (double rate, double bare) = (medians[0], medians[1]);
                string what = $"{schemas}{(hasFence ? ", fenced" : "")}; peer: a bare producer";
                yield return new Figure(what, rate, "rows/s") { Peer = bare };
                if (!hasFence)
                {
                    // Any option of that library selects its producer.
                    await using CaptureNode other = await CaptureNode.StartAsync(pair.Source);
                    double[] confluent = await MediansAsync(
                        () => RateAsync(broker => FeedAsync(other, broker, ", dotnet.cancellation.delay.max.ms: 100")));
                    yield return new Figure("Confluent's producer; peer: the native one", confluent[0], "rows/s")
                    {
                        Peer = rate,
                    };
                }

                async Task FeedAsync(CaptureNode node, MockBroker broker, string option = "")
                {
                    string fence = hasFence ? ", transactional.id: b" : "";
                    string sink = $"sink: {{ type: kafka, brokers: '{broker.Address}'{fence}{option} }}\n";
                    await node.RunAsync(sink + Settings(hasSchemas), start, KafkaRows);

                    // The partitions take turns, as they do in the feed.
                    records ??= [.. broker.ReadAll(Topic).OrderBy(one => one.Offset.Value)];
                }
            }

            yield return new Figure($"peak working set {schemas}", current.PeakMegabytes, "MB");
        }
    }

    public static string Settings(bool hasSchemas, string database = "shop") => $"""
        debezium:
          topic.prefix: b
          database.include.list: {database}
          include.schema.changes: false
          key.converter.schemas.enable: {(hasSchemas ? "true" : "false")}
          value.converter.schemas.enable: {(hasSchemas ? "true" : "false")}
        """;

    /// <returns>The position before the rows.</returns>
    private static async Task<string> FillAsync(ServerPair pair, int rows)
    {
        string start = (await pair.Source.ScalarAsync("SELECT @@gtid_binlog_pos"))!;
        await pair.InsertAsync(0, rows, 1000);
        return start;
    }

    /// <summary>In turns, so that other work on the machine affects all alike.</summary>
    private static async Task<double[]> MediansAsync(params Func<Task<double>>[] runs)
    {
        List<double>[] results = [.. runs.Select(_ => new List<double>())];
        for (int round = 0; round < WarmUpRounds + MeasuredRounds; round++)
        {
            foreach ((int at, Func<Task<double>> run) in runs.Index())
            {
                results[at].Add(await run());
            }
        }

        return [.. results.Select(all => Figure.Median(all.Skip(WarmUpRounds)))];
    }

    /// <summary>By the offsets of a new broker, from the first records to the last, so no sender's start counts.
    /// </summary>
    private static async Task<double> RateAsync(Func<MockBroker, Task> send)
    {
        using var broker = new MockBroker(RoundTripMilliseconds);
        broker.Create(Topic);
        Task sending = send(broker);
        long first = await ArrivedAsync(1);
        var clock = Stopwatch.StartNew();
        double rate = (await ArrivedAsync(KafkaRows) - first) / clock.Elapsed.TotalSeconds;
        await sending;
        return rate;

        async Task<long> ArrivedAsync(long wanted)
        {
            long count;
            while ((count = await broker.CountAsync(Topic)) < wanted)
            {
                await (sending.IsFaulted ? sending : Task.Delay(15));
            }

            return count;
        }
    }

    public static Task OnThreadAsync(Action work) =>
        Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
