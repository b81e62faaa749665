using System.Buffers.Binary;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>Writes numbers, little-endian, and bytes one after the other.</summary>
internal ref struct ByteWriter(Span<byte> output)
{
    private Span<byte> _rest = output;

    /// <summary>Writes one byte.</summary>
    public void Byte(byte value)
    {
        _rest[0] = value;
        _rest = _rest[1..];
    }

    /// <summary>Writes four bytes.</summary>
    public void Int32(int value)
    {
        BinaryPrimitives.WriteInt32LittleEndian(_rest, value);
        _rest = _rest[sizeof(int)..];
    }

    /// <summary>Writes four bytes.</summary>
    public void UInt32(uint value) => Int32(unchecked((int)value));

    /// <summary>Writes eight bytes.</summary>
    public void Int64(long value)
    {
        BinaryPrimitives.WriteInt64LittleEndian(_rest, value);
        _rest = _rest[sizeof(long)..];
    }

    /// <summary>Writes eight bytes.</summary>
    public void UInt64(ulong value) => Int64(unchecked((long)value));

    /// <summary>Writes bytes without their count.</summary>
    public void Bytes(ReadOnlySpan<byte> value)
    {
        value.CopyTo(_rest);
        _rest = _rest[value.Length..];
    }
}
