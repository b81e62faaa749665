using System.Globalization;
using System.Runtime.InteropServices;
using ActorOrchestrator.Raft;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>Reads what the entries of a log say.</summary>
internal static class EntryData
{
    /// <summary>Reads a request.</summary>
    /// <param name="entry">One with data that changes no members.</param>
    /// <exception cref="ServerException">It cannot be read.</exception>
    public static InternalRaftRequest ReadRequest(in Entry entry)
    {
        try
        {
            return InternalRaftRequest.Parser.ParseFrom(entry.Data.Span);
        }
        catch (InvalidProtocolBufferException)
        {
            // The parser for memory has a fixed limit of levels, which the entry of a deep request exceeds.
            return ReadDeepRequest(entry);
        }
    }

    /// <summary>Reads a change of members.</summary>
    /// <exception cref="ServerException">It cannot be read.</exception>
    public static (ConfChange Change, Member Member) ReadMemberChange(in Entry entry)
    {
        try
        {
            return ConfChange.TryDecode(entry.Data, out ConfChange? change)
                ? (change, Member.Parser.ParseFrom(change.Context.Span))
                : throw Unreadable(entry, "it is not a membership change.");
        }
        catch (InvalidProtocolBufferException wrong)
        {
            throw Unreadable(entry, wrong.Message, wrong);
        }
    }

    /// <summary>Reads an entry of any kind, to find out whether a member could.</summary>
    /// <exception cref="ServerException">It cannot be read.</exception>
    public static void Check(in Entry entry)
    {
        if (entry.Kind is EntryKind.ConfChange)
        {
            ReadMemberChange(entry);
        }
        else if (!entry.Data.IsEmpty)
        {
            ReadRequest(entry);
        }
    }

    private static InternalRaftRequest ReadDeepRequest(in Entry entry)
    {
        byte[] bytes = MemoryMarshal.TryGetArray(entry.Data, out ArraySegment<byte> part) ? part.Array! : [];
        using var stream = new MemoryStream(bytes, part.Offset, part.Count, writable: false);
        using var input = CodedInputStream.CreateWithLimits(stream, int.MaxValue, Limits.LevelsOfEntry);
        try
        {
            return InternalRaftRequest.Parser.ParseFrom(input);
        }
        catch (InvalidProtocolBufferException wrong)
        {
            throw Unreadable(entry, wrong.Message, wrong);
        }
    }

    private static ServerException Unreadable(in Entry entry, string why, Exception? cause = null) => new(
        "AO-SRV-7003",
        string.Create(CultureInfo.InvariantCulture, $"Entry {entry.Index} cannot be read: {why}"),
        cause);
}
