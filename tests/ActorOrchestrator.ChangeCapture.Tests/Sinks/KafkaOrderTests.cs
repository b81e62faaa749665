using ActorOrchestrator.ChangeCapture.Kafka;
using ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;
using ActorOrchestrator.Testing;
using Confluent.Kafka;
using static ActorOrchestrator.ChangeCapture.Tests.Sinks.KafkaRig;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: the last record of a key is its last change, first arrivals are in order, and a batch gets through
/// whatever holds it up. Method: the sink and librdkafka against a broker that holds, refuses and limits requests.
/// </summary>
public sealed class KafkaOrderTests
{
    private const string Fence = "transactional.id: f";

    [Theory]
    [InlineData("", false)]
    [InlineData("", true)]
    [InlineData(Fence, false)]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A_request_that_was_given_up_does_not_land_behind_a_delete(string options, bool restarts)
    {
        await using var rig = new KafkaRig();
        IChangeSink sink = rig.Open(options);
        await RepeatAsync(sink, Row(1, "a"));
        (Task held, Func<Task> releaseAsync) = rig.Broker.HoldNext();
        Change[] batch = [Row(1, "b")];

        Task refused = RefusedAsync(sink, batch);
        await held;

        // A request can time out just before its message expires, and librdkafka then sends it once more.
        rig.Broker.Before = _ => Task.FromResult<ErrorCode?>(refused.IsCompleted ? null : ErrorCode.NotEnoughReplicas);
        await refused;
        if (restarts)
        {
            await rig.CloseAsync(sink);
            sink = rig.Open(options);
        }

        await RepeatAsync(sink, batch);
        await RepeatAsync(sink, Row(1, null));
        await releaseAsync();

        Assert.Equal(["1=a", "1=b", "1="], rig.Story);
        Assert.Null(rig.Broker.With(state => state.Records[^1].Value));
    }

    [Fact]
    public async Task The_fence_refuses_what_another_capture_has_sent_and_a_write_ends_with_its_commit()
    {
        await using var rig = new KafkaRig();
        (IChangeSink former, IChangeSink next) = (rig.Open($"{Fence}, message.timeout.ms: 50000"), rig.Open(Fence));
        await RepeatAsync(former, Row(1, "a"));
        Assert.Equal(["1=a"], rig.Story);
        (Task held, Func<Task> releaseAsync) = rig.Broker.HoldNext();
        Task<SinkException> late = RefusedAsync(former, Row(1, "b"));
        await held;

        await RepeatAsync(next, Row(1, "b"), Row(1, null));
        await releaseAsync();

        Assert.Contains("is using sink.transactional.id", (await late).Message, StringComparison.Ordinal);
        Assert.Equal(["1=a", "1=b", "1="], rig.Story);
        Assert.Equal(3, rig.Broker.With(state => state.Records.Count));
    }

    [Theory]
    [InlineData("batch.num.messages: 30", 1, 10)]
    [InlineData("batch.size: 4000, linger.ms: 0", 3, 100)]
    [InlineData("message.max.bytes: 9000, partitioner: fnv1a, queue.buffering.max.ms: 0", 3, 100)]
    [InlineData("batch.size: 4000, dotnet.cancellation.delay.max.ms: 50", 3, 100)]
    [InlineData("", 2, 20_000)]
    public async Task Nothing_overtakes_a_rejected_batch_in_its_partition(string options, int partitions, int bytes)
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => state.Create("f.shop.t", partitions));
        (int requests, int full) = (0, 0);
        rig.Broker.Before = size => Task.FromResult<ErrorCode?>(
            ++requests is 1 or 4 or 13 || (size > 900_000 && ++full is 1) ? ErrorCode.Unknown : null);
        Change[] batch =
            [.. Enumerable.Range(100, 400).Select(at => Row(at % 11, $"{at}{new string('x', at % 3 * bytes)}"))];

        await RepeatAsync(rig.Open(options), batch);

        Assert.Equal(batch.Length, rig.Story.Length);
        Assert.All(
            rig.Broker.Records.Zip(rig.Story).GroupBy(one => one.First.Partition, one => one.Second[^3..]),
            arrivals => Assert.Equal(arrivals.Order(StringComparer.Ordinal), arrivals));
    }

    [Theory]
    [InlineData("")]
    [InlineData(Fence)]
    [InlineData("dotnet.cancellation.delay.max.ms: 50")]
    public async Task Added_partitions_are_used_without_a_failure_or_a_duplicate(string options)
    {
        await using var rig = new KafkaRig();
        BrokerTopic topic = rig.Broker.With(state => state.Create("f.shop.t", partitions: 2));
        IChangeSink sink = rig.Open($"topic.metadata.refresh.interval.ms: 100, {options}", sessionSeconds: 100);
        int rows = 0;
        await WriteMoreAsync();

        rig.Broker.With(state => state.Topics["f.shop.t"] = topic with { Partitions = 5 });
        await RealTime.UntilAsync(WriteMoreAsync, () => "The last partition has no record.");

        // The new count can arrive when one old partition has its part of a batch, and the other has not. A key that
        // moves from the second to the first then follows later messages of other keys, once.
        Assert.Equal(rows, rig.Story.Length);
        Assert.All(
            rig.Broker.Records.Zip(rig.Story).GroupBy(one => one.First.Partition, one => one.Second),
            arrivals => Assert.InRange(StepsBack(arrivals), 0, arrivals.Key < topic.Partitions ? 1 : 0));

        static int StepsBack(IEnumerable<string> arrivals) =>
            arrivals.Zip(arrivals.Skip(1)).Count(pair => string.CompareOrdinal(pair.First, pair.Second) >= 0);

        async Task<bool> WriteMoreAsync()
        {
            await WriteAsync(sink, [.. Enumerable.Range(0, 50).Select(_ => Row(1_000_000 + rows++, "a"))]);
            return rig.Broker.Records.Any(one => one.Partition is 4);
        }
    }

    [Theory]
    [InlineData("message.max.bytes: 9000")]
    [InlineData("queue.buffering.max.kbytes: 9")]
    [InlineData($"message.max.bytes: 9000, {Fence}")]
    public async Task An_oversized_message_stops_the_batch_exactly_at_its_position(string options)
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => state.Create("f.shop.t", partitions: 5));
        Change[] batch = [.. Enumerable.Range(10, 80).Select(id => Row(id, new('x', id is 50 ? 10_000 : 1)))];

        Assert.True((await RefusedAsync(rig.Open(options, sessionSeconds: 100), batch)).IsTooLarge);

        Assert.Equal(Enumerable.Range(10, 40).Select(id => $"{id}=x"), rig.Story.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void What_follows_an_expired_message_of_its_key_is_sent_again_behind_it()
    {
        Parcel[] sent = [.. "aba"u8.ToArray().Select(key => new Parcel(new("t", [key], [], []), Row(key, "")))];
        var batch = new QueuedBatch(default);
        var window = new SendWindow(long.MaxValue / 2, () => { });
        window.Complete(batch, [.. sent]);
        sent[0].Failure = ErrorCode.Local_MsgTimedOut;

        NewRound().Ended([.. sent], bytes: 0, isConfirmed: false);

        Assert.Equal([sent[0], sent[2]], NewRound().Select(batch));

        Round NewRound() => new(window, new Allowance(TimeSpan.MaxValue), RoundPumpTests.OptionsOf(hasFence: false));
    }

    [Theory]
    [InlineData("", "rules: [{ table: shop.u, partition: [id] }]")]
    [InlineData("partitioner: murmur2_random", "")]
    [InlineData("topic.partitioner: consistent_random", "")]
    [InlineData($"partitioner: fnv1a_random, {Fence}", "")]
    public async Task Messages_without_a_key_share_one_partition(string options, string file)
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => state.Create("f.shop.t", partitions: 16));
        IChangeSink sink = rig.Open($"sticky.partitioning.linger.ms: 1, {options}", file);

        for (int id = 0; id < 30; id++)
        {
            await RepeatAsync(sink, Row(id, "a", hasKey: false));
        }

        Assert.Single(rig.Broker.Records.DistinctBy(one => one.Partition));
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData(Fence, 2)]
    public async Task A_missing_topic_is_named_repeats_no_other_and_heals(string options, int appended)
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => (state.Create("f.shop.t"), state.CreatesTopics = false));
        IChangeSink sink = rig.Open(options);
        Change[] batch = [Row(1, "a"), Row(2, "b", "u")];

        for (int attempt = 0; attempt < 3; attempt++)
        {
            Assert.Equal(
                "The message for f.shop.u with the key (id = 2) waits. The topic f.shop.u does not exist. Create "
                + "it, or set sink.create-topics.",
                (await RefusedAsync(sink, batch)).Message);
        }

        rig.Broker.With(state => state.Create("f.shop.u"));
        await RepeatAsync(sink, batch);

        Assert.Equal(["1=a", "2=b"], rig.Story.Order(StringComparer.Ordinal));
        Assert.InRange(rig.Broker.With(state => state.Records.Count(one => one.Topic is "f.shop.t")), 1, appended);
    }

    [Theory]
    [InlineData("")]
    [InlineData(Fence)]
    [InlineData("queue.buffering.max.messages: 10")]
    public async Task A_batch_is_made_to_fit_topic_and_queue_and_a_single_message_is_cut(string options)
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => state.Create("f.shop.t").MaxBytes = 20_000);
        Change[] batch = [.. Enumerable.Range(0, 300).Select(id => Row(id, new('x', id is 150 ? 30_000 : 500)))];

        await RepeatAsync(rig.Open($"too-large: key-only, {options}"), batch);

        Assert.Equal(
            Enumerable.Range(0, 300).Select(id => id is 150 ? "150=" : $"{id}=xxx").Order(StringComparer.Ordinal),
            rig.Story.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_small_limit_of_a_topic_applies_to_each_partition_separately()
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => state.Create("f.shop.t", partitions: 16).MaxBytes = 20_000);
        IChangeSink sink = rig.Open(sessionSeconds: 100, time: new HandClock());
        await WriteAsync(sink, [.. Enumerable.Range(0, 500).Select(_ => Row(1, new('x', 500)))]);
        int requests = 0;
        rig.Broker.Before = _ =>
        {
            requests++;
            return Task.FromResult<ErrorCode?>(null);
        };

        await WriteAsync(sink, [.. Enumerable.Range(0, 2_000).Select(id => Row(id, new('x', 500)))]);

        Assert.Equal(2_500, rig.Story.Length);
        Assert.InRange(requests, 50, 200);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A_link_that_needs_more_than_the_expiry_for_a_batch_carries_it()
    {
        await using var rig = new KafkaRig();
        rig.Broker.With(state => state.Create("f.shop.t", partitions: 1));
        rig.Broker.Before = async bytes =>
        {
            await Task.Delay(TimeSpan.FromSeconds(bytes / 200_000.0));
            return null;
        };

        await RepeatAsync(rig.Open(), [.. Enumerable.Range(0, 1_000).Select(id => Row(id, new('x', 1_000)))]);

        Assert.Equal(1_000, rig.Story.Distinct().Count());
        Assert.InRange(rig.Story.Length, 1_000, 1_500);
    }
}
