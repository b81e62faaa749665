using System.Buffers;
using System.Numerics;

namespace ActorOrchestrator.DataMigration.Workers.Downstream.Rows;

/// <summary>Numbers with seven bits in a byte. Reading and writing advance the span.</summary>
internal static class Varint
{
    public static int SizeOf(long number) => (BitOperations.Log2((ulong)number) / 7) + 1;

    public static void Write(ref Span<byte> rest, long number)
    {
        int at = 0;
        ulong bits = (ulong)number;
        for (; bits >= 0x80; bits >>= 7)
        {
            rest[at++] = (byte)(bits | 0x80);
        }

        rest[at++] = (byte)bits;
        rest = rest[at..];
    }

    public static long Read(scoped ref ReadOnlySpan<byte> rest)
    {
        long number = 0;
        int at = 0;
        do
        {
            number |= (rest[at] & 0x7FL) << (7 * at);
        }
        while (rest[at++] >= 0x80);
        rest = rest[at..];
        return number;
    }

    /// <summary>Writes bytes behind their length.</summary>
    public static void WriteCounted(ArrayBufferWriter<byte> to, ReadOnlySpan<byte> bytes)
    {
        int size = SizeOf(bytes.Length) + bytes.Length;
        Span<byte> rest = to.GetSpan(size);
        Write(ref rest, bytes.Length);
        bytes.CopyTo(rest);
        to.Advance(size);
    }

    public static ReadOnlySpan<byte> ReadCounted(scoped ref ReadOnlySpan<byte> rest)
    {
        int length = (int)Read(ref rest);
        ReadOnlySpan<byte> bytes = rest[..length];
        rest = rest[length..];
        return bytes;
    }
}
