using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>The keys of several ranges. Ranges that touch become one, so that a key is found by halving.</summary>
internal sealed class KeyUnion
{
    private static readonly Comparer<(ByteString From, ByteString End)> ByStart =
        Comparer<(ByteString From, ByteString End)>.Create((one, other) => Compare(one.From, other.From));

    private readonly SortedSet<(ByteString From, ByteString End)> _ranges = new(ByStart);
    private readonly HashSet<ByteString> _keys = new(KeyEquality.Instance);

    /// <summary>Adds the range of a delete.</summary>
    /// <param name="from">The first key.</param>
    /// <param name="rangeEnd">Empty for one key. <c>\0</c> is a key here as every other, below which there is none: so
    /// has etcd it when it looks for keys that are given twice.</param>
    public void Add(ByteString from, ByteString rangeEnd)
    {
        if (rangeEnd.IsEmpty)
        {
            _keys.Add(from);
            return;
        }

        ByteString end = rangeEnd;
        if (Compare(end, from) <= 0)
        {
            return;
        }

        while (Before(end) is { } touched && Compare(touched.End, from) >= 0)
        {
            _ranges.Remove(touched);
            from = Compare(touched.From, from) < 0 ? touched.From : from;
            end = Compare(touched.End, end) > 0 ? touched.End : end;
        }

        _ranges.Add((from, end));
    }

    /// <summary>Adds all of another union.</summary>
    public void Add(KeyUnion other)
    {
        _keys.UnionWith(other._keys);
        foreach ((ByteString from, ByteString end) in other._ranges)
        {
            Add(from, end);
        }
    }

    /// <summary>Whether a key is in one of the ranges.</summary>
    public bool Contains(ByteString key) =>
        (_keys.Count > 0 && _keys.Contains(key)) || (Before(key) is { } range && Compare(key, range.End) < 0);

    private static int Compare(ByteString one, ByteString other) => one.Span.SequenceCompareTo(other.Span);

    // The last range that begins at a key or before it.
    private (ByteString From, ByteString End)? Before(ByteString key)
    {
        if (_ranges.Count == 0)
        {
            return null;
        }

        (ByteString From, ByteString End) last = _ranges.GetViewBetween((ByteString.Empty, key), (key, key)).Max;
        return last.From is null ? null : last;
    }
}
