using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: a feed sends a backlog once and in order, although its requests and transactions span batches.
/// Method: a real server, and a broker that is slower than it.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class KafkaBacklogTests(FeedServer fixture) : IClassFixture<FeedServer>
{
    private const int Rows = 60_000;

    [Theory]
    [InlineData("plain", "")]
    [InlineData("fenced", "transactional.id: f")]
    public async Task A_pause_repeats_nothing(string db, string options)
    {
        await using var broker = new TestBroker { Before = _ => AnswerAsync(null) };
        await using Rig rig = await StartAsync(broker, db, $"batch.num.messages: 600, {options}");

        foreach (int sent in (int[])[8_000, 30_000])
        {
            await rig.UntilAsync(_ => broker.With(state => state.Records.Count) > sent);
            await rig.PauseAsync();
            await rig.Feeds.ResumeAsync(Rig.Feed);
        }

        await AssertCompleteAsync(rig, broker);
    }

    [Fact]
    public async Task A_throttled_feed_says_so_and_stays_normal()
    {
        ConcurrentQueue<double> seconds = [];
        using var metrics = new MeterListener();
        metrics.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Name is "actororchestrator.feed.throttled")
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        metrics.SetMeasurementEventCallback<double>((_, value, _, _) => seconds.Enqueue(value));
        metrics.Start();
        await using var broker = new TestBroker { Throttle = (_, _) => TimeSpan.FromMilliseconds(100) };
        await using Rig rig = await StartAsync(broker, "throttled", "batch.num.messages: 2000");

        FeedView feed = await rig.UntilAsync(
            view => view.Notes.Any(note => note.StartsWith("AO-CAP-8218", StringComparison.Ordinal)));

        Assert.Equal(FeedState.Normal, feed.State);
        Assert.Contains(seconds, value => value is > 0 and <= 0.1);
        broker.Throttle = (_, _) => TimeSpan.Zero;
        await AssertCompleteAsync(rig, broker);
    }

    [Fact]
    public async Task The_batches_of_an_aborted_transaction_are_sent_again()
    {
        await using var broker = new TestBroker();
        int rejected = 0;
        broker.Before = _ => AnswerAsync(
            broker.With(state => state.Records.Count > 10_000 && state.Records[^1].OpenFor is not null)
            && ++rejected is 1
                ? ErrorCode.InvalidRecord
                : null);
        await using Rig rig = await StartAsync(broker, "aborted", "transactional.id: f");

        await AssertCompleteAsync(rig, broker);
        Assert.Contains(broker.With(state => state.Records.ToArray()), one => !one.IsCommitted);
    }

    private static async Task<ErrorCode?> AnswerAsync(ErrorCode? code)
    {
        await Task.Delay(30).ConfigureAwait(false);
        return code;
    }

    private static async Task AssertCompleteAsync(Rig rig, TestBroker broker)
    {
        static int IdOf(string? json) => JsonElement.Parse(json!).GetProperty("id").GetInt32();

        Assert.Equal(Rows, (await rig.UntilAsync(feed => feed.Changes >= Rows)).Changes);
        BrokerRecord[] records = broker.Records;
        Assert.Equal(Enumerable.Range(1, Rows), records.Select(one => IdOf(one.Key)).Order());
        Assert.Equal(records.Select(one => IdOf(one.Key)), records.Select(one => IdOf(one.Value)));
        Assert.All(records.GroupBy(one => one.Partition, one => IdOf(one.Key)), ids => Assert.Equal(ids.Order(), ids));
    }

    private async Task<Rig> StartAsync(TestBroker broker, string db, string options)
    {
        LocalServer server = fixture.Server;
        await server.ExecuteAsync($"CREATE DATABASE {db}; CREATE TABLE {db}.t (id INT PRIMARY KEY)");
        string start = await Rig.PositionAsync(server);
        await server.ExecuteAsync(string.Concat(Enumerable.Range(0, Rows / 6_000).Select(at =>
            $"INSERT {db}.t SELECT seq + {at * 6_000} FROM {db}.seq_1_to_6000;")));
        return await Rig.StartAsync(
            $"{Rig.Source(server)}tables: [{db}.t]\nformat: row\nsnapshot: none\nstart: '{start}'\n"
            + $"sink: {{ type: kafka, brokers: '{broker.Address}', {options} }}",
            capture => capture.AddKafka());
    }
}
