using System.Runtime.InteropServices;
using System.Text;
using ActorOrchestrator.ChangeCapture.Changes;
using Confluent.Kafka;
using static ActorOrchestrator.ChangeCapture.Kafka.Librdkafka;
using Message = ActorOrchestrator.ChangeCapture.Messages.Message;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Passes messages to librdkafka, which copies them before it returns. For one thread at a time.</summary>
internal sealed unsafe class NativeRecords
{
    private readonly Argument[] _arguments =
    [
        new() { Type = ArgumentType.Topic },
        new() { Type = ArgumentType.Partition },
        new() { Type = ArgumentType.Key },
        new() { Type = ArgumentType.Value },
        new() { Type = ArgumentType.Timestamp },
        new() { Type = ArgumentType.Opaque },
        new() { Type = ArgumentType.Headers },
        new() { Type = ArgumentType.Flags, Int32 = CopyFlag },
    ];

    private readonly TableCache<string, byte[]> _topics = new(topic => Encoding.UTF8.GetBytes(topic + '\0'));

    // A value with its schema. The next value usually has the same schema, which then stays in place.
    private readonly byte[] _joined = new byte[64 << 10];
    private byte[] _joinedHead = [];
    private ImmutableArray<(string Name, string? Value)> _headers;
    private (byte[] Name, byte[]? Value)[] _encodedHeaders = [];

    /// <returns>An <c>rd_kafka_error_t</c> for the caller to free, or 0.</returns>
    public nint Produce(nint client, in Message message, int opaque)
    {
        ReadOnlySpan<byte> valueBytes = ValueOf(message);
        fixed (Argument* arguments = _arguments)
        fixed (byte* topic = _topics[message.Topic], key = &StartOf(message.Key), value = &StartOf(valueBytes))
        {
            nint headers = HeadersOf(message.Headers);
            arguments[0].Pointer = topic;
            arguments[1].Int32 = message.Partition ?? Partition.Any.Value;
            arguments[2].Pointer = key;
            arguments[2].Bytes = message.Key?.Length ?? 0;
            arguments[3].Pointer = value;
            arguments[3].Bytes = valueBytes.Length;
            arguments[4].Int64 = message.Time?.ToUnixTimeMilliseconds() ?? 0;
            arguments[5].Pointer = (void*)opaque;
            arguments[6].Pointer = (void*)headers;
            nint error = Produceva(client, arguments, _arguments.Length);
            if (error is not 0 && headers is not 0)
            {
                // Only a queued message owns its headers.
                HeadersDestroy(headers);
            }

            return error;
        }
    }

    /// <summary>Null only for a null array. Pinning an empty span directly gives null too, which would turn an empty
    /// value into a tombstone.</summary>
    private static ref byte StartOf(ReadOnlySpan<byte> bytes) => ref MemoryMarshal.GetReference(bytes);

    private ReadOnlySpan<byte> ValueOf(in Message message)
    {
        if (message.ValueHead is [])
        {
            return message.ValueTail;
        }

        if (message.ValueLength > _joined.Length)
        {
            return message.Value;
        }

        if (message.ValueHead != _joinedHead)
        {
            _joinedHead = message.ValueHead;
            _joinedHead.CopyTo(_joined, 0);
        }

        message.ValueTail.AsSpan().CopyTo(_joined.AsSpan(_joinedHead.Length));
        return _joined.AsSpan(0, (int)message.ValueLength);
    }

    /// <returns>A new <c>rd_kafka_headers_t</c>, or 0 for none.</returns>
    private nint HeadersOf(ImmutableArray<(string Name, string? Value)> headers)
    {
        if (headers.IsEmpty)
        {
            return 0;
        }

        // This compares references: messages with constant headers share one array.
        if (!headers.Equals(_headers))
        {
            _encodedHeaders = [.. headers.Select(one =>
                (Encoding.UTF8.GetBytes(one.Name), one.Value is null ? null : Encoding.UTF8.GetBytes(one.Value)))];
            _headers = headers;
        }

        nint list = HeadersNew(headers.Length);
        foreach ((byte[] nameBytes, byte[]? valueBytes) in _encodedHeaders)
        {
            fixed (byte* name = &StartOf(nameBytes), value = &StartOf(valueBytes))
            {
                // Only a read-only list rejects a header.
                _ = HeaderAdd(list, name, nameBytes.Length, value, valueBytes?.Length ?? 0);
            }
        }

        return list;
    }
}
