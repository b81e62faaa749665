using System.Buffers;
using System.Runtime.InteropServices;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Mvcc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>A <see cref="WatchResponse"/> with events. The pairs in it are encoded already: for each watch only what is
/// around them is written anew.</summary>
internal sealed class EventsReply : IEncodedMessage
{
    private const byte HeaderTag = 0x0A, WatchIdTag = 0x10, FragmentTag = 0x38, EventTag = 0x5A;
    private const byte TypeTag = 0x08, PairTag = 0x12, PairBeforeTag = 0x1A;
    private const int FlagSize = 2;

    private readonly byte[] _header;
    private readonly long _watchId;
    private readonly bool _withBefore;
    private readonly List<WatchEvent> _events;
    private readonly int _from;

    /// <param name="header">Encoded.</param>
    /// <param name="watcher">Whom it is for.</param>
    /// <param name="events">Must not change any more.</param>
    /// <param name="from">The first event that is told.</param>
    /// <param name="sizeMax">It stays below this size by leaving out what follows, but for the first event
    /// (H8).</param>
    public EventsReply(
        byte[] header, Watcher watcher, List<WatchEvent> events, int from = 0, int sizeMax = int.MaxValue)
    {
        (_header, _watchId, _withBefore, _events, _from) = (header, watcher.Id, watcher.WithBefore, events, from);
        Size = SizeOf(header.Length);
        if (_watchId != 0)
        {
            Size += 1 + CodedOutputStream.ComputeInt64Size(_watchId);
        }

        // etcd counts the flag also where it turns out to be the last part.
        int most = sizeMax - FlagSize;
        for (End = from; End < events.Count; End++)
        {
            int more = SizeOf(SizeInside(events[End]));
            if (End > from && more >= most - Size)
            {
                Size += FlagSize;
                return;
            }

            Size += more;
        }
    }

    /// <summary>The first event that is left out.</summary>
    public int End { get; }

    /// <inheritdoc/>
    public int Size { get; }

    /// <inheritdoc/>
    public void WriteTo(IBufferWriter<byte> output)
    {
        var writer = new WireWriter(output);
        Write(ref writer, HeaderTag, _header);
        writer.WriteNumber(WatchIdTag, _watchId);
        writer.WriteNumber(FragmentTag, End < _events.Count ? 1 : 0);
        foreach (ref readonly WatchEvent told in CollectionsMarshal.AsSpan(_events)[_from..End])
        {
            writer.WriteLength(EventTag, SizeInside(told));
            writer.WriteNumber(TypeTag, told.Change.IsTombstone ? (long)Event.Types.EventType.Delete : 0);
            Write(ref writer, PairTag, told.Change.Encoded.Span);
            if (_withBefore && told.Before is { } before)
            {
                Write(ref writer, PairBeforeTag, before.Encoded.Span);
            }
        }

        writer.Flush();
    }

    private static void Write(ref WireWriter writer, byte tag, ReadOnlySpan<byte> message)
    {
        writer.WriteLength(tag, message.Length);
        writer.Write(message);
    }

    private static int SizeOf(int length) => 1 + CodedOutputStream.ComputeLengthSize(length) + length;

    private int SizeInside(in WatchEvent told) => SizeOf(told.Change.Encoded.Length)
        + (told.Change.IsTombstone ? FlagSize : 0)
        + (_withBefore && told.Before is { } before ? SizeOf(before.Encoded.Length) : 0);
}
