namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>The keys of a watch (H1).</summary>
internal readonly struct WatchedKeys
{
    private static readonly byte[] First = [0];

    private WatchedKeys(byte[] key, byte[]? end) => (Key, End) = (key, end);

    /// <summary>All there are.</summary>
    public static WatchedKeys All => new(First, null);

    /// <summary>The first key, or the only one.</summary>
    public byte[] Key { get; }

    /// <summary>The first key behind them; null if there is no end; empty for a single key.</summary>
    public byte[]? End { get; }

    /// <summary>Whether it is one key.</summary>
    public bool IsSingle => End is { Length: 0 };

    /// <summary>Whether no key can be among them.</summary>
    public bool IsEmpty => End is { Length: > 0 } end && end.AsSpan().SequenceCompareTo(Key) <= 0;

    /// <summary>Understands a request.</summary>
    /// <param name="key">An empty one is the smallest there is.</param>
    /// <param name="end">As <c>range_end</c>: empty for one key, a zero byte for no end.</param>
    public static WatchedKeys Of(ReadOnlySpan<byte> key, ReadOnlySpan<byte> end) =>
        new(key.IsEmpty ? First : key.ToArray(), end is [0] ? null : end.ToArray());

    /// <summary>Whether a key is among them.</summary>
    public bool Contains(ReadOnlySpan<byte> key) => IsSingle
        ? key.SequenceEqual(Key)
        : key.SequenceCompareTo(Key) >= 0 && (End is null || key.SequenceCompareTo(End) < 0);
}
