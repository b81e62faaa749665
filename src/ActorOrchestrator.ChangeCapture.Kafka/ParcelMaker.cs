using System.Buffers.Text;
using System.Text;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Turns changes into Kafka's messages. For one thread at a time.</summary>
internal sealed class ParcelMaker(FeedSpec spec) : IDisposable
{
    private const int EscapeBytes = 6;

    private readonly MessageWriter _messages = new(spec);

    /// <summary>A key as Kafka Connect's JsonConverter writes it: partitions and compaction go by its bytes. That
    /// escapes only control characters below U+0020, and surrogates.</summary>
    public static byte[] AsConnectWrites(byte[] json)
    {
        if (json.AsSpan().IndexOf("\\u"u8) < 0)
        {
            return json;
        }

        List<byte> key = new(json.Length);
        for (int at = 0, length; at < json.Length; at += length)
        {
            length = json[at] is not (byte)'\\' ? 1 : json[at + 1] is (byte)'u' ? EscapeBytes : 2;
            key.AddRange(
                length is EscapeBytes && Utf8Parser.TryParse(json.AsSpan(at + 2, 4), out int code, out _, 'X')
                && code >= 0x7F && !char.IsSurrogate((char)code)
                    ? Encoding.UTF8.GetBytes([(char)code])
                    : json.AsSpan(at, length));
        }

        return [.. key];
    }

    public List<Parcel> ParcelsOf(ReadOnlySpan<Change> batch, DateTimeOffset now)
    {
        List<Parcel> parcels = new(batch.Length);
        foreach (Change change in batch)
        {
            if (!_messages.Sends(change))
            {
                continue;
            }

            Message message = MessageOf(change, now);
            int? hash = _messages.PartitionOf(change) is { } part ? Murmur2.Of(AsConnectWrites(part)) : null;
            parcels.Add(new Parcel(message, change) { Hash = hash });
            if (change.Kind is ChangeKind.Delete && _messages.HasTombstones && message.Key is not null)
            {
                parcels.Add(new Parcel(message with { Value = null }, change) { Hash = hash });
            }
        }

        return parcels;
    }

    /// <summary>Leaves only the columns of the key, if the file asks for that.</summary>
    public bool TryCut(Parcel parcel, DateTimeOffset now)
    {
        (Change change, ChangeTable old) = (parcel.Change, parcel.Change.Table);
        if (spec.Sink.Options["too-large"] is not "key-only" || parcel.IsCut || old.Key.IsEmpty
            || parcel.Message.Value is null)
        {
            return false;
        }

        var table = new ChangeTable(
            old.Schema, old.Name, [.. old.Key.Select(at => old.Columns[at])], [.. Enumerable.Range(0, old.Key.Length)]);
        ChangeRow? Cut(ChangeRow? row) => row is null ? null : new ChangeRow(table, [.. old.Key.Select(at => row[at])]);
        Message cut =
            MessageOf(change with { Table = table, Before = Cut(change.Before), After = Cut(change.After) }, now);
        (parcel.Message, parcel.IsCut) = (cut with { Headers = cut.Headers.Add(("too-large", "true")) }, true);
        return true;
    }

    public void Dispose() => _messages.Dispose();

    private Message MessageOf(Change change, DateTimeOffset now)
    {
        Message message = _messages.MessageOf(change, now);
        bool isJson = spec.Format is not MessageFormat.Outbox || change.Row is null;
        return isJson && message.Key is { } key ? message with { Key = AsConnectWrites(key) } : message;
    }
}
