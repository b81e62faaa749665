using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>What follows the two revisions in a snapshot's header. A member of 0.2.0 reads past it there, whereas it
/// would refuse a new section.</summary>
/// <param name="Timeline">Up to the snapshot's entry.</param>
/// <param name="Excluded">The members with a CORRUPT alarm of their own.</param>
internal sealed record HeaderTail(Timeline Timeline, ImmutableSortedSet<ulong> Excluded)
{
    /// <summary>Reads one; a snapshot of 0.2.0, or one that was restored, has no bytes for it.</summary>
    public static HeaderTail Read(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
        {
            return new(Timeline.Empty, []);
        }

        var input = new ByteReader(bytes);
        var timeline = new Timeline(Timeline.Read(ref input));
        ulong[] excluded = new ulong[input.Int32()];
        foreach (ref ulong member in excluded.AsSpan())
        {
            member = input.UInt64();
        }

        return new(timeline, [.. excluded]);
    }

    /// <summary>As it is stored.</summary>
    public byte[] ToBytes()
    {
        byte[] bytes = new byte[Timeline.SizeOf(Timeline.Spans) + sizeof(int) + (Excluded.Count * sizeof(ulong))];
        var output = new ByteWriter(bytes);
        Timeline.Write(Timeline.Spans, ref output);
        output.Int32(Excluded.Count);
        foreach (ulong member in Excluded)
        {
            output.UInt64(member);
        }

        return bytes;
    }
}
