namespace ActorOrchestrator.EtcdServer.Auth;

/// <summary>The keys that several permissions give together: ranges that neither overlap nor touch, in order (A3).
/// </summary>
internal sealed class KeyRanges
{
    private readonly byte[][] _begins;

    // The first key after each; null where there is no end, which is the last one's only.
    private readonly byte[]?[] _ends;

    /// <summary>Merges the ranges of permissions; empty ones count for nothing.</summary>
    public KeyRanges(IEnumerable<Permission> permissions)
    {
        var begins = new List<byte[]>();
        var ends = new List<byte[]?>();
        foreach ((byte[] begin, byte[]? end) in permissions.Select(RangeOf).OrderBy(range => range.Begin, Order))
        {
            if (Compare(begin, end) >= 0)
            {
                continue;
            }

            if (begins.Count == 0 || Compare(begin, ends[^1]) > 0)
            {
                begins.Add(begin);
                ends.Add(end);
            }
            else if (end is null || Compare(end, ends[^1]) > 0)
            {
                ends[^1] = end;
            }
        }

        (_begins, _ends) = ([.. begins], [.. ends]);
    }

    private static IComparer<byte[]> Order { get; } =
        Comparer<byte[]>.Create(static (one, other) => one.AsSpan().SequenceCompareTo(other));

    /// <summary>Whether all keys are inside that a request names.</summary>
    /// <param name="key">The first key.</param>
    /// <param name="end">As <c>range_end</c>. Of a range without keys, the first one counts.</param>
    public bool Cover(ReadOnlySpan<byte> key, ReadOnlySpan<byte> end)
    {
        int place = LastBeginUpTo(key);
        if (place < 0)
        {
            return false;
        }

        byte[]? upTo = _ends[place];
        return upTo is null
            || (end is not [0] && (end.SequenceCompareTo(key) <= 0
                ? key.SequenceCompareTo(upTo) < 0
                : end.SequenceCompareTo(upTo) <= 0));
    }

    private static (byte[] Begin, byte[]? End) RangeOf(Permission permission)
    {
        byte[] begin = permission.Key.ToByteArray();
        return permission.RangeEnd.Span switch
        {
            [] => (begin, [.. begin, 0]),
            [0] => (begin, null),
            _ => (begin, permission.RangeEnd.ToByteArray()),
        };
    }

    private static int Compare(byte[] key, byte[]? end) => end is null ? -1 : key.AsSpan().SequenceCompareTo(end);

    private int LastBeginUpTo(ReadOnlySpan<byte> key)
    {
        int low = 0;
        int high = _begins.Length;
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = key.SequenceCompareTo(_begins[middle]) < 0 ? (low, middle) : (middle + 1, high);
        }

        return low - 1;
    }
}
