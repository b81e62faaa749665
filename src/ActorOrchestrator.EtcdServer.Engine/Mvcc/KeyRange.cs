using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>The keys that a request names by a key and a range end.</summary>
/// <param name="From">The first key.</param>
/// <param name="End">Empty for the one key, <c>\0</c> for no end, else the first key that does not belong; if that is
/// not above the first key, there are none.</param>
internal readonly record struct KeyRange(ReadOnlyMemory<byte> From, ReadOnlyMemory<byte> End)
{
    /// <summary>Every key.</summary>
    public static KeyRange Everything { get; } = new(new byte[1], new byte[1]);

    /// <summary>Whether this names one key.</summary>
    public bool IsPoint => End.IsEmpty;

    /// <summary>Whether every key from <see cref="From"/> on belongs.</summary>
    public bool HasNoEnd => End.Length == 1 && End.Span[0] == 0;

    /// <summary>Whether no key can belong.</summary>
    public bool IsEmpty => !IsPoint && !HasNoEnd && End.Span.SequenceCompareTo(From.Span) <= 0;

    /// <summary>The keys of a request.</summary>
    public static KeyRange Of(ByteString key, ByteString rangeEnd) => new(key.Memory, rangeEnd.Memory);

    /// <summary>Whether a key belongs.</summary>
    public bool Contains(ReadOnlySpan<byte> key) => IsPoint
        ? key.SequenceEqual(From.Span)
        : key.SequenceCompareTo(From.Span) >= 0 && (HasNoEnd || key.SequenceCompareTo(End.Span) < 0);
}
