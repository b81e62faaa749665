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
    private const long Mebibyte = 1024 * 1024;

    // etcd limits a page only by its number of keys, so a small first page has to show what the values weigh.
    private const int SampleKeys = 16;
    private const int UsualKeys = 1_000;
    private const int MaxKeys = 200_000;
    private const long UsualBytes = 2 * Mebibyte;

    // With a million keys left, etcd takes longer to count them than to send a usual page. So pages may be larger while
    // more than 32,768 keys are left. That many values can only be small ones, or they would not fit into the store.
    private const long BytesPerKeyLeft = 64;
    private const long MaxBytes = 16 * Mebibyte;

    private ByteString _next = range.Key;
    private int _keys = Math.Min(keys, keysMax);
    private int _lost;

    /// <summary>The revision of all pages. While it is 0, the next page fixes it.</summary>
    public long Revision { get; set; }

    /// <summary>A prefix that is not wanted. A page that ends in it is followed by the keys behind it.</summary>
    public KeyRange? Skipped { get; init; }

    /// <summary>Until a page is lost, pages may grow to this many keys in one step. Beyond that, they double.</summary>
    private int KeysAtOnce { get; init; }

    /// <summary>What pages may grow to while very many keys are left.</summary>
    private long BytesOfLongRange { get; init; }

    /// <summary>The plan of <see cref="IEtcdKv.RangePagesAsync"/>.</summary>
    public static PagePlan For(KeyRange range, PagingOptions paging)
    {
        if (paging.IsPageSizeFixed)
        {
            return new PagePlan(range, paging.PageSize, paging.PageSize, long.MaxValue) { Revision = paging.Revision };
        }

        return new PagePlan(range, paging.KeysOnly ? UsualKeys : SampleKeys, MaxKeys, UsualBytes)
        {
            Revision = paging.Revision,
            KeysAtOnce = UsualKeys,
            BytesOfLongRange = MaxBytes,
        };
    }

    /// <summary>A page that has grown among small values may meet large ones, and would then have gigabytes. Its answer
    /// is refused, and it counts as lost.</summary>
    /// <returns>Null for a page that cannot be that large.</returns>
    public static int? MaxAnswerBytesOf(RangeRequest page) =>
        page.KeysOnly || page.Limit <= SampleKeys ? null : (int)(2 * MaxBytes);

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

    /// <summary>The page did not come, and the next one has a single key.</summary>
    public void LoseAndBeginAtOneKey()
    {
        Lose();
        _keys = 1;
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
        double wanted = BytesWanted(keysLeft: page.Count - page.Kvs.Count);
        double fitting = _keys * wanted / bytes;
        if (bytes > wanted)
        {
            _keys = (int)Math.Max(1, Math.Min(_keys / 2, fitting));
        }
        else if (bytes < wanted / 2)
        {
            long grown = Math.Max(_keys * 2L, _lost == 0 ? KeysAtOnce : 0);
            _keys = (int)Math.Min(Math.Min(grown, keysMax), fitting);
        }

        return true;
    }

    private double BytesWanted(long keysLeft)
    {
        long withoutLosses = Math.Max(bytesWanted, Math.Min(keysLeft * BytesPerKeyLeft, BytesOfLongRange));

        // An outage loses pages too, and must not leave the rest of a long list with tiny ones.
        double least = Math.Min(withoutLosses / 8.0, Mebibyte);
        return Math.Max(least, withoutLosses / Math.Pow(2, _lost));
    }
}
