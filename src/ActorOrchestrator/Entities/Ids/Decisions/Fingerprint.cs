using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace ActorOrchestrator.Entities.Ids;

/// <summary>Tells the command that has used an id from other commands. It is stored, so it can never change. Pure.
/// </summary>
/// <remarks>The id is hashed too. Otherwise two types could have one fingerprint, and a program that gives both the
/// same id would never be refused. This way, one such command in 32,767 is taken for a repetition.</remarks>
/// <param name="Value">Odd if it covers the body; 0 for an id that release 0.6.0 has stored.</param>
internal readonly record struct Fingerprint(ushort Value)
{
    public const int Bytes = sizeof(ushort);

    private const uint Digests = 32_767;

    public bool IsKnown => Value != 0;

    public bool CoversBody => Value % 2 == 1;

    public static Fingerprint OfType(string id, string type) => Of(id, type, body: [], lastBit: 0);

    public static Fingerprint OfBody(string id, string type, ReadOnlySpan<byte> body) => Of(id, type, body, lastBit: 1);

    public static Fingerprint Read(ReadOnlySpan<byte> from) => new(BinaryPrimitives.ReadUInt16BigEndian(from));

    public void Write(Span<byte> to) => BinaryPrimitives.WriteUInt16BigEndian(to, Value);

    private static Fingerprint Of(string id, string type, ReadOnlySpan<byte> body, uint lastBit)
    {
        string names = string.Create(CultureInfo.InvariantCulture, $"{id.Length}:{id}{type}\n");
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData([.. Encoding.UTF8.GetBytes(names), .. body], hash);
        uint digest = (BinaryPrimitives.ReadUInt32BigEndian(hash) % Digests) + 1;
        return new Fingerprint((ushort)((2 * digest) + lastBit));
    }
}
