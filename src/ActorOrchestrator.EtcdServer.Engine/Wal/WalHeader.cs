using System.Buffers.Binary;
using System.Numerics;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Wal;

/// <summary>What stands before each record of the log.</summary>
/// <remarks>
/// <para>Disks write sectors of 512 bytes whole or not at all. Headers begin at multiples of 16, so none lies in two
/// sectors, and has a check of its own: one that is there but wrong was damaged, not torn.</para>
/// </remarks>
/// <param name="Type">What the record holds.</param>
/// <param name="PayloadBytes">How much of it.</param>
/// <param name="Crc">Over the bytes behind the header, continued from the record before.</param>
/// <param name="IsAfterFlush">Whether everything before this record was on the disk when it was written. So a damaged
/// record before it cannot be what a power cut left.</param>
internal readonly record struct WalHeader(WalRecordType Type, int PayloadBytes, uint Crc, bool IsAfterFlush)
{
    /// <summary>Its size, and what records are aligned to.</summary>
    public const int Bytes = 16;

    /// <summary>Fills a record up. There is always one, so the last byte of a record is never a zero.</summary>
    public const byte EndMark = 0xFF;

    /// <summary>How many bytes are behind the header.</summary>
    public int BodyBytes => BodyBytesOf(PayloadBytes);

    /// <summary>How many bytes a payload takes with its end marks.</summary>
    public static int BodyBytesOf(int payloadBytes) => checked((payloadBytes / Bytes + 1) * Bytes);

    /// <summary>Reads a header.</summary>
    /// <param name="bytes">Where it may be.</param>
    /// <param name="sequence">That of the file.</param>
    /// <param name="offset">Its place there; what was copied from elsewhere is none.</param>
    /// <param name="header">The result.</param>
    /// <returns>Whether there is one.</returns>
    public static bool TryRead(ReadOnlySpan<byte> bytes, ulong sequence, long offset, out WalHeader header)
    {
        header = default;
        if (bytes.Length < Bytes
            || BinaryPrimitives.ReadUInt32LittleEndian(bytes[12..]) != Check(bytes, sequence, offset))
        {
            return false;
        }

        var reader = new ByteReader(bytes);
        int payloadBytes = reader.Int32();
        uint crc = reader.UInt32();
        header = new WalHeader((WalRecordType)reader.Byte(), payloadBytes, crc, reader.Byte() != 0);
        return true;
    }

    /// <summary>Writes the header.</summary>
    public void WriteTo(Span<byte> bytes, ulong sequence, long offset)
    {
        var writer = new ByteWriter(bytes);
        writer.Int32(PayloadBytes);
        writer.UInt32(Crc);
        writer.Byte((byte)Type);
        writer.Byte(IsAfterFlush ? (byte)1 : (byte)0);
        writer.Byte(0);
        writer.Byte(0);
        writer.UInt32(Check(bytes, sequence, offset));
    }

    private static uint Check(ReadOnlySpan<byte> bytes, ulong sequence, long offset) => Crc32C.Append(
        BitOperations.Crc32C(BitOperations.Crc32C(uint.MaxValue, sequence), (ulong)offset), bytes[..12]);
}
