using System.Buffers.Binary;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>Reads what <see cref="ByteWriter"/> has written. Its bytes were compared with their CRC before.</summary>
internal ref struct ByteReader(ReadOnlySpan<byte> input)
{
    private ReadOnlySpan<byte> _rest = input;

    /// <summary>How many bytes are left.</summary>
    public readonly int Remaining => _rest.Length;

    /// <summary>Reads one byte.</summary>
    public byte Byte() => Bytes(1)[0];

    /// <summary>Reads four bytes.</summary>
    public int Int32() => BinaryPrimitives.ReadInt32LittleEndian(Bytes(sizeof(int)));

    /// <summary>Reads four bytes.</summary>
    public uint UInt32() => unchecked((uint)Int32());

    /// <summary>Reads eight bytes.</summary>
    public long Int64() => BinaryPrimitives.ReadInt64LittleEndian(Bytes(sizeof(long)));

    /// <summary>Reads eight bytes.</summary>
    public ulong UInt64() => unchecked((ulong)Int64());

    /// <summary>Reads so many bytes.</summary>
    public ReadOnlySpan<byte> Bytes(int count)
    {
        ReadOnlySpan<byte> bytes = _rest[..count];
        _rest = _rest[count..];
        return bytes;
    }
}
