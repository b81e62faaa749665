using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>The header of a page of a bbolt file, the database of etcd.</summary>
/// <param name="Id">Its place in the file, in pages.</param>
/// <param name="Kind">What it holds.</param>
/// <param name="Count">How many elements follow the header.</param>
/// <param name="Overflow">How many pages after this one belong to it.</param>
internal readonly record struct BoltPage(long Id, BoltPageKind Kind, int Count, uint Overflow)
{
    /// <summary>The size of the header.</summary>
    public const int HeaderBytes = 16;

    /// <summary>The size of an element, of a branch or a leaf. Keys and values follow the last element.</summary>
    public const int ElementBytes = 16;

    /// <summary>How the value of a bucket begins: its root page, or 0 if a leaf follows inline; a counter.</summary>
    public const int BucketBytes = 16;

    /// <summary>Marks an element of a leaf whose value is a bucket.</summary>
    public const uint BucketFlag = 1;

    /// <summary>Reads a header.</summary>
    public static BoltPage Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new ByteReader(bytes);
        long id = reader.Int64();
        uint kindAndCount = reader.UInt32();
        return new BoltPage(id, (BoltPageKind)(kindAndCount & 0xFFFF), (int)(kindAndCount >> 16), reader.UInt32());
    }

    /// <summary>Writes the header.</summary>
    public void Write(Span<byte> bytes)
    {
        var writer = new ByteWriter(bytes);
        writer.Int64(Id);
        writer.UInt32((uint)Kind | ((uint)Count << 16));
        writer.UInt32(Overflow);
    }
}

/// <summary>What a page holds.</summary>
internal enum BoltPageKind
{
    /// <summary>The first key and the page of each child.</summary>
    Branch = 0x01,

    /// <summary>Keys and values.</summary>
    Leaf = 0x02,

    /// <summary>A <see cref="BoltMeta"/>.</summary>
    Meta = 0x04,

    /// <summary>The pages that are not in use.</summary>
    FreeList = 0x10,
}
