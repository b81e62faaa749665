using ActorOrchestrator.ChangeCapture.Kafka;
using ActorOrchestrator.Testing;
using Confluent.Kafka;
using static ActorOrchestrator.ChangeCapture.Tests.Sinks.KafkaRig;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: queued batches share requests, and that loses, repeats and reorders nothing. Method: batches are
/// queued while the broker holds the first request.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class KafkaWindowTests
{
    private const string Fence = "transactional.id: f";
    private const string Confluent = "dotnet.cancellation.delay.max.ms: 50";

    [Theory]
    [InlineData("")]
    [InlineData(Fence)]
    [InlineData(Confluent)]
    public async Task A_backlog_over_many_partitions_fills_its_requests(string options)
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => Enumerable.Range(0, 30).Select(at => state.Create($"f.shop.t{at}", 6)).ToArray());
        var sink = (KafkaSink)rig.Open(options, sessionSeconds: 100);
        Change[][] batches = [.. Enumerable.Range(0, 9_000).Select(id => Row(id, "a", $"t{id % 30}")).Chunk(90)];
        Func<Task> releaseAsync = await HoldAsync(rig, sink, batches);
        int requests = 0;
        rig.Broker.Before = async _ =>
        {
            Interlocked.Increment(ref requests);
            await Task.Delay(2).ConfigureAwait(false);
            return null;
        };

        await releaseAsync();
        await WriteAllAsync(sink, batches);

        Assert.Equal((9_000, 9_000), (rig.Story.Length, rig.Story.Distinct().Count()));
        Assert.InRange(requests, 180, 900);
    }

    [Theory]
    [InlineData("window-bytes: 100000", 100, 2)]
    [InlineData("batch.size: 20000", 1, 1)]
    public async Task The_window_takes_no_more_than_fits_or_could_enlarge_a_request(
        string options, int tables, int expected)
    {
        await using var rig = new KafkaRig();
        var sink = (KafkaSink)rig.Open(options, sessionSeconds: 100);
        Change[] Batch() => [.. Enumerable.Range(0, 100).Select(id => Row(id, new('x', 500), $"t{id % tables}"))];
        List<Change[]> batches = [Batch()];
        Func<Task> releaseAsync = await HoldAsync(rig, sink, batches[0]);

        // Only time can show that no more is wanted.
        while (batches.Count < 9 && sink.Room is var room
            && await Task.WhenAny(room, Task.Delay(batches.Count < expected ? 50_000 : 300)) == room)
        {
            batches.Add(Batch());
            sink.Enqueue(batches[^1]);
        }

        Assert.Equal(expected, batches.Count);
        await releaseAsync();
        await WriteAllAsync(sink, [.. batches]);
        await sink.Room;
    }

    [Theory]
    [InlineData("")]
    [InlineData(Fence)]
    public async Task A_rejected_message_fails_only_its_own_batch(string options)
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, options);
        rig.Broker.With(state => state.Topics["f.shop.t"].IsCompacted = true);
        Change[][] batches = [[Row(1, "a")], [Row(1, "b")], [Row(2, "c", hasKey: false)], [Row(1, "d")]];

        await (await HoldAsync(rig, sink, batches))();
        await WriteAllAsync(sink, batches[..2]);

        Assert.True((await RefusedAsync(sink, batches[2])).IsFinal);
        Assert.Equal(["1=a", "1=b"], rig.Story);
    }

    [Theory]
    [InlineData("")]
    [InlineData(Fence)]
    public async Task A_missing_topic_holds_back_only_its_batch_and_repeats_nothing(string options)
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => (state.Create("f.shop.t", partitions: 1), state.CreatesTopics = false));
        var sink = (KafkaSink)rig.Open($"topic.metadata.propagation.max.ms: 200, {options}", sessionSeconds: 100);
        Change[][] batches = [[Row(1, "a")], [Row(2, "b", "u")], [Row(1, "c")]];
        await (await HoldAsync(rig, sink, batches))();

        await WriteAsync(sink, batches[0]);
        Assert.Matches("f.shop.u does not exist", (await RefusedAsync(sink, batches[1])).Message);
        rig.Broker.With(state => state.Create("f.shop.u"));
        await RepeatAsync(sink, batches[1]);
        await WriteAsync(sink, batches[2]);

        Assert.Equal(["1=a", "1=c", "2=b"], rig.Story.Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("")]
    [InlineData(Fence)]
    public async Task A_truncate_neither_overtakes_a_row_nor_is_overtaken(string options)
    {
        await using var rig = new KafkaRig();
        var sink = (KafkaSink)rig.Open(options, "truncate: true", sessionSeconds: 100);
        Change truncate = Row(2, "c", "u") with { Kind = ChangeKind.Truncate, After = null };
        Change[][] batches = [[Row(1, "a"), Row(1, "b"), Row(1, "c")], [truncate], [Row(1, "d", "v")]];

        await (await HoldAsync(rig, sink, batches))();
        await WriteAllAsync(sink, batches);

        Assert.Equal("tttuv", string.Concat(rig.Broker.Records.Select(one => one.Topic[^1])));
    }

    [Fact]
    public async Task Only_a_batch_of_which_nothing_has_left_can_be_withdrawn()
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, "");
        Change[][] batches = [[Row(1, "a"), Row(1, "b")], [Row(1, "c")]];
        Func<Task> releaseAsync = await HoldAsync(rig, sink, batches);

        Assert.True(sink.TryWithdrawNewest());
        Assert.False(sink.TryWithdrawNewest());
        await releaseAsync();
        await WriteAsync(sink, batches[0]);
        await rig.CloseAsync(sink);

        Assert.Equal(["1=a", "1=b"], rig.Story);
    }

    [Fact]
    public async Task A_topic_is_created_before_a_queued_batch_uses_it()
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, "create-topics: { partitions: 3 }, allow.auto.create.topics: true");
        Change[][] batches = [[Row(1, "a")], [Row(2, "c", "u")]];

        await (await HoldAsync(rig, sink, batches))();
        await WriteAllAsync(sink, batches);

        Assert.Equal(3, rig.Broker.With(state => state.Topics["f.shop.u"].Partitions));
    }

    [Theory]
    [InlineData("")]
    [InlineData(Confluent)]
    public async Task A_throttle_time_is_reported(string options)
    {
        await using var rig = new KafkaRig();
        rig.Broker.Throttle = (_, _) => TimeSpan.FromMilliseconds(50);
        KafkaSink sink = Open(rig, options);

        await RealTime.UntilAsync(
            async () =>
            {
                await WriteAsync(sink, Row(1, "a"));
                return !rig.Throttles.IsEmpty;
            },
            () => "No throttle time was reported.");

        Assert.All(rig.Throttles, time => Assert.InRange(time.TotalMilliseconds, 0, 50));
    }

    [Fact]
    public async Task A_failure_that_is_retried_at_once_and_the_client_are_logged()
    {
        await using var rig = new KafkaRig();
        KafkaSink sink = Open(rig, Confluent);
        int requests = 0;
        rig.Broker.Before = _ => Task.FromResult<ErrorCode?>(++requests is 2 ? ErrorCode.Unknown : null);

        await WriteAsync(sink, Row(1, "a"), Row(1, "b"));

        Assert.Collection(
            rig.Log,
            line => Assert.Contains("Confluent.Kafka", line, StringComparison.Ordinal),
            line => Assert.Contains("Unknown broker error", line, StringComparison.Ordinal));
    }

    private static KafkaSink Open(KafkaRig rig, string options)
    {
        rig.Broker.With(state => state.Create("f.shop.t", partitions: 1));
        return (KafkaSink)rig.Open(options, sessionSeconds: 100);
    }

    /// <summary>Queues the first batch, and the others once the broker holds a request.</summary>
    /// <returns>What releases that request.</returns>
    private static async Task<Func<Task>> HoldAsync(KafkaRig rig, KafkaSink sink, params Change[][] batches)
    {
        (Task held, Func<Task> releaseAsync) = rig.Broker.HoldNext();
        sink.Enqueue(batches[0]);
        await RealTime.Expect(held, "the first request");
        Array.ForEach(batches[1..], batch => sink.Enqueue(batch));
        return releaseAsync;
    }

    private static async Task WriteAllAsync(KafkaSink sink, Change[][] batches)
    {
        foreach (Change[] batch in batches)
        {
            await WriteAsync(sink, batch);
        }
    }
}
