using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>Compares keys in sets. The hash of <see cref="ByteString"/> reads one byte at a time.</summary>
internal sealed class KeyEquality : IEqualityComparer<ByteString>
{
    public static KeyEquality Instance { get; } = new();

    public bool Equals(ByteString? x, ByteString? y) => x == y;

    public int GetHashCode(ByteString obj)
    {
        var hash = new HashCode();
        hash.AddBytes(obj.Span);
        return hash.ToHashCode();
    }
}
