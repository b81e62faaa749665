using System.Security.Cryptography;
using System.Text;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>A bbolt file as a stream, with the SHA-256 that etcd's tools expect behind it.</summary>
/// <remarks><para>The meta pages come first, and name the last pages and the size. So the trees are built twice: once
/// to count their pages, and once to fill them. Only a few pages are in memory at a time.</para></remarks>
internal sealed class BoltWriter
{
    /// <summary>The number of the transaction that the file ends with. Whoever changes the file raises it.</summary>
    public const long Txn = BoltMeta.Copies - 1;

    private const int PartBytes = 32 << 10;

    private readonly ImmutableArray<(string Name, IEnumerable<BoltItem> Items)> _buckets;
    private readonly BoltMeta _meta;

    /// <summary>Lays the file out.</summary>
    /// <param name="buckets">Each name once, in any order. Items are in the order of their keys, and the same each time
    /// that they are enumerated.</param>
    public BoltWriter(IEnumerable<(string Name, IEnumerable<BoltItem> Items)> buckets)
    {
        _buckets = [.. buckets.OrderBy(bucket => bucket.Name, StringComparer.Ordinal)];
        _meta = Build(new BoltPages(isLayout: true)).Last().GetValueOrDefault();
    }

    /// <summary>The size of the file without its digest.</summary>
    public long Length => _meta.Pages * BoltPages.PageBytes;

    /// <summary>The file in parts of up to 32 KiB, each valid until the next. The digest comes by itself, last.
    /// </summary>
    /// <exception cref="IOException">The items are not those that were laid out.</exception>
    public IEnumerable<ReadOnlyMemory<byte>> Parts()
    {
        using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var pages = new BoltPages(isLayout: false);
        foreach (BoltMeta? end in Build(pages))
        {
            if (end is not null && end != _meta)
            {
                throw new IOException("The source has changed while it was read.");
            }

            ReadOnlyMemory<byte> bytes = pages.Take();
            digest.AppendData(bytes.Span);
            for (int at = 0; at < bytes.Length; at += PartBytes)
            {
                yield return bytes.Slice(at, Math.Min(PartBytes, bytes.Length - at));
            }
        }

        yield return digest.GetHashAndReset();
    }

    /// <returns>Null whenever there are pages enough for a part; at the end, what the meta pages have to say.</returns>
    private IEnumerable<BoltMeta?> Build(BoltPages pages)
    {
        for (int id = 0; id < BoltMeta.Copies; id++)
        {
            Span<byte> page = pages.Add(BoltPageKind.Meta, 0, BoltMeta.Bytes, out _);
            if (!pages.IsLayout)
            {
                (_meta with { Txn = id }).Write(page, id);
            }
        }

        var root = new BoltTree(pages);
        foreach ((string name, IEnumerable<BoltItem> items) in _buckets)
        {
            var tree = new BoltTree(pages);
            foreach (BoltItem item in items)
            {
                tree.Add(item);
                if (pages.WaitingBytes >= PartBytes)
                {
                    yield return null;
                }
            }

            root.Add(new BoltItem(Encoding.Latin1.GetBytes(name), tree.FinishBucket(), IsBucket: true));
        }

        long rootPage = root.Finish();
        pages.Add(BoltPageKind.FreeList, 0, BoltPage.HeaderBytes, out long freeList);
        yield return new BoltMeta(BoltPages.PageBytes, rootPage, freeList, pages.Count, Txn);
    }
}
