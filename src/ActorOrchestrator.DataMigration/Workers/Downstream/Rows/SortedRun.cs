using System.Buffers;
using System.Runtime.InteropServices;

namespace ActorOrchestrator.DataMigration.Workers.Downstream.Rows;

/// <summary>Rows in key order on disk; memory holds only the last key and a filter for each block. Immutable.</summary>
internal sealed class SortedRun
{
    private readonly List<Block> _blocks = [];

    /// <param name="rows">In key order, each key once.</param>
    /// <param name="scratch">Where they are written.</param>
    public SortedRun(IEnumerable<PackedRow> rows, ScratchSpace scratch)
    {
        var block = new ArrayBufferWriter<byte>();
        string last = "";
        KeyFilter keys = default;
        foreach (PackedRow row in rows)
        {
            // A large row gets a block of its own, so that finding its neighbours does not read it.
            if (block.WrittenCount + row.Bytes.Length > Limits.DownstreamBlock)
            {
                Flush();
            }

            last = row.Key;
            keys.Add(last);
            Varint.WriteCounted(block, MemoryMarshal.AsBytes(row.Key.AsSpan()));
            Varint.WriteCounted(block, row.Bytes.Span);
            Weight += row.MemoryBytes;
        }

        Flush();

        void Flush()
        {
            if (block.WrittenCount > 0)
            {
                _blocks.Add(new Block(last, keys, scratch.Write(block.WrittenSpan)));
                block.ResetWrittenCount();
                keys = default;
            }
        }
    }

    /// <summary>Bytes that its rows would take in memory.</summary>
    public long Weight { get; }

    /// <returns>Null if this run says nothing about the key.</returns>
    public PackedRow? Find(string key)
    {
        int at = BlockOf(key);
        if (at == _blocks.Count || !_blocks[at].Keys.MayContain(key))
        {
            return null;
        }

        byte[] buffer = ArrayPool<byte>.Shared.Rent(_blocks[at].Extent.Length);
        try
        {
            ReadOnlySpan<byte> wanted = MemoryMarshal.AsBytes(key.AsSpan());
            for (ReadOnlySpan<byte> rest = _blocks[at].Extent.Read(buffer).Span; !rest.IsEmpty;)
            {
                bool isFound = Varint.ReadCounted(ref rest).SequenceEqual(wanted);
                ReadOnlySpan<byte> bytes = Varint.ReadCounted(ref rest);
                if (isFound)
                {
                    return new PackedRow(key, bytes.ToArray());
                }
            }

            return null;
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    /// <summary>The rows whose keys are greater, deleted ones included.</summary>
    public IEnumerable<PackedRow> After(string key)
    {
        foreach (Block block in _blocks.Skip(BlockOf(key)))
        {
            for (ReadOnlyMemory<byte> rest = block.Extent.Read(new byte[block.Extent.Length]); !rest.IsEmpty;)
            {
                PackedRow row = Next(ref rest);
                if (string.CompareOrdinal(row.Key, key) > 0)
                {
                    yield return row;
                }
            }
        }
    }

    private static PackedRow Next(ref ReadOnlyMemory<byte> block)
    {
        ReadOnlySpan<byte> rest = block.Span;
        string key = new(MemoryMarshal.Cast<byte, char>(Varint.ReadCounted(ref rest)));
        int length = (int)Varint.Read(ref rest);
        var row = new PackedRow(key, block.Slice(block.Length - rest.Length, length));
        block = block[^(rest.Length - length)..];
        return row;
    }

    /// <summary>The first block that does not end before a key.</summary>
    private int BlockOf(string key)
    {
        (int low, int high) = (0, _blocks.Count);
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = string.CompareOrdinal(_blocks[middle].Last, key) < 0 ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    private sealed record Block(string Last, KeyFilter Keys, Extent Extent);
}
