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
    private static readonly ClientOptions Options = new(new SinkContext(
        WrittenLog.SpecOf("", "{ type: kafka, brokers: k }"), 1, () => true, TimeProvider.System, 2 * Expiry));

    private static readonly Change AnyChange = KafkaRig.Row(1, "");

    private readonly HandClock _time = new();

    [Fact]
    public void A_slow_partition_does_not_keep_the_others_from_the_next_round()
    {
        (RoundPump pump, SimulatedClient client) = Open();
        Run(pump, Add(pump, [0]));
        Round first = Add(pump, [0, 1, 1, 1, 1, 1]);
        Round second = Add(pump, [0, 1, 1, 1, 1], overlaps: true);
        client.OnWait = () => client.Answer(client.InFlight.MaxBy(batch => batch.Target.Partition)!);

        Run(pump, first);

        Assert.True(second.IsConfirmed);
        Assert.Equal(
            [(0, 1), (1, 4), (1, 4), (1, 1), (0, 2)],
            client.Appended.Select(batch => (batch.Target.Partition, batch.Parcels.Count)));
    }

    [Fact]
    public void A_round_ends_early_when_the_link_has_become_slow()
    {
        (RoundPump pump, SimulatedClient client) = Open();
        Round round = Add(pump, new int[20]);
        client.OnWait = () =>
        {
            _time.Advance(Expiry * 0.3);
            client.Answer(client.InFlight[0]);
        };

        Run(pump, round);

        Assert.Equal(round.Parcels[..(1 + BatchMessages)], round.Sent);
    }

    [Fact]
    public void A_batch_is_paused_while_it_expires()
    {
        (RoundPump pump, SimulatedClient client) = Open();
        Run(pump, Add(pump, [0]));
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

        Run(pump, Add(pump, [1, 1]));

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

        SinkException failure = Assert.Throws<SinkException>(() => Run(pump, Add(pump, [0])));

        Assert.False(failure.IsFinal);
        Assert.StartsWith("The messages for t were neither", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_stall_ends_the_record_batch()
    {
        (RoundPump pump, SimulatedClient client) = Open();
        Round round = Add(pump, new int[5]);
        client.Refuse = parcel =>
        {
            _time.Advance(parcel == round.Parcels[2] ? Expiry * 0.3 : TimeSpan.Zero);
            return null;
        };

        Run(pump, round);

        Assert.Equal([1, 2, 2], client.Appended.Select(batch => batch.Parcels.Count));
    }

    [Fact]
    public void After_a_lost_session_neither_the_held_messages_nor_the_next_round_leave()
    {
        (RoundPump pump, SimulatedClient client) = Open();
        (Round first, Round second) = (Add(pump, new int[5]), Add(pump, [1], overlaps: true));
        int checks = 0;

        Assert.Throws<SinkException>(
            () => pump.Run(first, false, () => _ = ++checks is 3 ? throw new SinkException("lost") : 0, default));
        Assert.Throws<ObjectDisposedException>(() => Run(pump, second));

        Assert.False(Assert.Single(client.InFlight).HasLeft);
    }

    [Fact]
    public void More_topics_than_are_remembered_get_their_messages()
    {
        const int Topics = Limits.CachedTables + 10;
        (RoundPump pump, SimulatedClient client) = Open();
        var round = new Round();
        for (int at = 0; at < 3 * Topics; at++)
        {
            round.Add(new Parcel(new($"t{at % Topics}", null, default, []), AnyChange));
        }

        pump.Add(round);
        Run(pump, round);

        // Each message finds its topic forgotten, and is sent alone.
        Assert.Equal(3 * Topics, client.Appended.Count);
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

    private static void SendAll(RoundPump pump, SimulatedClient client, List<Parcel> all, Random random)
    {
        var queue = new SendQueue(areRoundsAtomic: false, long.MaxValue);
        queue.Begin([.. all]);
        for (Round? round = null; !queue.IsEmpty;)
        {
            if (round is null)
            {
                pump.Add(round = queue.NextRound(random.Next(6_000)));
            }

            Round? next = random.Next(4) is 0 ? null : queue.RoundAfter(round, [], random.Next(6_000));
            if (next is not null)
            {
                pump.Add(next);
            }

            Run(pump, round);
            Assert.True(round.IsConfirmed || client.InFlight is []);
            List<Parcel> sent = round.IsConfirmed ? round.Sent : [.. round.Sent, .. next?.Sent ?? []];
            queue.Settle(sent, Refusals.Blame(sent, DateTimeOffset.UnixEpoch));
            round = round.IsConfirmed ? next : null;
        }
    }

    private static Round Add(RoundPump pump, int[] keyHashes, bool overlaps = false)
    {
        var round = new Round { Overlaps = overlaps };
        Array.ForEach(keyHashes, hash => round.Add(new(new("t", [], default, []), AnyChange) { KeyHash = hash }));
        pump.Add(round);
        return round;
    }

    private static void Run(RoundPump pump, Round round) => pump.Run(round, false, () => { }, default);

    private (RoundPump Pump, SimulatedClient Client) Open(bool canPause = true)
    {
        var counts = new PartitionCounts();
        var batches = new PartitionBatches(BatchBytes, BatchMessages, counts);
        var client = new SimulatedClient(counts, batches.Reported) { CanPause = canPause };
        return (new RoundPump(client, batches, counts, Options, _time), client);
    }
}
