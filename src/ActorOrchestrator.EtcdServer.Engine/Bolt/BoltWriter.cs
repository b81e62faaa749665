using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>Writes a bbolt file from front to back, with the SHA-256 that etcd's tools expect behind it.</summary>
/// <param name="file">Empty; not disposed here.</param>
internal sealed class BoltWriter(IDiskFile file)
{
    /// <summary>The size of its pages. bbolt reads it from the file, so it is right on every machine.</summary>
    public const int PageBytes = 4096;

    private const int BufferBytes = 1 << 20;

    private readonly SortedDictionary<string, byte[]> _buckets = new(StringComparer.Ordinal);
    private readonly ArrayBufferWriter<byte> _unwritten = new(2 * BufferBytes);
    private long _pages = BoltMeta.Copies;

    /// <summary>Writes a bucket.</summary>
    /// <param name="name">Each name once, in any order.</param>
    /// <param name="items">In the order of their keys. Each is copied before the next one is asked for.</param>
    public void Add(string name, IEnumerable<BoltItem> items)
    {
        var tree = new BoltTree(this);
        foreach (BoltItem item in items)
        {
            tree.Add(item);
        }

        _buckets.Add(name, tree.FinishBucket());
    }

    /// <summary>Writes the list of buckets, the meta pages and the digest, and flushes the file.</summary>
    public void Complete()
    {
        var buckets = new BoltTree(this);
        foreach ((string name, byte[] value) in _buckets)
        {
            buckets.Add(new BoltItem(Encoding.Latin1.GetBytes(name), value, IsBucket: true));
        }

        long root = buckets.Finish();
        NewPage(BoltPageKind.FreeList, 0, BoltPage.HeaderBytes, out long freeList);
        WriteBuffer();

        byte[] start = new byte[BoltMeta.Copies * PageBytes];
        for (int id = 0; id < BoltMeta.Copies; id++)
        {
            new BoltMeta(PageBytes, root, freeList, _pages, Txn: id).Write(start.AsSpan(id * PageBytes), id);
        }

        file.Write(start, 0);
        file.Write(Digest(), _pages * PageBytes);
        file.Flush();
    }

    /// <summary>Appends a page, with as much overflow as it needs.</summary>
    /// <param name="kind">What it holds.</param>
    /// <param name="count">How many elements it has.</param>
    /// <param name="bytes">How much of it is used, with the header.</param>
    /// <param name="id">Its number.</param>
    /// <returns>Its header and zeros, to be filled before the next call.</returns>
    public Span<byte> NewPage(BoltPageKind kind, int count, int bytes, out long id)
    {
        if (_unwritten.WrittenCount >= BufferBytes)
        {
            WriteBuffer();
        }

        int pages = ((bytes - 1) / PageBytes) + 1;
        Span<byte> page = _unwritten.GetSpan(pages * PageBytes)[..(pages * PageBytes)];
        _unwritten.Advance(page.Length);
        id = _pages;
        _pages += pages;
        page.Clear();
        new BoltPage(id, kind, count, (uint)(pages - 1)).Write(page);
        return page;
    }

    private void WriteBuffer()
    {
        file.Write(_unwritten.WrittenSpan, (_pages * PageBytes) - _unwritten.WrittenCount);
        _unwritten.ResetWrittenCount();
    }

    // The meta pages come first and are known last, so the file is read again.
    private byte[] Digest()
    {
        using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Span<byte> buffer = _unwritten.GetSpan(BufferBytes)[..BufferBytes];
        for (long offset = 0; offset < _pages * PageBytes; offset += BufferBytes)
        {
            digest.AppendData(buffer[..file.Read(buffer, offset)]);
        }

        return digest.GetHashAndReset();
    }
}
