namespace ActorOrchestrator.MySql.Wire;

/// <summary>Little-endian numbers and bitmaps.</summary>
internal static class Little
{
    public static byte[] Bytes(ulong value, int count) =>
        [.. Enumerable.Range(0, count).Select(index => (byte)(value >> (8 * index)))];

    public static bool Bit(ReadOnlySpan<byte> bitmap, int index) => (bitmap[index >> 3] & (1 << (index & 7))) != 0;
}
