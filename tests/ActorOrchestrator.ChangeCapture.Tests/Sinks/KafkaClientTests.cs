using System.Text;
using ActorOrchestrator.ChangeCapture.Kafka;
using ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;
using ActorOrchestrator.ChangeCapture.Tests.Sources;
using Confluent.Kafka;
using Message = ActorOrchestrator.ChangeCapture.Messages.Message;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>Goal: both ways to call librdkafka send the same records and report the same failures. Method: each one
/// against a broker, whose records an ordinary consumer reads.</summary>
public sealed class KafkaClientTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(50);

    private readonly List<Parcel> _reported = [];

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Every_part_of_a_record_arrives_and_empty_is_not_null(bool isNative)
    {
        using var broker = new MockBroker();
        broker.Create("t");
        using IProducerClient client = Open(isNative, broker.Address);
        byte[] head = BytesOf("head:");
        var time = DateTimeOffset.FromUnixTimeMilliseconds(1_700_000_000_123);
        string large = new('x', 70_000);
        Message[] messages =
        [
            new("t", null, default, []) { Time = time },
            new("t", [], BytesOf(""), [("empty", ""), ("null", null), ("ä", "😀")]),
            new("t", BytesOf("k"), new(BytesOf("-part-"), 1, 4), [("a", "1")]),
            new("t", null, BytesOf("long"), []) { ValueHead = head },
            new("t", null, BytesOf(large), []) { ValueHead = head },
            new("t", null, BytesOf("b"), []) { ValueHead = BytesOf("other:") },
            new("t", null, BytesOf("c"), []) { ValueHead = head },
        ];

        Assert.All(Send(client, [.. messages.Select(one => one with { Partition = 2 })]), one => Assert.Null(one));

        ConsumeResult<byte[]?, byte[]?>[] records = broker.ReadAll("t");
        Assert.Equal(
            [
                "2 NULL=NULL", "2 = empty: null:NULL ä:😀", "2 k=part a:1", "2 NULL=head:long", $"2 NULL=head:{large}",
                "2 NULL=other:b", "2 NULL=head:c",
            ],
            records.Select(one => $"{one.Partition.Value} {TextOf(one.Message.Key)}={TextOf(one.Message.Value)}"
                + string.Concat(one.Message.Headers.Select(it => $" {it.Key}:{TextOf(it.GetValueBytes())}"))));
        Assert.Equal(time.UtcDateTime, records[0].Message.Timestamp.UtcDateTime);
        Assert.True(records[1].Message.Timestamp.UtcDateTime > time.UtcDateTime);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_failure_is_reported_for_its_own_message(bool isNative)
    {
        await using var broker = new TestBroker();
        broker.With(state => (state.Create("t", partitions: 3), state.Create("compact").IsCompacted = true));
        using IProducerClient client = Open(isNative, broker.Address);
        var fine = new Message("t", null, BytesOf("v"), [("a", "1")]);

        ErrorCode?[] outcomes =
            Send(client, fine, fine with { ValueTail = new byte[1_100_000] }, fine with { Topic = "compact" }, fine);

        Assert.Equal([null, ErrorCode.MsgSizeTooLarge, ErrorCode.InvalidRecord, null], outcomes);
        Assert.Equal(new Dictionary<string, int> { ["t"] = 3, ["compact"] = 2 }, client.ReadPartitionCounts(Patience));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_committed_records_count_and_keys_keep_the_partitions_of_Java(bool isNative)
    {
        await using var broker = new TestBroker();
        broker.With(state => state.Create("t", partitions: 10));
        using IProducerClient client = Open(isNative, broker.Address, "transactional.id: f");

        client.InitTransactions(Patience);
        client.BeginTransaction();
        Send(client, new Message("t", BytesOf("aborted"), default, []));
        client.AbortTransaction(Patience);
        client.BeginTransaction();
        Send(client, new Message("t", BytesOf("foobar"), default, []));
        client.CommitTransaction(Patience);

        // Java's hash of this key is -790,332,482, or 1,357,151,166 without the sign bit.
        Assert.Equal(["6 foobar"], broker.Records.Select(one => $"{one.Partition} {one.Key}"));
        Assert.ThrowsAny<KafkaException>(() => client.CommitTransaction(Patience));
    }

    [Theory]
    [InlineData("sasl.oauthbearer.metadata.authentication.type: none")]
    [InlineData("dotnet.cancellation.delay.max.ms: 50")]
    [InlineData("partitioner: fnv1a")]
    public async Task Some_options_select_the_producer_of_Confluent_Kafka(string option)
    {
        await using var rig = new KafkaRig();
        ClientOptions options = OptionsOf(rig.Broker.Address, option);
        using var native = NativeClient.TryCreate(options, new(options), new(), _reported.Add);

        await KafkaRig.RepeatAsync(rig.Open(option), KafkaRig.Row(1, "a"));

        Assert.Null(native);
        Assert.Equal(["1=a"], rig.Story);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_paused_partition_sends_nothing_unless_it_is_released(bool isReleased)
    {
        await using var broker = new TestBroker();
        using (IProducerClient client = Open(isNative: true, broker.Address))
        {
            Send(client, To(0));
            Assert.True(client.TryHold([("t", 1)]));
            Assert.Null(client.Queue(new Parcel(To(1), KafkaRig.Row(1, ""))));
            Send(client, To(0));
            Send(client, To(0));
            if (isReleased)
            {
                client.Release();
                Send(client, To(1));
            }
        }

        Assert.Equal(isReleased ? [0, 0, 0, 1, 1] : [0, 0, 0], broker.Records.Select(one => one.Partition));
    }

    [Fact]
    public async Task An_unknown_topic_cannot_be_paused_and_leaves_no_other_paused()
    {
        await using var broker = new TestBroker();
        using IProducerClient client = Open(isNative: true, broker.Address);
        Send(client, To(0));

        Assert.False(client.TryHold([("t", 0), ("unknown", 0), ("t", 1)]));
        client.Release();

        Assert.Equal([null, null], Send(client, To(0), To(1)));
    }

    [Fact]
    public async Task A_wait_without_an_outcome_can_be_ended()
    {
        await using var broker = new TestBroker();
        using IProducerClient client = Open(isNative: true, broker.Address);
        Task wait = Blocking.RunAsync(() => client.Wait(2 * Patience));

        client.EndWait();

        Exception? timeout = await Record.ExceptionAsync(() => wait.WaitAsync(Patience));
        await wait;
        Assert.Null(timeout);
    }

    private static Message To(int partition) => new("t", null, default, []) { Partition = partition };

    private static byte[] BytesOf(string text) => Encoding.UTF8.GetBytes(text);

    private static string TextOf(byte[]? bytes) => bytes is null ? "NULL" : Encoding.UTF8.GetString(bytes);

    private static ClientOptions OptionsOf(string brokers, string options) => new(new SinkContext(
        WrittenLog.SpecOf("", $"{{ type: kafka, brokers: '{brokers}', {options} }}"), 1, () => true,
        TimeProvider.System, 2 * Patience));

    private IProducerClient Open(bool isNative, string brokers, string more = "")
    {
        ClientOptions options = OptionsOf(brokers, more);
        return isNative
            ? Assert.IsType<NativeClient>(NativeClient.TryCreate(options, new(options), new(), _reported.Add))
            : new ConfluentClient(options, new(options), new(), _reported.Add);
    }

    private ErrorCode?[] Send(IProducerClient client, params Message[] messages)
    {
        Parcel[] parcels = [.. messages.Select(message => new Parcel(message, KafkaRig.Row(1, "")))];
        Array.ForEach(parcels, parcel => parcel.Failure = client.Queue(parcel));
        while (parcels.Any(parcel => parcel.Failure is null && !_reported.Contains(parcel)))
        {
            client.Wait(Patience);
        }

        return [.. parcels.Select(parcel => parcel.Failure?.Code)];
    }
}
