using System.Diagnostics;
using ActorOrchestrator.ChangeCapture.Tests.Sinks;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;
using Benchmarks.Jobs.Durable;
using Confluent.Kafka;

namespace Benchmarks.MySql;

/// <summary>Feeds with Debezium's settings in <c>ao node</c>, in turns with the released version.</summary>
internal static class DebeziumRows
{
    // The runtime is still compiling code during the second round, on one of only two cores.
    private const int WarmUpRounds = 2;
    private const int MeasuredRounds = 3;
    private const int FileRows = 1_000_000;
    private const int KafkaRows = 600_000;
    private const int RoundTripMilliseconds = 5;
    private const string Topic = "b.shop.orders";

    private static readonly string Released = ReleasedProgram.V040.Version;

    public static string CurrentTool { get; } = Path.Combine(AppContext.BaseDirectory, "ao.dll");

    public static async IAsyncEnumerable<Figure> CpuAsync()
    {
        string releasedTool = await ReleasedProgram.V030.BuildToolAsync(SourceTree.PathOf(""));
        await using ServerPair pair = await CaptureBenchmarks.StartAsync();
        string start = await FillAsync(pair, FileRows);
        await using CaptureNode current = await CaptureNode.StartAsync(CurrentTool, pair.Source);
        await using CaptureNode released = await CaptureNode.StartAsync(releasedTool, pair.Source);
        string settings = Settings(hasSchemas: false);
        double[] medians = await MediansAsync(
            () => current.RunAsync(CaptureBenchmarks.Files(pair), start, FileRows),
            () => released.RunAsync(CaptureBenchmarks.Files(pair), start, FileRows),
            () => current.RunAsync(CaptureBenchmarks.Files(pair, settings), start, FileRows),
            () => released.RunAsync(CaptureBenchmarks.Files(pair, settings), start, FileRows));

        var native = new Figure("native format", medians[0], "µs") { Peer = medians[1] };
        var debezium = new Figure("Debezium's settings, without schemas", medians[2], "µs") { Peer = medians[3] };
        yield return native;
        yield return debezium;
        yield return new Figure("Debezium's settings over the native format", debezium.Value / native.Value, "times")
        {
            Peer = debezium.Peer / native.Peer,
        }.AtMost(2);
        yield return new Figure("peak working set", current.PeakMegabytes, "MB").AheadOf(released.PeakMegabytes);
    }

    public static async IAsyncEnumerable<Figure> KafkaAsync()
    {
        string releasedTool = await ReleasedProgram.V040.BuildToolAsync(SourceTree.PathOf(""));
        await using ServerPair pair = await CaptureBenchmarks.StartAsync();
        string start = await FillAsync(pair, KafkaRows);
        foreach (bool hasSchemas in (bool[])[false, true])
        {
            await using CaptureNode current = await CaptureNode.StartAsync(CurrentTool, pair.Source);
            await using CaptureNode released = await CaptureNode.StartAsync(releasedTool, pair.Source);
            string schemas = hasSchemas ? "with schemas" : "without schemas";
            foreach (bool hasFence in (bool[])[false, true])
            {
                ConsumeResult<byte[]?, byte[]?>[]? records = null;
                double[] medians = await MediansAsync(
                    () => RateAsync(broker => FeedAsync(current, broker)),
                    () => RateAsync(broker => FeedAsync(released, broker)),
                    () => RateAsync(broker => OnThreadAsync(
                        () => BareProducer.Send(broker.Address, records!, KafkaRows, hasFence))));

                (double rate, double before, double bare) = (medians[0], medians[1], medians[2]);
                yield return new Figure($"{schemas}{(hasFence ? ", fenced" : "")}; peer: {Released}", rate, "rows/s")
                {
                    Peer = before,
                }.AtLeast(0.9 * before);
                yield return new Figure("the same; peer: a bare producer", rate, "rows/s") { Peer = bare };
                if (!hasFence)
                {
                    // Any option of that library selects its producer.
                    await using CaptureNode other = await CaptureNode.StartAsync(CurrentTool, pair.Source);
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

            yield return new Figure($"peak working set {schemas}; peer: {Released}", current.PeakMegabytes, "MB")
            {
                Peer = released.PeakMegabytes,
            }.AtMost(released.PeakMegabytes + 100);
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
