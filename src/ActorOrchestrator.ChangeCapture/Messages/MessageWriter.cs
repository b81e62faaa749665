using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;

namespace ActorOrchestrator.ChangeCapture.Messages;

/// <summary>Makes the messages of a feed in its format. For one thread at a time.</summary>
internal sealed class MessageWriter : IDisposable
{
    private const int TopicChars = 249;

    private readonly FeedSpec _spec;
    private readonly Utf8JsonWriter _json = new(Stream.Null, ValueJson.Options);
    private readonly TableCache<ChangeTable, string> _topics;
    private readonly TableCache<ChangeTable, OutboxColumns> _outboxes = new(OutboxColumns.Of);
    private ArrayBufferWriter<byte> _buffer = new();

    public MessageWriter(FeedSpec spec)
    {
        _spec = spec;
        _topics = new(table => Topic($"{spec.Name}.{table}"));
    }

    /// <summary>Whether a delete is followed by a message without a value, which compaction needs.</summary>
    public bool HasTombstones => _spec.Format is MessageFormat.Debezium;

    /// <summary>An outbox is emptied by deletes, which are not events.</summary>
    public bool Sends(Change change) =>
        _spec.Format is not MessageFormat.Outbox || change.Kind is not (ChangeKind.Update or ChangeKind.Delete);

    /// <exception cref="FeedException">AO-CAP-8205: the table is not an outbox.</exception>
    public Message MessageOf(Change change, DateTimeOffset now)
    {
        if (change.Row is not { } row)
        {
            return new Message(_spec.Name, KeyOf(change), Envelope(change, now), []);
        }

        if (_spec.Format is MessageFormat.Debezium)
        {
            return new Message(_topics[change.Table], KeyOf(change), Envelope(change, now), []);
        }

        (string, string) ts = ("ts", change.Ts.ToString(CultureInfo.InvariantCulture));
        if (_spec.Format is MessageFormat.Row)
        {
            byte[]? value = change.After is null ? null : Bytes(row, ValueJson.WriteRow);
            return new Message(_topics[change.Table], KeyOf(change), value, [("op", DebeziumJson.OpOf(change)), ts]);
        }

        OutboxColumns at = _outboxes[change.Table];
        return new Message(
            Topic($"outbox.event.{OutboxColumns.TextAt(row, at.AggregateType)}"),
            KeyOf(change),
            OutboxColumns.BytesAt(row, at.Payload),
            [("id", OutboxColumns.TextAt(row, at.Id)), ("type", OutboxColumns.TextAt(row, at.Type)), ts]);
    }

    /// <returns>Null for a table without a primary key.</returns>
    public byte[]? KeyOf(Change change) => change.Row switch
    {
        null => Bytes(change.Table.Schema, static (json, schema) =>
        {
            json.WriteStartObject();
            json.WriteString("databaseName"u8, schema);
            json.WriteEndObject();
        }),
        var row when _spec.Format is MessageFormat.Outbox =>
            Encoding.UTF8.GetBytes(OutboxColumns.TextAt(row, _outboxes[change.Table].AggregateId)),
        var row => change.Table.Key.IsEmpty ? null : Bytes(row, ValueJson.WriteKey),
    };

    /// <summary>One line of JSON, for a sink that has neither topics nor headers. Valid until the next call.</summary>
    public ReadOnlySpan<byte> EntryOf(Change change, DateTimeOffset now)
    {
        if (_spec.Format is MessageFormat.Debezium)
        {
            DebeziumJson.Write(Begin(), change, _spec.Name, now);
            return End();
        }

        Message message = MessageOf(change, now);
        bool isEvent = _spec.Format is MessageFormat.Outbox && change.Row is not null;
        Utf8JsonWriter json = Begin();
        json.WriteStartObject();
        json.WriteString("topic"u8, message.Topic);
        if (isEvent)
        {
            json.WriteString("key"u8, message.Key);
            json.WritePropertyName("value"u8);
            WritePayload(json, message.Value);
        }
        else
        {
            json.WritePropertyName("key"u8);
            json.WriteRawValue(message.Key ?? "null"u8, skipInputValidation: true);
            json.WritePropertyName("value"u8);
            json.WriteRawValue(message.Value ?? "null"u8, skipInputValidation: true);
        }

        json.WriteStartObject("headers"u8);
        foreach ((string name, string value) in message.Headers)
        {
            json.WriteString(name, value);
        }

        json.WriteEndObject();
        json.WriteEndObject();
        return End();
    }

    public void Dispose() => _json.Dispose();

    /// <summary>Only what Kafka allows in a name.</summary>
    private static string Topic(string name) => string.Concat(
        name.Take(TopicChars).Select(one => char.IsAsciiLetterOrDigit(one) || one is '.' or '-' ? one : '_'));

    /// <summary>JSON is written again, on one line; other text becomes a string, and bytes base64.</summary>
    private static void WritePayload(Utf8JsonWriter json, byte[]? payload)
    {
        if (payload is null)
        {
            json.WriteNullValue();
        }
        else if (!System.Text.Unicode.Utf8.IsValid(payload))
        {
            json.WriteBase64StringValue(payload);
        }
        else if (OnOneLine(payload) is { } line)
        {
            json.WriteRawValue(line, skipInputValidation: true);
        }
        else
        {
            json.WriteStringValue(payload);
        }
    }

    private static byte[]? OnOneLine(byte[] payload)
    {
        try
        {
            using var document = JsonDocument.Parse(payload);
            return ValueJson.Bytes(document.WriteTo);
        }
        catch (Exception notJson) when (notJson is JsonException or InvalidOperationException or ArgumentException)
        {
            return null;
        }
    }

    private byte[] Envelope(Change change, DateTimeOffset now)
    {
        DebeziumJson.Write(Begin(), change, _spec.Name, now);
        return End().ToArray();
    }

    private byte[] Bytes<T>(T subject, Action<Utf8JsonWriter, T> write)
    {
        write(Begin(), subject);
        return End().ToArray();
    }

    private Utf8JsonWriter Begin()
    {
        // One huge row must not keep its memory for good.
        _buffer = _buffer.Capacity > Limits.BatchBytes ? new() : _buffer;
        _buffer.ResetWrittenCount();
        _json.Reset(_buffer);
        return _json;
    }

    private ReadOnlySpan<byte> End()
    {
        _json.Flush();
        return _buffer.WrittenSpan;
    }
}

/// <summary>A change as a broker takes it.</summary>
internal readonly record struct Message(
    string Topic, byte[]? Key, byte[]? Value, ImmutableArray<(string Name, string Value)> Headers);
