using System.Buffers.Binary;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;

namespace ActorOrchestrator.Entities.Ids;

/// <summary>Stands for the id of a command: the first 80 bits of a SHA-256. It is stored, so it can never change.
/// </summary>
/// <remarks>Two ids with one hash would lose a command. At 1,000 calls a second and 32 partitions, that happens once in
/// ten million years.</remarks>
[StructLayout(LayoutKind.Sequential, Pack = 2)]
internal readonly record struct IdHash(ulong High, ushort Low)
{
    public const int Bytes = 10;

    // The length keeps the entity "a" with the id "bc" apart from "ab" with "c".
    public static IdHash OfId(string entity, string id) =>
        Of(string.Create(CultureInfo.InvariantCulture, $"{entity.Length}:{entity}{id}"));

    /// <summary>Stands for one attempt of a call, which can arrive both directly and through the inbox.</summary>
    public static IdHash OfStamp(string stamp) => Of($"@{stamp}");

    public static IdHash Read(ReadOnlySpan<byte> from) =>
        new(BinaryPrimitives.ReadUInt64BigEndian(from), BinaryPrimitives.ReadUInt16BigEndian(from[sizeof(ulong)..]));

    public void Write(Span<byte> to)
    {
        BinaryPrimitives.WriteUInt64BigEndian(to, High);
        BinaryPrimitives.WriteUInt16BigEndian(to[sizeof(ulong)..], Low);
    }

    public static int Compare(IdHash left, IdHash right) => (left.High, left.Low).CompareTo((right.High, right.Low));

    private static IdHash Of(string text)
    {
        Span<byte> digest = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(Encoding.UTF8.GetBytes(text), digest);
        return Read(digest);
    }
}
