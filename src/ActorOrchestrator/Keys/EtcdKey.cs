using Google.Protobuf;

namespace ActorOrchestrator;

/// <summary>An etcd key: a sequence of bytes, in byte order.</summary>
public readonly struct EtcdKey : IEquatable<EtcdKey>, IComparable<EtcdKey>
{
    private readonly ByteString? _bytes;

    /// <summary>Creates a key from bytes.</summary>
    public EtcdKey(ByteString bytes)
    {
        ArgumentNullException.ThrowIfNull(bytes);
        _bytes = bytes;
    }

    /// <summary>The bytes. Empty only for <c>default</c>, which is not a key.</summary>
    public ByteString Bytes => _bytes ?? ByteString.Empty;

    internal ReadOnlySpan<byte> Span => Bytes.Span;

    /// <summary>Creates a key from a string, encoded as UTF-8.</summary>
    /// <exception cref="ArgumentException">It is empty, which etcd refuses.</exception>
    public static EtcdKey Of(string text)
    {
        ArgumentException.ThrowIfNullOrEmpty(text);
        return new EtcdKey(ByteString.CopyFromUtf8(text));
    }

    /// <summary>Whether both have the same bytes.</summary>
    public static bool operator ==(EtcdKey left, EtcdKey right) => left.Equals(right);

    /// <summary>Whether they differ.</summary>
    public static bool operator !=(EtcdKey left, EtcdKey right) => !left.Equals(right);

    /// <summary>Whether the left one comes first.</summary>
    public static bool operator <(EtcdKey left, EtcdKey right) => left.CompareTo(right) < 0;

    /// <summary>Whether the left one comes later.</summary>
    public static bool operator >(EtcdKey left, EtcdKey right) => left.CompareTo(right) > 0;

    /// <summary>Whether the left one comes first, or both are the same.</summary>
    public static bool operator <=(EtcdKey left, EtcdKey right) => left.CompareTo(right) <= 0;

    /// <summary>Whether the left one comes later, or both are the same.</summary>
    public static bool operator >=(EtcdKey left, EtcdKey right) => left.CompareTo(right) >= 0;

    /// <inheritdoc/>
    public int CompareTo(EtcdKey other) => Span.SequenceCompareTo(other.Span);

    /// <inheritdoc/>
    public bool Equals(EtcdKey other) => Span.SequenceEqual(other.Span);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => obj is EtcdKey other && Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        var hash = default(HashCode);
        hash.AddBytes(Span);
        return hash.ToHashCode();
    }

    /// <summary>The key as text; bytes that are not UTF-8 are shown as replacement characters.</summary>
    public override string ToString() => Bytes.ToStringUtf8();
}
