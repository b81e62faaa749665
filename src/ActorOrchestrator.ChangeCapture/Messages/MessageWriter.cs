using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Sources;

namespace ActorOrchestrator.ChangeCapture.Messages;

/// <summary>Makes the messages of a feed in its format. For one thread at a time.</summary>
internal sealed class MessageWriter : IDisposable
{
    private readonly FeedSpec _spec;
    private readonly Utf8JsonWriter _json = new(Stream.Null, ValueJson.Options);
    private readonly TableCache<ChangeTable, string> _topics;
    private readonly TableCache<ChangeTable, OutboxColumns> _outboxes = new(OutboxColumns.Of);
    private ArrayBufferWriter<byte> _buffer = new();

    public MessageWriter(FeedSpec spec)
    {
        _spec = spec;
        _topics = new(table => TopicName.Of(spec, table.Id));
    }

    /// <summary>Whether a delete is followed by a message without a value, which compaction needs.</summary>
    public bool HasTombstones => _spec.Format is MessageFormat.Debezium;

    /// <summary>An outbox is emptied by deletes, which are not events.</summary>
    public bool Sends(Change change) =>
        _spec.Format is not MessageFormat.Outbox || change.Kind is not (ChangeKind.Update or ChangeKind.Delete);

    /// <exception cref="FeedException">AO-CAP-8205: the table is not an outbox. AO-CAP-8206.</exception>
    public Message MessageOf(Change change, DateTimeOffset now) =>
        Guarded(change, now, static (writer, change, now) => writer.MakeMessage(change, now));

    /// <returns>Null for a table without a primary key.</returns>
    public byte[]? KeyOf(Change change) =>
        Guarded(change, default, static (writer, change, _) => writer.MakeKey(change));

    /// <summary>The part of the key that chooses the partition, written as a key is.</summary>
    /// <returns>Null if the whole key does.</returns>
    public byte[]? PartitionOf(Change change) => change.Table.Partition.IsEmpty ? null : Guarded(
        change, default, static (writer, change, _) =>
            writer.Bytes(change.Row!, static (json, row) => ValueJson.WriteColumns(json, row, row.Table.Partition)));

    /// <summary>One line of JSON, for a sink that has neither topics nor headers. Valid until the next call.</summary>
    public ReadOnlySpan<byte> EntryOf(Change change, DateTimeOffset now) =>
        Guarded(change, now, static (writer, change, now) => writer.MakeEntry(change, now));

    public void Dispose() => _json.Dispose();

    /// <summary>JSON is written again, on one line; other text becomes a string, and bytes base64.</summary>
    private static void WritePayload(Utf8JsonWriter json, byte[]? payload)
    {
        if (payload is null)
        {
            json.WriteNullValue();
        }
        else if (!System.Text.Unicode.Utf8.IsValid(payload))
        {
            ValueJson.WriteBase64(json, payload);
        }
        else if (OnOneLine(payload) is { } line)
        {
            json.WriteRawValue(line, skipInputValidation: true);
        }
        else
        {
            ValueJson.WriteText(json, Encoding.UTF8.GetString(payload));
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

    /// <summary>The same change would fail in the same way at each try, so it is no failure of the sink. A buffer that
    /// would pass 2 GiB throws <see cref="OutOfMemoryException"/>.</summary>
    private T Guarded<T>(Change change, DateTimeOffset now, Func<MessageWriter, Change, DateTimeOffset, T> make)
        where T : allows ref struct
    {
        try
        {
            return make(this, change, now);
        }
        catch (Exception wrong) when (wrong is ArgumentException or InvalidOperationException or OutOfMemoryException)
        {
            string row = change.Row is null ? "A statement" : $"The row {ValueJson.KeyText(change.Row, _ => true)}";
            throw new FeedException(
                "AO-CAP-8206",
                $"{row} of {change.Table} cannot be written as JSON: {wrong.Message} Drop the column in the file's "
                + $"column rules.{SourceAdvice.Skip(_spec.Name, change.Origin)}",
                cause: wrong);
        }
    }

    private Message MakeMessage(Change change, DateTimeOffset now)
    {
        if (change.Kind is ChangeKind.Truncate)
        {
            return new Message(_topics[change.Table], null, Envelope(change, now), []);
        }

        if (change.Row is not { } row)
        {
            return new Message(_spec.Name, MakeKey(change), Envelope(change, now), []);
        }

        if (_spec.Format is MessageFormat.Debezium)
        {
            return new Message(_topics[change.Table], MakeKey(change), Envelope(change, now), []);
        }

        (string, string) ts = ("ts", change.Ts.ToString(CultureInfo.InvariantCulture));
        if (_spec.Format is MessageFormat.Row)
        {
            byte[]? value = change.After is null ? null : Bytes(row, ValueJson.WriteRow);
            return new(_topics[change.Table], MakeKey(change), value, [("op", DebeziumJson.OpOf(change)), ts]);
        }

        OutboxColumns at = _outboxes[change.Table];
        return new Message(
            TopicName.Allowed($"outbox.event.{OutboxColumns.TextAt(row, at.AggregateType)}"),
            MakeKey(change),
            OutboxColumns.BytesAt(row, at.Payload),
            [("id", OutboxColumns.TextAt(row, at.Id)), ("type", OutboxColumns.TextAt(row, at.Type)), ts]);
    }

    private byte[]? MakeKey(Change change) => change.Row switch
    {
        null when change.Kind is ChangeKind.Truncate => null,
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

    private ReadOnlySpan<byte> MakeEntry(Change change, DateTimeOffset now)
    {
        if (_spec.Format is MessageFormat.Debezium)
        {
            DebeziumJson.Write(Begin(), change, _spec.Name, now);
            return End();
        }

        Message message = MakeMessage(change, now);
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
