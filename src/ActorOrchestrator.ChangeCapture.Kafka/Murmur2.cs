using System.Buffers.Binary;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The hash by which Java's producer chooses a partition; librdkafka has it only for whole keys. Pure.
/// </summary>
internal static class Murmur2
{
    private const uint Seed = 0x9747b28c;
    private const uint Factor = 0x5bd1e995;

    /// <returns>Without its sign.</returns>
    public static int Of(ReadOnlySpan<byte> bytes)
    {
        uint hash = Seed ^ (uint)bytes.Length;
        for (; bytes.Length >= sizeof(uint); bytes = bytes[sizeof(uint)..])
        {
            uint word = BinaryPrimitives.ReadUInt32LittleEndian(bytes) * Factor;
            hash = (hash * Factor) ^ ((word ^ (word >> 24)) * Factor);
        }

        if (!bytes.IsEmpty)
        {
            Span<byte> rest = stackalloc byte[sizeof(uint)];
            bytes.CopyTo(rest);
            hash = (hash ^ BinaryPrimitives.ReadUInt32LittleEndian(rest)) * Factor;
        }

        hash = (hash ^ (hash >> 13)) * Factor;
        return (int)(hash ^ (hash >> 15)) & int.MaxValue;
    }
}
