using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Unicode;
using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Sources;

namespace ActorOrchestrator.ChangeCapture.Messages;

/// <summary>Makes the messages of a feed in its format. For one thread at a time.</summary>
/// <remarks>Its methods throw a final <see cref="FeedException"/>: AO-CAP-8205 or AO-CAP-8206.</remarks>
internal abstract class MessageWriter(FeedSpec spec)
{
    private readonly List<Message> _messages = [];

    // The beginning and the end of the last line, which the next one usually shares.
    private (string? Topic, byte[] Json) _lineStart = (null, []);
    private (ImmutableArray<(string, string?)> Headers, byte[] Json) _lineEnd = (default, []);

    /// <summary>Takes the values of the messages that are made from now on; null for an array each.</summary>
    public ByteArena? Arena
    {
        get => Buffer.Arena;
        set => Buffer.Arena = value;
    }

    protected FeedSpec Spec => spec;

    protected OutputBuffer Buffer { get; } = new();

    public static MessageWriter For(FeedSpec spec) => spec switch
    {
        { Debezium: { } debezium } => new ConnectWriter(spec, debezium),
        { Format: MessageFormat.CanalJson } => new CanalWriter(spec),
        _ => new PlainWriter(spec),
    };

    /// <summary>Adds none, one, or one and its tombstone.</summary>
    public void AddMessages(Change change, DateTimeOffset now, List<Message> messages)
    {
        try
        {
            Make(change, now, messages);
        }
        catch (Exception wrong) when (IsOfTheChange(wrong))
        {
            throw Unwritable(change, wrong);
        }
    }

    /// <summary>Lines of JSON, for a sink that has neither topics nor headers. Each ends with a line feed.</summary>
    public void WriteLines(Change change, DateTimeOffset now, OutputBuffer lines)
    {
        try
        {
            Write(change, now, lines);
        }
        catch (Exception wrong) when (IsOfTheChange(wrong))
        {
            throw Unwritable(change, wrong);
        }
    }

    /// <summary>The columns of the key that choose a partition or a connection, as plain JSON.</summary>
    /// <returns>Null without a key.</returns>
    public virtual byte[]? PartitionOf(Change change)
    {
        try
        {
            return change.Row is null || change.Table.Key.IsEmpty ? null : Buffer.ToArray(
                change.Row,
                static (json, row) => ValueJson.WriteColumns(
                    json, row, row.Table.Partition.IsEmpty ? row.Table.Key : row.Table.Partition));
        }
        catch (Exception wrong) when (IsOfTheChange(wrong))
        {
            throw Unwritable(change, wrong);
        }
    }

    protected abstract void Make(Change change, DateTimeOffset now, List<Message> messages);

    /// <summary>Each message with its topic, key and headers.</summary>
    protected virtual void Write(Change change, DateTimeOffset now, OutputBuffer lines)
    {
        _messages.Clear();
        Make(change, now, _messages);
        foreach (ref readonly Message message in CollectionsMarshal.AsSpan(_messages))
        {
            lines.Write(LineStart(message.Topic));
            WritePart(lines, message.Key, message.KeyIs, mayBeJson: false);
            lines.Write(",\"value\":"u8);
            lines.Write(message.ValueHead);
            WritePart(lines, Message.Join([], message.ValueTail), message.ValueIs, mayBeJson: true);
            lines.Write(LineEnd(message.Headers));
        }

        _messages.Clear();
    }

    /// <summary>What a line has before its key.</summary>
    protected byte[] LineStart(string topic)
    {
        if (!topic.Equals(_lineStart.Topic, StringComparison.Ordinal))
        {
            _lineStart = (topic, Buffer.ToArray(topic, WriteLineStart));
        }

        return _lineStart.Json;
    }

    /// <summary>What a line has after its value.</summary>
    protected byte[] LineEnd(ImmutableArray<(string, string?)> headers)
    {
        if (!headers.Equals(_lineEnd.Headers))
        {
            _lineEnd = (headers, Buffer.ToArray(headers, WriteLineEnd));
        }

        return _lineEnd.Json;
    }

    private static void WriteLineStart(OutputBuffer json, string topic)
    {
        json.Write("{\"topic\":"u8);
        json.WriteString(topic);
        json.Write(",\"key\":"u8);
    }

    private static void WriteLineEnd(OutputBuffer json, ImmutableArray<(string Name, string? Value)> headers)
    {
        json.Write(",\"headers\":{"u8);
        for (int at = 0; at < headers.Length; at++)
        {
            json.Write(at is 0 ? ""u8 : ","u8);
            json.WriteString(headers[at].Name);
            json.Write(':');
            json.WriteString(headers[at].Value);
        }

        json.Write("}}\n"u8);
    }

    /// <summary>The same change would fail in the same way at each try, so it is no failure of the sink. A message that
    /// would pass 2 GiB throws <see cref="OutOfMemoryException"/>.</summary>
    private static bool IsOfTheChange(Exception wrong) =>
        wrong is ArgumentException or InvalidOperationException or OutOfMemoryException or FormatException;

    /// <summary>JSON in a column is written again, on one line; other text becomes a string, and bytes base64.
    /// </summary>
    private static void WritePart(OutputBuffer json, byte[]? part, Encoded? encoded, bool mayBeJson)
    {
        if (part is null || encoded is null)
        {
            json.Write(part ?? "null"u8);
        }
        else if (!Utf8.IsValid(part))
        {
            json.WriteBase64(part);
        }
        else if (mayBeJson && OnOneLine(part) is { } line)
        {
            json.Write(line.WrittenSpan);
        }
        else
        {
            json.WriteString(part);
        }
    }

    private static ArrayBufferWriter<byte>? OnOneLine(byte[] payload)
    {
        try
        {
            using var document = JsonDocument.Parse(payload);
            var line = new ArrayBufferWriter<byte>();
            using var json = new Utf8JsonWriter(line, new() { Encoder = OutputBuffer.Encoder, SkipValidation = true });
            document.WriteTo(json);
            return line;
        }
        catch (Exception notJson) when (notJson is JsonException or InvalidOperationException or ArgumentException)
        {
            return null;
        }
    }

    private FeedException Unwritable(Change change, Exception wrong)
    {
        string row = change.Row is null ? "A statement" : $"The row {ValueJson.KeyText(change.Row, _ => true)}";
        return new FeedException(
            "AO-CAP-8206",
            $"{row} of {change.Table} cannot be written as a message: {wrong.Message} Drop the column in the file's "
            + $"column rules.{SourceAdvice.Skip(spec.Name, change.Origin)}",
            cause: wrong);
    }
}
