using ActorOrchestrator.ChangeCapture.Kafka;
using ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;
using ActorOrchestrator.ChangeCapture.Tests.Sources;
using ActorOrchestrator.Testing;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: partitions advance independently, and each gets its messages once and in order. Method: a simulated
/// client, whose answers and faults the test chooses.</summary>
public sealed class RoundPumpTests
{
    private const int BatchBytes = 400;
    private const int BatchMessages = 4;

    private static readonly TimeSpan Expiry = TimeSpan.FromSeconds(5);
    private static readonly Change AnyChange = KafkaRig.Row(1, "");

    private readonly HandClock _time = new();
    private readonly SendWindow _window = new(long.MaxValue / 2, () => { });
    private readonly Allowance _allowance = new(Expiry);
    private ClientOptions _options = OptionsOf(hasFence: false);

    private TimeSpan Now => _time.GetElapsedTime(0);

    [Fact]
    public void A_slow_partition_does_not_keep_the_others_from_the_next_batch()
    {
        (RoundPump pump, SimulatedClient client) = Open();
        Run(pump, RoundOf([0]));
        Round round = RoundOf([0, 1, 1, 1, 1, 1]);
        client.OnWait = () =>
        {
            if (client.Appended.Count is 1)
            {
                round.Joining.Enqueue(round.Select(BatchOf([0, 1, 1, 1, 1])));
            }

            client.Answer(client.InFlight.MaxBy(batch => batch.Target.Partition)!);
        };

        Run(pump, round);

        Assert.Equal(
            [(0, 1), (1, 4), (1, 4), (1, 1), (0, 1), (0, 1)],
            client.Appended.Select(batch => (batch.Target.Partition, batch.Parcels.Count)));
    }

    [Fact]
    public void Few_requests_are_in_flight_and_the_partition_with_the_oldest_message_goes_first()
    {
        (RoundPump pump, SimulatedClient client) = Open();
        client.Partitions = 200;
        int most = 0;
        client.OnWait = () =>
        {
            most = Math.Max(most, client.InFlight.Count);
            _time.Advance(TimeSpan.FromSeconds(0.5));
            client.Answer(client.InFlight[0]);
        };

        Run(pump, RoundOf([.. new int[13], .. Enumerable.Range(1, 199)]));

        Assert.Equal(4, most);
        Assert.Equal(4, client.Appended.Take(12).Count(batch => batch.Target.Partition is 0));
    }

    [Fact]
    public void Nothing_leaves_during_a_throttle_time()
    {
        (RoundPump pump, SimulatedClient client) = Open();
        int idleWaits = 0;
        client.OnWait = () =>
        {
            if (client.InFlight is [var batch])
            {
                pump.Throttled(2 * Expiry);
                client.Answer(batch);
                return;
            }

            idleWaits++;
            _time.Advance(Expiry);
        };

        Run(pump, RoundOf([0, 0]));

        Assert.Equal((2, 2), (client.Appended.Count, idleWaits));
    }

    [Theory]
    [InlineData(1, 256 << 10)]
    [InlineData(6, 64 << 10)]
    [InlineData(120, 64 << 10)]
    [InlineData(120, 256 << 10)]
    [InlineData(600, 128 << 10)]
    [InlineData(3_000, 64 << 10)]
    public void Under_a_quota_no_request_expires_and_the_quota_is_used(int partitions, int bytesPerSecond)
    {
        (RoundPump pump, SimulatedClient client) = Open(batchBytes: 1_000_000, batchMessages: 10_000);
        client.Partitions = partitions;
        var quota = new BrokerQuota(bytesPerSecond, _time);
        Dictionary<SimulatedBatch, TimeSpan> sentAt = [];
        TimeSpan began = Now, mutedUntil = began;
        client.OnWait = () =>
        {
            client.InFlight.ForEach(batch => sentAt.TryAdd(batch, Now));
            _time.Advance(TimeSpan.FromMilliseconds(10));
            if (Now >= mutedUntil && client.InFlight is [var next, ..])
            {
                Assert.InRange(Now - sentAt[next], TimeSpan.Zero, Expiry);
                TimeSpan pause = quota.Record((int)next.Parcels.Sum(one => one.Size));
                mutedUntil = Now + pause;
                pump.Throttled(pause);
                client.Answer(next);
            }
        };
        byte[] value = new byte[960];
        IEnumerable<Parcel> parcels = Enumerable.Range(0, 60 * bytesPerSecond / 1_000)
            .Select(hash => new Parcel(new("t", [], value, []), AnyChange) { KeyHash = hash });

        Run(pump, RoundOf(BatchOf([.. parcels])));

        Assert.InRange((Now - began).TotalSeconds, 40, 60);
    }

    [Theory]
    [InlineData(40, 10, 40, 90)]
    [InlineData(1_000, 10, 400, 480)]
    [InlineData(2, 1, 100, 102)]
    public void A_transaction_lasts_for_a_pass_over_the_partitions_within_limits(
        int partitions, int requestMilliseconds, int least, int most)
    {
        _options = OptionsOf(hasFence: true);
        (RoundPump pump, SimulatedClient client) = Open();
        client.Partitions = partitions;
        client.OnWait = () =>
        {
            _time.Advance(TimeSpan.FromMilliseconds(requestMilliseconds));
            client.Answer(client.InFlight[0]);
        };
        QueuedBatch batch = BatchOf([.. Enumerable.Range(0, 8_000)]);

        Run(pump, RoundOf(batch));

        Assert.True(batch.IsDone);
        Assert.InRange(client.Commits[0], least, most);
    }

    [Fact]
    public void A_batch_is_paused_while_it_expires()
    {
        (RoundPump pump, SimulatedClient client) = Open();
        Run(pump, RoundOf([0]));
        List<bool> paused = [];
        client.OnWait = () =>
        {
            paused.Add(client.Held.Contains(("t", 1)));
            _time.Advance(Expiry * 0.3);
            if (paused.Count is 4)
            {
                client.Answer(client.InFlight[0], new Error(ErrorCode.Local_MsgTimedOut));
            }
        };

        Run(pump, RoundOf([1, 1]));

        Assert.Equal([false, false, false, true], paused);
        Assert.Empty(client.Held);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_message_that_is_never_reported_fails_the_round(bool canPause)
    {
        (RoundPump pump, SimulatedClient client) = Open(canPause);
        int waits = 0;
        client.OnWait = () =>
        {
            Assert.InRange(++waits, 1, 10);
            _time.Advance(Expiry);
        };

        SinkException failure = Assert.Throws<SinkException>(() => Run(pump, RoundOf([0])));

        Assert.False(failure.IsFinal);
        Assert.StartsWith("The messages for t were neither", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_stall_ends_the_record_batch()
    {
        (RoundPump pump, SimulatedClient client) = Open();
        QueuedBatch stalling = BatchOf(new int[5]);
        client.Refuse = parcel =>
        {
            _time.Advance(parcel == stalling.Parcels![2] ? Expiry * 0.3 : TimeSpan.Zero);
            return null;
        };

        Run(pump, RoundOf(stalling));

        Assert.Equal([1, 2, 2], client.Appended.Select(batch => batch.Parcels.Count));
    }

    [Fact]
    public void After_a_lost_session_the_held_messages_do_not_leave()
    {
        (RoundPump pump, SimulatedClient client) = Open();
        int checks = 0;

        Assert.Throws<SinkException>(() => pump.Run(
            RoundOf(new int[5]), () => _ = ++checks is 3 ? throw new SinkException("lost") : 0, default));

        Assert.False(Assert.Single(client.InFlight).HasLeft);
    }

    [Fact]
    public void More_topics_than_are_remembered_get_their_messages()
    {
        const int Topics = Limits.CachedTables + 10;
        (RoundPump pump, SimulatedClient client) = Open();
        IEnumerable<Parcel> parcels = Enumerable.Range(0, 3 * Topics)
            .Select(at => new Parcel(new($"t{at % Topics}", null, default, []), AnyChange));

        Run(pump, RoundOf(BatchOf([.. parcels])));

        Assert.Equal(3 * Topics, client.Appended.Sum(batch => batch.Parcels.Count));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Random_faults_lose_repeat_and_reorder_nothing(bool canPause) => Assert.All(
        Enumerable.Range(0, 200),
        seed =>
        {
            var random = new Random(seed);
            (RoundPump pump, SimulatedClient client) = Open(canPause);
            InjectFaults(client, random);
            List<Parcel> all = [.. Enumerable.Range(0, 300).Select(_ => RandomParcel(random))];

            SendAll(pump, client, all, random);

            Assert.Equal(
                Enumerable.Range(0, all.Count),
                client.Appended.SelectMany(batch => batch.Parcels).Select(one => all.IndexOf(one)).Order());
            Assert.All(client.Appended, batch =>
                Assert.True(batch.Parcels.Count <= BatchMessages && batch.Parcels.Sum(one => one.Size) <= BatchBytes));

            // Added partitions move keys, so only the order of each key holds then.
            Assert.All(
                from batch in client.Appended
                from one in batch.Parcels
                group all.IndexOf(one) by client.Partitions is 2
                    ? $"{batch.Target}"
                    : $"{one.Topic} {one.Message.Partition} {one.KeyHash}",
                arrivals => Assert.Equal(arrivals.Order(), arrivals));
        });

    internal static ClientOptions OptionsOf(bool hasFence) => new(new SinkContext(
        WrittenLog.SpecOf("", $"{{ type: kafka, brokers: k{(hasFence ? ", transactional.id: f" : "")} }}"), 1,
        () => true, TimeProvider.System, 2 * Expiry));

    private static Parcel RandomParcel(Random random)
    {
        int topic = random.Next(3);
        return new Parcel(
            new($"t{topic}", [(byte)random.Next(9)], new byte[random.Next(150)], [])
            {
                // Never, sometimes and always.
                Partition = random.Next(2) < topic ? random.Next(2) : null,
            },
            AnyChange);
    }

    private static void InjectFaults(SimulatedClient client, Random random)
    {
        client.FailsToPause = () => random.Next(30) is 0;
        client.Refuse = _ => random.Next(300) switch
        {
            < 3 => new Error(ErrorCode.Local_QueueFull),
            < 6 => new Error(ErrorCode.Local_UnknownTopic),
            _ => null,
        };
        client.OnWait = () =>
        {
            client.Partitions += random.Next(200) is 0 ? 1 : 0;
            Error? failure = random.Next(25) is 0 ? new Error(ErrorCode.Unknown) : null;
            client.Answer(client.InFlight[random.Next(client.InFlight.Count)], failure);
        };
    }

    private static void Run(RoundPump pump, Round round) => pump.Run(round, () => { }, default);

    /// <summary>Batches join while earlier ones are in flight, and each round begins with what is not done.</summary>
    private void SendAll(RoundPump pump, SimulatedClient client, List<Parcel> all, Random random)
    {
        List<QueuedBatch> batches = [.. all.Chunk(1 + random.Next(60)).Select(part => BatchOf([.. part]))];
        Action answer = client.OnWait!;
        while (batches is [var first, ..])
        {
            (Round round, int next) = (RoundOf(first), 1);
            client.OnWait = () =>
            {
                for (; next < batches.Count && random.Next(3) is 0; next++)
                {
                    round.Joining.Enqueue(round.Select(batches[next]));
                }

                answer();
            };

            Run(pump, round);
            Assert.Empty(client.InFlight);
            batches.RemoveAll(batch => batch.IsDone);
        }
    }

    private QueuedBatch BatchOf(ReadOnlySpan<int> keyHashes) => BatchOf(
        [.. keyHashes.ToArray().Select(hash => new Parcel(new("t", [], default, []), AnyChange) { KeyHash = hash })]);

    private QueuedBatch BatchOf(List<Parcel> parcels)
    {
        var batch = new QueuedBatch(default);
        _window.Complete(batch, parcels);
        return batch;
    }

    private Round RoundOf(ReadOnlySpan<int> keyHashes) => RoundOf(BatchOf(keyHashes));

    private Round RoundOf(QueuedBatch batch)
    {
        var round = new Round(_window, _allowance, _options);
        round.Joining.Enqueue(round.Select(batch));
        return round;
    }

    private (RoundPump Pump, SimulatedClient Client) Open(
        bool canPause = true, int batchBytes = BatchBytes, int batchMessages = BatchMessages)
    {
        var counts = new PartitionCounts();
        var batches = new PartitionBatches(batchBytes, batchMessages, counts);
        var client = new SimulatedClient(counts, batches.Reported) { CanPause = canPause };
        return (new RoundPump(client, batches, counts, _options, _time), client);
    }
}
