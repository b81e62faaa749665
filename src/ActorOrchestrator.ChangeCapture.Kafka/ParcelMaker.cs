using System.Runtime.InteropServices;
using System.Text;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Turns changes into Kafka's messages. For one thread at a time.</summary>
internal sealed class ParcelMaker(FeedSpec spec)
{
    /// <summary>The most that the lengths of a header's name and value need.</summary>
    private const int HeaderLengthBytes = 10;

    private readonly MessageWriter _messages = MessageWriter.For(spec);
    private readonly List<Message> _made = [];
    private (ImmutableArray<(string, string?)> Headers, int Bytes) _measured;

    public List<Parcel> ParcelsOf(ReadOnlySpan<Change> batch, DateTimeOffset now, ByteArena? values = null)
    {
        _messages.Arena = values;
        List<Parcel> parcels = new(batch.Length);
        foreach (Change change in batch)
        {
            int? hash = !change.Table.Partition.IsEmpty && _messages.PartitionOf(change) is { } part
                ? Murmur2.Of(BrokerKeys.AsConnectWrites(part))
                : null;
            foreach (ref Message message in MessagesOf(change, now))
            {
                parcels.Add(new Parcel(message, change, BytesOf(message.Headers))
                {
                    Hash = message.Key is null ? null : hash,
                });
            }
        }

        _made.Clear();
        return parcels;
    }

    /// <summary>Leaves only the columns of the key, if the file asks for that.</summary>
    public bool TryCut(Parcel parcel, DateTimeOffset now)
    {
        (Change change, ChangeTable old) = (parcel.Change, parcel.Change.Table);
        if (spec.Sink.Options["too-large"] is not "key-only" || parcel.IsCut || old.Key.IsEmpty
            || parcel.Message.IsTombstone)
        {
            return false;
        }

        // The last arena may belong to another batch.
        _messages.Arena = null;
        ChangeTable table = old.Only(old.Key);
        ChangeRow? Cut(ChangeRow? row) => row is null ? null : new([.. old.Key.Select(at => row.Cells[at])], table);
        ChangeDetail? detail = change.Detail is RowDetail row ? row with { Partner = Cut(row.Partner) } : change.Detail;
        Message cut = MessagesOf(
            change with { Table = table, Before = Cut(change.Before), After = Cut(change.After), Detail = detail },
            now)[0];
        cut = cut with { Headers = cut.Headers.Add(("too-large", "true")) };
        parcel.CutTo(cut, BytesOf(cut.Headers));
        return true;
    }

    private int BytesOf(ImmutableArray<(string Name, string? Value)> headers)
    {
        if (!headers.Equals(_measured.Headers))
        {
            _measured = (headers, headers.Sum(one => HeaderLengthBytes + Encoding.UTF8.GetByteCount(one.Name)
                + Encoding.UTF8.GetByteCount(one.Value ?? "")));
        }

        return _measured.Bytes;
    }

    /// <returns>Valid until the next call.</returns>
    private Span<Message> MessagesOf(Change change, DateTimeOffset now)
    {
        _made.Clear();
        _messages.AddMessages(change, now, _made);
        foreach (ref Message message in CollectionsMarshal.AsSpan(_made))
        {
            message = BrokerKeys.Normalize(message);
        }

        return CollectionsMarshal.AsSpan(_made);
    }
}
