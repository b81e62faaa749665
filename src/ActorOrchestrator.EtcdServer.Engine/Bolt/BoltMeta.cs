using System.Buffers.Binary;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>What each of the first two pages of a bbolt file says. Transactions write them in turn.</summary>
/// <param name="PageBytes">The size of all pages.</param>
/// <param name="Root">The page where the tree of buckets begins.</param>
/// <param name="FreeList">The page that lists unused pages; −1 if there is none.</param>
/// <param name="Pages">How many pages the database has. The file may be longer.</param>
/// <param name="Txn">The number of the transaction: the page with the higher one counts.</param>
internal readonly record struct BoltMeta(int PageBytes, long Root, long FreeList, long Pages, long Txn)
{
    /// <summary>How much of the page is used, with its header.</summary>
    public const int Bytes = BoltPage.HeaderBytes + CheckedBytes + sizeof(ulong);

    /// <summary>How many such pages there are.</summary>
    public const int Copies = 2;

    private const uint Magic = 0xED0CDAED;
    private const uint Version = 2;
    private const int CheckedBytes = 56;

    /// <summary>Whether a file that begins with these bytes claims to be a bbolt file.</summary>
    public static bool HasMagic(ReadOnlySpan<byte> page) => page.Length >= BoltPage.HeaderBytes + sizeof(uint)
        && BinaryPrimitives.ReadUInt32LittleEndian(page[BoltPage.HeaderBytes..]) == Magic;

    /// <summary>Reads one.</summary>
    /// <returns>Null if it is incomplete, has another version, or fails its checksum.</returns>
    public static BoltMeta? Read(ReadOnlySpan<byte> page)
    {
        if (page.Length < Bytes)
        {
            return null;
        }

        var reader = new ByteReader(page[BoltPage.HeaderBytes..]);
        bool isKnown = reader.UInt32() == Magic && reader.UInt32() == Version;
        if (!isKnown)
        {
            return null;
        }

        int pageBytes = reader.Int32();
        _ = reader.UInt32();
        long root = reader.Int64();
        _ = reader.Int64();
        var meta = new BoltMeta(pageBytes, root, reader.Int64(), reader.Int64(), reader.Int64());
        return reader.UInt64() == ChecksumOf(page) ? meta : null;
    }

    /// <summary>Writes it as page 0 or 1.</summary>
    public void Write(Span<byte> page, int id)
    {
        new BoltPage(id, BoltPageKind.Meta, 0, 0).Write(page);
        var writer = new ByteWriter(page[BoltPage.HeaderBytes..]);
        writer.UInt32(Magic);
        writer.UInt32(Version);
        writer.Int32(PageBytes);
        writer.UInt32(0);
        writer.Int64(Root);
        writer.Int64(0);
        writer.Int64(FreeList);
        writer.Int64(Pages);
        writer.Int64(Txn);
        writer.UInt64(ChecksumOf(page));
    }

    // FNV-1a with 64 bits.
    private static ulong ChecksumOf(ReadOnlySpan<byte> page)
    {
        ulong hash = 0xCBF29CE484222325;
        foreach (byte value in page.Slice(BoltPage.HeaderBytes, CheckedBytes))
        {
            hash = unchecked((hash ^ value) * 0x100000001B3);
        }

        return hash;
    }
}
