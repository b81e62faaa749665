using System.Buffers.Binary;
using System.Numerics;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>CRC-32C, which processors compute by themselves.</summary>
/// <remarks><para>Without the inversion at the end, so that it can go on: the result is where the next call
/// begins.</para></remarks>
internal static class Crc32C
{
    /// <summary>Goes on with further bytes.</summary>
    public static uint Append(uint crc, ReadOnlySpan<byte> bytes)
    {
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
        {
            crc = BitOperations.Crc32C(crc, BinaryPrimitives.ReadUInt64LittleEndian(bytes));
        }

        foreach (byte value in bytes)
        {
            crc = BitOperations.Crc32C(crc, value);
        }

        return crc;
    }
}
