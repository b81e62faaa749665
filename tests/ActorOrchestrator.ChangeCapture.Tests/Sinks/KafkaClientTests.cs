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
    public async Task Options_that_Confluent_Kafka_implements_are_left_to_it(string option)
    {
        await using var rig = new KafkaRig();
        ClientOptions options = OptionsOf(rig.Broker.Address, option);
        using var native = NativeClient.TryCreate(options, new(options), new(1, 1));

        await KafkaRig.RepeatAsync(rig.Open(option), KafkaRig.Row(1, "a"));

        Assert.Null(native);
        Assert.Equal(["1=a"], rig.Story);
    }

    private static byte[] BytesOf(string text) => Encoding.UTF8.GetBytes(text);

    private static string TextOf(byte[]? bytes) => bytes is null ? "NULL" : Encoding.UTF8.GetString(bytes);

    private static ClientOptions OptionsOf(string brokers, string options) => new(new SinkContext(
        WrittenLog.SpecOf("", $"{{ type: kafka, brokers: '{brokers}', {options} }}"), 1, () => true,
        TimeProvider.System, 2 * Patience));

    private static IProducerClient Open(bool isNative, string brokers, string more = "")
    {
        ClientOptions options = OptionsOf(brokers, more);
        var batches = new PartitionBatches(options.BatchBytes, options.BatchMessages);
        return isNative
            ? Assert.IsType<NativeClient>(NativeClient.TryCreate(options, new(options), batches))
            : new ConfluentClient(options, new(options), batches);
    }

    private static ErrorCode?[] Send(IProducerClient client, params Message[] messages)
    {
        Parcel[] parcels = [.. messages.Select(message => new Parcel(message, KafkaRig.Row(1, "")))];
        Array.ForEach(parcels, parcel => parcel.Failure = client.Queue(parcel));
        Assert.True(client.Flush(Patience));
        return [.. parcels.Select(parcel => parcel.Failure?.Code)];
    }
}
