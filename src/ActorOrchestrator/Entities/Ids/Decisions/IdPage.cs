using System.Buffers.Binary;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.Ids;

/// <summary>A command that was handled, and its result.</summary>
/// <param name="Tag">Lets an erasure find the replies of its entity.</param>
/// <param name="Reply">Null in a page if it has a key of its own.</param>
/// <param name="OutlastsReply">Whether the id is remembered for a day.</param>
internal readonly record struct HandledId(IdHash Hash, uint Tag, ByteString? Reply, bool OutlastsReply)
{
    /// <summary>Unknown for a stamp.</summary>
    public Fingerprint Fingerprint { get; init; }

    /// <summary>The last bits of the entity's hash, because the first ones choose the partition.</summary>
    public static uint TagOf(long entityHash) => unchecked((uint)entityHash);
}

/// <summary>The stored form of recent ids. Each has its hash, its tag, a byte that is 1 if it outlasts its reply, a
/// byte with the length of the reply, and the reply. Pure.</summary>
/// <remarks>An entry with the hash 0 has, in place of a reply, the fingerprints of the entries that follow it. Release
/// 0.6.0 takes it for an id that nobody uses, and so can read the page during an upgrade.</remarks>
internal static class IdPage
{
    /// <summary>Each commit rewrites the last page, so it is short.</summary>
    public const int FullBytes = 512;

    private const int MaxInlineReply = 250;
    private const byte LongReply = byte.MaxValue;
    private const int FlagAt = IdHash.Bytes + sizeof(uint);
    private const int LengthAt = FlagAt + 1;
    private const int HeaderBytes = LengthAt + 1;

    /// <summary>Whether a reply costs more than a key of its own.</summary>
    public static bool IsLong(ByteString? reply) => reply is null || reply.Length > MaxInlineReply;

    /// <summary>Searches the bytes without parsing them. False means that no id of the page has the tag.</summary>
    public static bool MayHave(ByteString page, uint tag)
    {
        Span<byte> stored = stackalloc byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(stored, tag);
        return page.Span.IndexOf(stored) >= 0;
    }

    public static ByteString WithoutRepliesOf(ByteString page, uint tag)
    {
        return Parse(page) is { } ids && ids.Exists(HasReply)
            ? Append(ByteString.Empty, ids.ConvertAll(Erased))
            : page;

        bool HasReply(HandledId id) => id.Tag == tag && id.Reply is not null;
        HandledId Erased(HandledId id) => HasReply(id) ? id with { Reply = StoredReply.Erased(id.Reply!) } : id;
    }

    public static ByteString Append(ByteString page, IReadOnlyList<HandledId> added)
    {
        HandledId[] ids = [.. added.Chunk(MaxInlineReply / Fingerprint.Bytes).SelectMany(WithFingerprints)];
        byte[] bytes = new byte[page.Length + ids.Sum(id => HeaderBytes + (IsLong(id.Reply) ? 0 : id.Reply!.Length))];
        page.Span.CopyTo(bytes);
        Span<byte> rest = bytes.AsSpan(page.Length);
        foreach ((IdHash hash, uint tag, ByteString? reply, bool outlastsReply) in ids)
        {
            ReadOnlySpan<byte> inline = IsLong(reply) ? [] : reply!.Span;
            hash.Write(rest);
            BinaryPrimitives.WriteUInt32BigEndian(rest[IdHash.Bytes..], tag);
            rest[FlagAt] = outlastsReply ? (byte)1 : (byte)0;
            rest[LengthAt] = IsLong(reply) ? LongReply : (byte)inline.Length;
            inline.CopyTo(rest[HeaderBytes..]);
            rest = rest[(HeaderBytes + inline.Length)..];
        }

        return UnsafeByteOperations.UnsafeWrap(bytes);
    }

    /// <returns>Null if it is damaged.</returns>
    public static List<HandledId>? Parse(ByteString page)
    {
        List<HandledId> ids = [];
        ReadOnlySpan<byte> fingerprints = [];
        ReadOnlyMemory<byte> rest = page.Memory;
        while (rest.Length >= HeaderBytes)
        {
            byte flag = rest.Span[FlagAt];
            bool isLong = rest.Span[LengthAt] == LongReply;
            int end = HeaderBytes + (isLong ? 0 : rest.Span[LengthAt]);
            if (flag > 1 || end > rest.Length)
            {
                return null;
            }

            ByteString? reply = isLong ? null : UnsafeByteOperations.UnsafeWrap(rest[HeaderBytes..end]);
            uint tag = BinaryPrimitives.ReadUInt32BigEndian(rest.Span[IdHash.Bytes..]);
            var id = new HandledId(IdHash.Read(rest.Span), tag, reply, OutlastsReply: flag == 1);
            if (id.Hash == default)
            {
                fingerprints = rest.Span[HeaderBytes..end];
            }
            else if (fingerprints.Length >= Fingerprint.Bytes)
            {
                ids.Add(id with { Fingerprint = Fingerprint.Read(fingerprints) });
                fingerprints = fingerprints[Fingerprint.Bytes..];
            }
            else
            {
                ids.Add(id);
            }

            rest = rest[end..];
        }

        return rest.IsEmpty ? ids : null;
    }

    private static HandledId[] WithFingerprints(HandledId[] ids)
    {
        if (!Array.Exists(ids, id => id.Fingerprint.IsKnown))
        {
            return ids;
        }

        byte[] fingerprints = new byte[ids.Length * Fingerprint.Bytes];
        for (int at = 0; at < ids.Length; at++)
        {
            ids[at].Fingerprint.Write(fingerprints.AsSpan(at * Fingerprint.Bytes));
        }

        ByteString stored = UnsafeByteOperations.UnsafeWrap(fingerprints);
        return [new HandledId(Hash: default, Tag: 0, stored, OutlastsReply: false), .. ids];
    }
}
