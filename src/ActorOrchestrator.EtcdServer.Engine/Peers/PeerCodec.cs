using System.Buffers;
using System.Text;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Peers;

/// <summary>Frames as bytes: four for the length of the rest, one for the kind, then its fields. Pure.</summary>
/// <remarks><para>So that the next release can add to it, a frame of an unknown kind is skipped, and so are bytes
/// behind the known fields.</para></remarks>
internal static class PeerCodec
{
    /// <summary>Bytes of the length before each frame.</summary>
    public const int PrefixBytes = sizeof(int);

    private const int ConsensusBytes = 2 + (8 * sizeof(long)) + sizeof(int);
    private const int EntryBytes = (2 * sizeof(long)) + 1 + sizeof(int);

    // Their places go over the wire: add at the end only.
    private static readonly ImmutableArray<IMessage> Messages =
    [
        new LeaseKeepAliveRequest(), new LeaseKeepAliveResponse(),
        new LeaseTimeToLiveRequest(), new LeaseTimeToLiveResponse(),
        new MemberAddRequest(), new MemberAddResponse(), new MemberRemoveRequest(), new MemberRemoveResponse(),
        new MemberUpdateRequest(), new MemberUpdateResponse(), new MemberPromoteRequest(), new MemberPromoteResponse(),
    ];

    // 0 is the connection's own.
    private enum Kind : byte
    {
        Consensus = 1,
        Call = 2,
        Response = 3,
        Refusal = 4,
        NotLeader = 5,
        SnapshotPart = 6,
        SnapshotReceipt = 7,
        Removed = 8,
        Diverged = 9,
        Digest = 10,
    }

    /// <summary>About how many bytes a frame keeps in memory.</summary>
    public static int WeightOf(PeerFrame frame) => frame switch
    {
        PeerFrame.Consensus consensus => SizeOf(consensus.Message.Entries.Span),
        PeerFrame.SnapshotPart part => part.Bytes.Length,
        _ => ConsensusBytes,
    };

    /// <summary>Writes a frame with its length.</summary>
    public static void Write(PeerFrame frame, IBufferWriter<byte> output)
    {
        switch (frame)
        {
            case PeerFrame.Consensus consensus:
                Write(consensus, output);
                break;
            case PeerFrame.Call call:
                Write(output, Kind.Call, [call.Id, NumberOf(call.Request)], call.Request.ToByteArray());
                break;
            case PeerFrame.Answer { Response: { } response } answer:
                Write(output, Kind.Response, [answer.Id, NumberOf(response)], response.ToByteArray());
                break;
            case PeerFrame.Answer { Refusal: { } refusal } answer:
                Write(output, Kind.Refusal, [answer.Id, (long)refusal.Status], Encoding.UTF8.GetBytes(refusal.Text));
                break;
            case PeerFrame.Answer answer:
                Write(output, Kind.NotLeader, [answer.Id], []);
                break;
            case PeerFrame.SnapshotPart part:
                Write(output, Kind.SnapshotPart, [part.Transfer, part.Term, part.Offset], part.Bytes.Span);
                break;
            case PeerFrame.SnapshotReceipt receipt:
                Write(output, Kind.SnapshotReceipt, [receipt.Transfer, receipt.Offset, (long)receipt.State], []);
                break;
            case PeerFrame.Removed:
                Write(output, Kind.Removed, [], []);
                break;
            case PeerFrame.Diverged diverged:
                Write(output, Kind.Diverged, [diverged.HasMajority ? 1 : 0], []);
                break;
            case PeerFrame.Digest digest:
                Write(output, Kind.Digest, [digest.Index, digest.Value, digest.WantsAnswer ? 1 : 0], []);
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(frame), frame, "It has no encoding.");
        }
    }

    /// <summary>Reads a frame.</summary>
    /// <param name="bytes">Without the length. Not kept.</param>
    /// <returns>Null for one that this release does not know.</returns>
    /// <exception cref="InvalidDataException">It is cut off or damaged.</exception>
    public static PeerFrame? Read(ReadOnlySpan<byte> bytes)
    {
        try
        {
            var input = new ByteReader(bytes);
            return (Kind)input.Byte() switch
            {
                Kind.Consensus => ReadConsensus(ref input),
                Kind.Call => (input.Int64(), Parse(ref input)) is (var id, { } request)
                    ? new PeerFrame.Call(id, request)
                    : null,
                Kind.Response => (input.Int64(), Parse(ref input)) is (var id, { } response)
                    ? new PeerFrame.Answer(id, response, null)
                    : null,
                Kind.Refusal => new PeerFrame.Answer(input.Int64(), null, ReadRefusal(ref input)),
                Kind.NotLeader => new PeerFrame.Answer(input.Int64(), null, null),
                Kind.SnapshotPart => new PeerFrame.SnapshotPart(
                    input.Int64(), input.Int64(), input.Int64(), input.Bytes(input.Int32()).ToArray()),
                Kind.SnapshotReceipt =>
                    new PeerFrame.SnapshotReceipt(input.Int64(), input.Int64(), (TransferState)input.Int64()),
                Kind.Removed => new PeerFrame.Removed(),
                Kind.Diverged => new PeerFrame.Diverged(input.Int64() != 0),
                Kind.Digest => new PeerFrame.Digest(input.Int64(), (uint)input.Int64(), input.Int64() != 0),
                _ => null,
            };
        }
        catch (Exception wrong) when (wrong is ArgumentOutOfRangeException or InvalidProtocolBufferException)
        {
            throw new InvalidDataException("A frame is cut off or damaged.", wrong);
        }
    }

    private static int SizeOf(ReadOnlySpan<Entry> entries)
    {
        int size = ConsensusBytes;
        foreach (ref readonly Entry entry in entries)
        {
            size += EntryBytes + entry.Data.Length;
        }

        return size;
    }

    private static ByteWriter Begin(IBufferWriter<byte> output, Kind kind, int size)
    {
        var writer = new ByteWriter(output.GetSpan(PrefixBytes + 1 + size));
        writer.Int32(1 + size);
        writer.Byte((byte)kind);
        return writer;
    }

    private static void Write(
        IBufferWriter<byte> output, Kind kind, ReadOnlySpan<long> numbers, ReadOnlySpan<byte> bytes)
    {
        int size = (sizeof(long) * numbers.Length) + sizeof(int) + bytes.Length;
        ByteWriter writer = Begin(output, kind, size);
        foreach (long number in numbers)
        {
            writer.Int64(number);
        }

        writer.Int32(bytes.Length);
        writer.Bytes(bytes);
        output.Advance(PrefixBytes + 1 + size);
    }

    // What a snapshot stands for travels in its file, so no message here has it.
    private static void Write(PeerFrame.Consensus frame, IBufferWriter<byte> output)
    {
        Message message = frame.Message;
        int size = SizeOf(message.Entries.Span) + TermSpan.Bytes + Timeline.SizeOf(frame.Spans);
        ByteWriter writer = Begin(output, Kind.Consensus, size);
        writer.Byte((byte)message.Kind);
        writer.UInt64(message.From);
        writer.UInt64(message.To);
        writer.Int64(message.Term);
        writer.Int64(message.LogTerm);
        writer.Int64(message.Index);
        writer.Int64(message.Commit);
        writer.Byte(message.Reject ? (byte)1 : (byte)0);
        writer.Int64(message.RejectHint);
        writer.Int64(message.Context);
        writer.Int32(message.Entries.Length);
        foreach (ref readonly Entry entry in message.Entries.Span)
        {
            writer.Int64(entry.Term);
            writer.Int64(entry.Index);
            writer.Byte((byte)entry.Kind);
            writer.Int32(entry.Data.Length);
            writer.Bytes(entry.Data.Span);
        }

        frame.Latest.Write(ref writer);
        Timeline.Write(frame.Spans, ref writer);
        output.Advance(PrefixBytes + 1 + size);
    }

    private static PeerFrame.Consensus ReadConsensus(ref ByteReader input) =>
        new(ReadMessage(ref input)) { Latest = TermSpan.Read(ref input), Spans = Timeline.Read(ref input) };

    private static Message ReadMessage(ref ByteReader input) =>
        new((MessageKind)input.Byte(), input.UInt64(), input.UInt64(), input.Int64())
        {
            LogTerm = input.Int64(),
            Index = input.Int64(),
            Commit = input.Int64(),
            Reject = input.Byte() != 0,
            RejectHint = input.Int64(),
            Context = input.Int64(),
            Entries = ReadEntries(ref input),
        };

    // An array for each: one for all would be a large object, and live as long as its last entry.
    private static Entry[] ReadEntries(ref ByteReader input)
    {
        int count = input.Int32();
        if ((uint)count > input.Remaining / EntryBytes)
        {
            throw new InvalidDataException("A frame has fewer entries than it says.");
        }

        Entry[] entries = count == 0 ? [] : new Entry[count];
        foreach (ref Entry entry in entries.AsSpan())
        {
            entry = new Entry(
                input.Int64(), input.Int64(), (EntryKind)input.Byte(), input.Bytes(input.Int32()).ToArray());
        }

        return entries;
    }

    private static int NumberOf(IMessage message) =>
        Messages.Index().First(known => known.Item.Descriptor == message.Descriptor).Index;

    private static IMessage? Parse(ref ByteReader input) =>
        input.Int64() is >= 0 and var number && number < Messages.Length
            ? Messages[(int)number].Descriptor.Parser.ParseFrom(input.Bytes(input.Int32()))
            : null;

    private static EtcdError ReadRefusal(ref ByteReader input)
    {
        var status = (GrpcStatusCode)input.Int64();
        string text = Encoding.UTF8.GetString(input.Bytes(input.Int32()));
        return EtcdErrorTexts.Find(status, text) with { Status = status, Text = text };
    }
}
