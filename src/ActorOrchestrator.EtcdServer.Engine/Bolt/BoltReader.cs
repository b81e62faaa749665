using System.Buffers;
using System.Buffers.Binary;
using System.Collections;
using System.Numerics;
using System.Text;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>Reads the buckets of a bbolt file in the order of their keys, one page at a time.</summary>
/// <remarks><para>Pages have no checksums, so each number in them is checked before it is used. Every member throws
/// <see cref="ServerException"/> if the file is damaged.</para></remarks>
internal sealed class BoltReader
{
    // bbolt uses the page size of the machine that created the file.
    private const int PageBytesMin = 1 << 10, PageBytesMax = 1 << 24;

    private readonly IDiskFile _file;
    private readonly BoltMeta _meta;
    private readonly Dictionary<string, byte[]> _buckets = new(StringComparer.Ordinal);

    /// <summary>Reads the list of buckets.</summary>
    /// <param name="file">Not disposed here.</param>
    /// <param name="path">For messages.</param>
    public BoltReader(IDiskFile file, string path)
    {
        (_file, Path) = (file, path);
        _meta = ReadMeta();
        foreach (BoltItem item in InOrder(Walk(_meta.Root)))
        {
            _buckets[Encoding.Latin1.GetString(item.Key.Span)] =
                item is { IsBucket: true, Value.Length: >= BoltPage.BucketBytes }
                    ? item.Value.ToArray()
                    : throw Damaged("its list of buckets holds something else.");
        }
    }

    /// <summary>The file, for messages.</summary>
    public string Path { get; }

    /// <summary>The number of its last transaction.</summary>
    public long Txn => _meta.Txn;

    /// <summary>Whether there is such a bucket.</summary>
    public bool Has(string bucket) => _buckets.ContainsKey(bucket);

    /// <summary>All items of a bucket; none if there is no such bucket.</summary>
    public IEnumerable<BoltItem> Items(string bucket)
    {
        if (!_buckets.TryGetValue(bucket, out byte[]? value))
        {
            return [];
        }

        long root = BinaryPrimitives.ReadInt64LittleEndian(value);
        return InOrder(root == 0 ? Leaf(value.AsMemory(BoltPage.BucketBytes), $"bucket {bucket}") : Walk(root));
    }

    /// <summary>The value of a key in a small bucket; null if there is none.</summary>
    public byte[]? Find(string bucket, ReadOnlySpan<byte> key)
    {
        foreach (BoltItem item in Items(bucket))
        {
            if (item.Key.Span.SequenceEqual(key))
            {
                return item.Value.ToArray();
            }
        }

        return null;
    }

    /// <summary>The error for something in this file that cannot be right.</summary>
    public ServerException Damaged(string what) => new("AO-RFT-6021", $"{Path}: {what}");

    // bbolt falls back to the other meta page if one is damaged. That could silently lose the last transaction.
    private BoltMeta ReadMeta()
    {
        Span<byte> page = stackalloc byte[BoltMeta.Bytes];
        ReadOnlySpan<byte> start = page[.._file.Read(page, 0)];
        if (!BoltMeta.HasMagic(start))
        {
            throw new ServerException("AO-RFT-6020", $"{Path} does not begin like one.");
        }

        BoltMeta first = BoltMeta.Read(start) ?? throw Damaged("its first meta page is invalid.");
        int size = first.PageBytes;
        if (size is < PageBytesMin or > PageBytesMax || !BitOperations.IsPow2(size))
        {
            throw Damaged($"its page size is {size} bytes. Allowed: a power of two from 1 KiB to 16 MiB.");
        }

        BoltMeta second = BoltMeta.Read(page[.._file.Read(page, size)]) is { } found && found.PageBytes == size
            ? found
            : throw Damaged($"its second meta page is invalid, or its page size is not {size} bytes.");
        BoltMeta meta = second.Txn > first.Txn ? second : first;
        return meta.Pages > BoltMeta.Copies && meta.Pages <= Math.Min(_file.Length / size, int.MaxValue)
            ? meta
            : throw Damaged($"it has {_file.Length / size} of {meta.Pages} pages.");
    }

    private IEnumerable<BoltItem> Walk(long root)
    {
        var seen = new BitArray((int)_meta.Pages);
        var waiting = new Stack<long>([root]);
        byte[] buffer = new byte[_meta.PageBytes];
        while (waiting.TryPop(out long id))
        {
            ReadOnlyMemory<byte> page = ReadPage(id, seen, ref buffer);
            if (BoltPage.Read(page.Span).Kind is BoltPageKind.Branch)
            {
                PushChildren(page.Span, waiting);
                continue;
            }

            foreach (BoltItem item in Leaf(page, $"page {id}"))
            {
                yield return item;
            }
        }
    }

    /// <summary>Reads a page with its overflow.</summary>
    private ReadOnlyMemory<byte> ReadPage(long id, BitArray seen, ref byte[] buffer)
    {
        if (id < BoltMeta.Copies || id >= _meta.Pages)
        {
            throw Damaged($"it refers to page {id}, which does not exist.");
        }

        if (seen[(int)id])
        {
            throw Damaged($"it refers to page {id} more than once.");
        }

        seen[(int)id] = true;
        Fill(buffer.AsSpan(0, _meta.PageBytes), id);
        var header = BoltPage.Read(buffer);
        long bytes = (header.Overflow + 1L) * _meta.PageBytes;
        if (header.Id != id || header.Overflow >= _meta.Pages - id || bytes > Array.MaxLength)
        {
            throw Damaged($"page {id} has an invalid header.");
        }

        if (bytes > buffer.Length)
        {
            Array.Resize(ref buffer, (int)bytes);
        }

        Fill(buffer.AsSpan(_meta.PageBytes..(int)bytes), id + 1);
        return buffer.AsMemory(0, (int)bytes);
    }

    private void Fill(Span<byte> buffer, long id)
    {
        if (!buffer.IsEmpty && _file.Read(buffer, id * _meta.PageBytes) < buffer.Length)
        {
            throw Damaged("it was truncated while it was read.");
        }
    }

    private void PushChildren(ReadOnlySpan<byte> page, Stack<long> waiting)
    {
        var header = BoltPage.Read(page);
        if (header.Count == 0 || OffsetOf(header.Count) > page.Length)
        {
            throw Damaged($"page {header.Id} has an invalid number of children.");
        }

        for (int child = header.Count - 1; child >= 0; child--)
        {
            // The offset and the length of the child's first key come before its page.
            waiting.Push(BinaryPrimitives.ReadInt64LittleEndian(page[(OffsetOf(child) + (2 * sizeof(uint)))..]));
        }
    }

    private IEnumerable<BoltItem> Leaf(ReadOnlyMemory<byte> page, string where)
    {
        BoltPage header = page.Length < BoltPage.HeaderBytes ? default : BoltPage.Read(page.Span);
        if (header.Kind is not BoltPageKind.Leaf || OffsetOf(header.Count) > page.Length)
        {
            throw Damaged($"{where} is not a valid leaf.");
        }

        for (int index = 0; index < header.Count; index++)
        {
            yield return Element(page, index) ?? throw Damaged($"item {index} of {where} is out of bounds.");
        }
    }

    private static BoltItem? Element(ReadOnlyMemory<byte> page, int index)
    {
        var reader = new ByteReader(page.Span[OffsetOf(index)..]);
        uint flags = reader.UInt32();
        long key = OffsetOf(index) + (long)reader.UInt32();
        long value = key + reader.UInt32();
        long end = value + reader.UInt32();
        return end > page.Length
            ? null
            : new BoltItem(page[(int)key..(int)value], page[(int)value..(int)end], (flags & BoltPage.BucketFlag) != 0);
    }

    private static int OffsetOf(int element) => BoltPage.HeaderBytes + (element * BoltPage.ElementBytes);

    private IEnumerable<BoltItem> InOrder(IEnumerable<BoltItem> items)
    {
        var last = new ArrayBufferWriter<byte>();
        foreach (BoltItem item in items)
        {
            if (item.Key.Span.SequenceCompareTo(last.WrittenSpan) <= 0)
            {
                throw Damaged("its keys are out of order.");
            }

            last.ResetWrittenCount();
            last.Write(item.Key.Span);
            yield return item;
        }
    }
}
