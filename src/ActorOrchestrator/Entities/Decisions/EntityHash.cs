using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace ActorOrchestrator.Entities;

/// <summary>The first 48 bits of the SHA-256 of an entity's id. Keys contain it, so it can never change.</summary>
internal static class EntityHash
{
    public const string Name = "sha256-48";

    private const int Bits = 48;

    public static long Of(string id)
    {
        Span<byte> digest = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(Encoding.UTF8.GetBytes(id), digest);
        return BinaryPrimitives.ReadInt64BigEndian(digest) >>> (64 - Bits);
    }

    /// <summary>A partition has the hashes from its own start to that of the next one.</summary>
    public static long StartOf(int partition, int partitions) => ((long)partition << Bits) / partitions;

    public static int PartitionOf(string id, int partitions) => PartitionOf(Of(id), partitions);

    public static int PartitionOf(long hash, int partitions) => (int)((((hash + 1) * partitions) - 1) >> Bits);
}
