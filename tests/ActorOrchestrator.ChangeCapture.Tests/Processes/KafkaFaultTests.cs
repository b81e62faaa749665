using System.Globalization;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.Etcd.Protocol;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Tests.Processes;

/// <summary>Goal: with a fence, the last record of each key is its row; without one, the record with the highest
/// sequence is. In both cases, the first arrivals in a partition are in order. Method: writers on 21 keys, <c>ao</c>
/// that is killed while the broker holds a request of it, and three brokers with twelve partitions that hold,
/// refuse and throttle others by a seed.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class KafkaFaultTests(FeedServer fixture) : IClassFixture<FeedServer>
{
    private const int Rows = 21;
    private const int Kills = 2;
    private const int Partitions = 12;

    private static readonly string Ao = Path.Combine(AppContext.BaseDirectory, "ao");

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task Held_refused_and_late_requests_leave_the_table(bool hasFence) =>
        Seeds.ForEachAsync(1, seed => PlayAsync(new Random(seed), $"k{seed}{hasFence}".ToLowerInvariant(), hasFence));

    private static Func<int, Task<ErrorCode?>> Faults(Random random) => async bytes =>
    {
        int fate;
        lock (random)
        {
            fate = random.Next(120);
        }

        await Task.Delay(TimeSpan.FromSeconds((bytes / 2e6) + (fate is 0 ? 7 : 0))).ConfigureAwait(false);
        return fate switch { 1 => ErrorCode.Unknown, 2 or 3 => ErrorCode.NotEnoughReplicas, _ => null };
    };

    private static TimeSpan ThrottleTime(Random random)
    {
        lock (random)
        {
            return TimeSpan.FromMilliseconds(random.Next(15) is 0 ? random.Next(500) : 0);
        }
    }

    private static (long Ts, long Number) SequenceOf(JsonElement change) =>
        JsonSerializer.Deserialize<string[]>($"{change.GetProperty("source").GetProperty("sequence")}")
            is [var ts, var number]
            ? (long.Parse(ts, CultureInfo.InvariantCulture), long.Parse(number, CultureInfo.InvariantCulture))
            : throw new FormatException($"{change}");

    private static string[] Fold(IEnumerable<BrokerRecord> records, Func<IEnumerable<JsonElement>, JsonElement> pick) =>
    [
        .. records.Where(one => one.Value is not null).GroupBy(one => one.Key, one => JsonElement.Parse(one.Value!))
            .Select(key => pick(key).GetProperty("after")).Where(row => row.ValueKind is JsonValueKind.Object)
            .Select(row => string.Join(',', row.EnumerateObject().Select(one => one.Value)))
            .Order(StringComparer.Ordinal),
    ];

    private async Task PlayAsync(Random random, string schema, bool hasFence)
    {
        LocalServer server = fixture.Server;
        await Writers.FillAsync(server, schema, Rows);
        var throttles = new Random(random.Next());
        await using var broker = new TestBroker(brokers: 3) { Throttle = (_, _) => ThrottleTime(throttles) };
        broker.With(state => state.Create($"{Rig.Feed}.{schema}.t", Partitions));
        await using Rig rig = await Rig.StartAsync(
            $"{Rig.Source(server)}tables: [{schema}.t]\nsink: {{ type: kafka, brokers: '{broker.Address}'"
            + $"{(hasFence ? ", transactional.id: shop" : ", batch.num.messages: 40")} }}");
        string etcd = $"{rig.Services.GetService(typeof(EtcdAddress))}";
        ToolProcess Start(int number) =>
            ToolProcess.Start(Ao, ["node", "--with", "cdc", "--name", $"n{number}", "--endpoints", etcd]);

        List<Func<Task>> late = [];
        await using (new Writers(server, schema, Rows, pauseMilliseconds: 150))
        {
            for (int kill = 0; kill < Kills; kill++)
            {
                broker.Before = Faults(random);
                await using ToolProcess doomed = Start(kill);
                int enough = broker.Records.Length + 800;
                await rig.UntilAsync(_ => broker.Records.Length > enough);
                (Task held, Func<Task> releaseAsync) = broker.HoldNext();
                await held;
                await doomed.KillAsync();
                late.Add(releaseAsync);
            }
        }

        broker.Before = Faults(random);
        await server.ExecuteAsync($"UPDATE {schema}.t SET v = v + 1; DELETE FROM {schema}.t WHERE a = 0");
        await server.ExecuteAsync($"INSERT {schema}.t VALUES (-1, 0, 0)");
        await using ToolProcess last = Start(Kills);
        string[] table = await Writers.RowsAsync(server, schema);

        // The last row alone proves nothing: the request for another partition may still be held.
        await rig.UntilAsync(feed => feed is { State: FeedState.Normal, Delay.Ticks: 0 }
            && table.SequenceEqual(Fold(broker.Records, key => key.MaxBy(SequenceOf))));
        await Task.WhenAll(late.Select(releaseAsync => releaseAsync()));

        Assert.InRange(broker.Records.DistinctBy(one => one.Partition).Count(), Partitions / 2, Partitions);
        Assert.Equal(table, Fold(broker.Records, key => key.MaxBy(SequenceOf)));
        Assert.Equal(hasFence, table.SequenceEqual(Fold(broker.Records, key => key.Last())));
        Assert.All(
            broker.Records.Where(one => one.Value is not null)
                .Select(one => (one.Partition, Change: JsonElement.Parse(one.Value!)))
                .Where(one => one.Change.GetProperty("op").GetString() is not "r")
                .GroupBy(one => one.Partition, one => SequenceOf(one.Change)),
            arrivals => Assert.Equal(arrivals.Distinct().Order(), arrivals.Distinct()));
    }
}
