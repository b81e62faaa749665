using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Etcd.Kv;

/// <summary>Cuts a list into pages of one revision (W1). Pure.</summary>
/// <remarks>
/// Older servers count all that is left of the range for each page, so few large pages are much faster than many small
/// ones; the size follows what pages turn out to weigh. A page that was lost may have been too slow for its deadline:
/// it is cut in half, and those after it stay small.
/// </remarks>
/// <param name="range">All keys.</param>
/// <param name="keys">Keys of the first page.</param>
/// <param name="keysMax">Keys of a page at the most.</param>
/// <param name="bytesWanted">What a page should not be larger than.</param>
internal sealed class PagePlan(KeyRange range, int keys, int keysMax, long bytesWanted)
{
    // Lost pages do not make the next ones smaller than this.
    private const long PageBytesMin = 1024 * 1024;

    private ByteString _next = range.Key;
    private int _keys = Math.Min(keys, keysMax);
    private int _lost;

    /// <summary>The revision of all pages. While it is 0, the next page fixes it.</summary>
    public long Revision { get; set; }

    /// <summary>A prefix that is not wanted. A page that ends in it is followed by the keys behind it.</summary>
    public KeyRange? Skipped { get; init; }

    /// <summary>Begins anew, at the store's revision by then. The size is kept.</summary>
    public RangeRequest First()
    {
        Restart();
        return Next();
    }

    /// <summary>The next page is the first one again.</summary>
    public void Restart()
    {
        _next = range.Key;
        Revision = 0;
    }

    /// <summary>The page did not come.</summary>
    public void Lose()
    {
        _keys = Math.Max(1, _keys / 2);
        _lost++;
    }

    public RangeRequest Next() => new()
    {
        Key = _next,
        RangeEnd = range.End,
        Limit = _keys,
        Revision = Revision,
    };

    /// <summary>Takes a page in.</summary>
    /// <returns>Whether another one follows.</returns>
    public bool Take(RangeResponse page)
    {
        if (Revision == 0)
        {
            Revision = page.Header.Revision;
        }

        if (!page.More || page.Kvs.Count == 0)
        {
            _lost = 0;
            return false;
        }

        // The lowest key above the last one is that one with a zero byte behind it.
        ByteString last = page.Kvs[^1].Key;
        _next = Skipped is { } skipped && last.Span.StartsWith(skipped.Key.Span)
            ? skipped.End
            : UnsafeByteOperations.UnsafeWrap((byte[])[.. last.Span, 0]);
        long bytes = page.Kvs.Sum(kv => (long)kv.Key.Length + kv.Value.Length);
        double wanted = Math.Max(Math.Min(bytesWanted, PageBytesMin), bytesWanted / Math.Pow(2, _lost));
        _keys = bytes > wanted ? Math.Max(1, _keys / 2)
            : bytes < wanted / 2 ? (int)Math.Min(keysMax, _keys * 2L)
            : _keys;
        return true;
    }
}
