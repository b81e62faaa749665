using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Wal;

/// <summary>A record of the log: the state of Raft, and entries. A power cut leaves both, or neither.</summary>
internal static class WalBatch
{
    private const int FixedBytes = 36;
    private const int EntryBytes = 13;

    /// <summary>How many entries go into one record.</summary>
    /// <param name="entries">All.</param>
    /// <param name="bytesMax">Where to stop, unless the first alone is larger.</param>
    /// <param name="size">How many bytes <see cref="Write"/> writes for them.</param>
    public static int Fitting(ReadOnlySpan<Entry> entries, int bytesMax, out int size)
    {
        size = FixedBytes;
        int count = 0;
        while (count < entries.Length
            && (count == 0 || size + EntryBytes + entries[count].Data.Length <= bytesMax))
        {
            size = checked(size + EntryBytes + entries[count++].Data.Length);
        }

        return count;
    }

    /// <summary>Writes them.</summary>
    public static void Write(Span<byte> payload, HardState state, ReadOnlySpan<Entry> entries)
    {
        var writer = new ByteWriter(payload);
        writer.Int64(state.Term);
        writer.UInt64(state.Vote);
        writer.Int64(state.Commit);
        writer.Int64(entries.IsEmpty ? 0 : entries[0].Index);
        writer.Int32(entries.Length);
        foreach (ref readonly Entry entry in entries)
        {
            writer.Int64(entry.Term);
            writer.Byte((byte)entry.Kind);
            writer.Int32(entry.Data.Length);
            writer.Bytes(entry.Data.Span);
        }
    }

    /// <summary>Reads them.</summary>
    /// <param name="payload">Copied, once for all its entries.</param>
    /// <param name="entries">What was written.</param>
    public static HardState Read(ReadOnlySpan<byte> payload, out Entry[] entries)
    {
        var reader = new ByteReader(payload);
        var state = new HardState(reader.Int64(), reader.UInt64(), reader.Int64());
        long index = reader.Int64();
        entries = new Entry[reader.Int32()];
        ReadOnlyMemory<byte> copy = entries.Length == 0 ? default : payload.ToArray();
        foreach (ref Entry entry in entries.AsSpan())
        {
            long term = reader.Int64();
            var kind = (EntryKind)reader.Byte();
            int length = reader.Int32();
            entry = new Entry(term, index++, kind, copy.Slice(payload.Length - reader.Remaining, length));
            reader.Bytes(length);
        }

        return state;
    }
}
