using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Snapshots;

/// <summary>What stands before each block of a snapshot.</summary>
/// <param name="BodyBytes">How many bytes follow.</param>
/// <param name="Items">How many items are in them.</param>
/// <param name="Section">A <see cref="SnapshotSection"/>, <see cref="Meta"/> or <see cref="End"/>.</param>
/// <param name="Crc">Over the three numbers and the bytes, continued from the block before.</param>
internal readonly record struct SnapshotBlock(int BodyBytes, int Items, uint Section, uint Crc)
{
    /// <summary>The section of the first block: what the snapshot stands for.</summary>
    public const uint Meta = 0;

    /// <summary>The section of the last block: how many items there were.</summary>
    public const uint End = 255;

    /// <summary>The size of the header.</summary>
    public const int HeaderBytes = 16;

    /// <summary>How large blocks are with their headers, unless one item alone is larger.</summary>
    public const int Bytes = 1 << 20;

    /// <summary>Files are a multiple of this, and a digest: what etcd's tools expect of a backup.</summary>
    public const int PageBytes = 512;

    private const int CheckedBytes = 12;

    /// <summary>Reads a header.</summary>
    public static SnapshotBlock Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new ByteReader(bytes);
        return new SnapshotBlock(reader.Int32(), reader.Int32(), reader.UInt32(), reader.UInt32());
    }

    /// <summary>The CRC of a block.</summary>
    /// <param name="crc">That of the block before; 0 for the first.</param>
    /// <param name="block">With its header.</param>
    public static uint CrcOf(uint crc, ReadOnlySpan<byte> block) =>
        Crc32C.Append(Crc32C.Append(crc, block[..CheckedBytes]), block[HeaderBytes..]);

    /// <summary>Writes the header of a block whose other bytes are there.</summary>
    /// <returns>The CRC.</returns>
    public static uint Seal(Span<byte> block, int items, uint section, uint crc)
    {
        var writer = new ByteWriter(block);
        writer.Int32(block.Length - HeaderBytes);
        writer.Int32(items);
        writer.UInt32(section);
        crc = CrcOf(crc, block);
        writer.UInt32(crc);
        return crc;
    }
}
