using System.Buffers;
using System.Text.Json.Serialization;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator.Reactors.Commands;

/// <summary>A write that a member asks the leader for, as it is stored.</summary>
/// <param name="Key">What is written.</param>
/// <param name="Value">The value; empty if the key is deleted.</param>
/// <param name="Template">The kind of the key, for metrics.</param>
internal sealed record KeyOrder(byte[] Key, byte[] Value, string Template)
{
    /// <summary>The lease of the session of whoever commits it.</summary>
    public const long SessionLease = -1;

    /// <summary>Whether the key is deleted. A null in the place of the value would be stored as an empty one.</summary>
    public bool IsDelete { get; init; }

    /// <summary>The revision that the key must have, 0 for absent; null for any.</summary>
    public long? Expected { get; init; }

    /// <summary>The lease that the key gets; null leaves it the one that it has.</summary>
    public long? Lease { get; init; }

    /// <summary>The name of the codec if the value is an input for the reactor; null for a write.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Input { get; init; }

    /// <summary>Its key is reserved, so an older leader, which takes it for a write, refuses it.</summary>
    public static KeyOrder OfInput(string name, byte[] value, KeyPrefix orders) =>
        new(orders.Key("input").Bytes.ToByteArray(), value, "(input)") { Input = name };
}

/// <summary>What has become of an order, in its place.</summary>
/// <param name="Code">Empty if it was carried out.</param>
/// <param name="Message">Why not.</param>
/// <param name="HasChanged">False if the key was so already.</param>
internal sealed record OrderAnswer(string Code, string Message, bool HasChanged)
{
    /// <summary>For a batch: one <see cref="OrderVerdict"/> for each of its orders. Null for a single order, and for a
    /// batch that is refused as a whole.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Verdicts { get; init; }
}

/// <summary>What the leader has done with one order of a batch. The values are stored.</summary>
internal enum OrderVerdict
{
    /// <summary>Written, or accepted as an input.</summary>
    Done = 'D',

    /// <summary>The key was so already.</summary>
    Unchanged = 'U',

    /// <summary>Not done: the key is another one than the order was computed from.</summary>
    Conflict = 'C',

    /// <summary>Not done: it would hold the others up or be refused. Sent alone, it waits or is told why.</summary>
    Alone = 'A',

    /// <summary>Not tried: the transaction was full, or an earlier order of its key was not done.</summary>
    Later = 'L',
}

/// <summary>The contracts of JSON of orders.</summary>
[JsonSerializable(typeof(KeyOrder))]
[JsonSerializable(typeof(OrderAnswer))]
internal sealed partial class OrderJson : JsonSerializerContext;

/// <summary>Orders and answers as bytes.</summary>
internal static class OrderCodec
{
    public static ICodec<KeyOrder> Orders { get; } = OwnJson.Of(OrderJson.Default.KeyOrder);

    public static ICodec<OrderAnswer> Answers { get; } = OwnJson.Of(OrderJson.Default.OrderAnswer);

    public static ByteString BytesOf<T>(ICodec<T> codec, T value)
    {
        var buffer = new ArrayBufferWriter<byte>();
        codec.Write(value, buffer);
        return ByteString.CopyFrom(buffer.WrittenSpan);
    }
}
