using System.Buffers.Binary;
using System.Globalization;
using ActorOrchestrator.EtcdServer.Storage;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Peering;

/// <summary>What each side of a connection between members says first: who it is.</summary>
/// <param name="Version">Of the protocol.</param>
/// <param name="Identity">The speaker; all zero for a server that only asks who the members are.</param>
/// <param name="Members">From the caller, itself with its addresses; from the one it has called, all that it knows.
/// </param>
internal sealed record Greeting(int Version, MemberIdentity Identity, ImmutableArray<Member> Members)
{
    /// <summary>The version that this release speaks. It understands the one before and the one after.</summary>
    public const int OwnVersion = 1;

    private const int HeadBytes = 32;

    // Far more than the addresses of any cluster.
    private const int MembersBytesMax = 1 << 20;

    /// <summary>Whether the speaker only asks who the members are.</summary>
    public bool IsQuestion => Identity == default;

    // As a line of text that begins no request of HTTP, so that any other server refuses it at once.
    private static ReadOnlySpan<byte> Start => "AOPEER\r\n"u8;

    /// <summary>Reads one.</summary>
    /// <exception cref="InvalidDataException">The other side is not a member of this kind of server.</exception>
    /// <exception cref="IOException">The connection has ended.</exception>
    public static async Task<Greeting> ReadAsync(Stream stream, CancellationToken cancelled)
    {
        byte[] head = new byte[HeadBytes];
        await stream.ReadExactlyAsync(head.AsMemory(0, Start.Length), cancelled).ConfigureAwait(false);
        if (!head.AsSpan().StartsWith(Start))
        {
            throw new InvalidDataException(
                "it speaks another protocol: it is a client, a member of real etcd, or differs in http and https");
        }

        await stream.ReadExactlyAsync(head.AsMemory(Start.Length), cancelled).ConfigureAwait(false);
        int length = BinaryPrimitives.ReadInt32LittleEndian(head.AsSpan(HeadBytes - sizeof(int)));
        byte[] members = (uint)length <= MembersBytesMax
            ? new byte[length]
            : throw new InvalidDataException("its greeting is too long");
        await stream.ReadExactlyAsync(members, cancelled).ConfigureAwait(false);
        try
        {
            var input = new ByteReader(head.AsSpan(Start.Length));
            return new Greeting(
                input.Int32(),
                new MemberIdentity(input.UInt64(), input.UInt64()),
                [.. MemberListResponse.Parser.ParseFrom(members).Members]);
        }
        catch (InvalidProtocolBufferException wrong)
        {
            throw new InvalidDataException("its greeting is damaged", wrong);
        }
    }

    /// <summary>As it goes over the wire.</summary>
    public byte[] ToBytes()
    {
        byte[] members = new MemberListResponse { Members = { Members } }.ToByteArray();
        byte[] bytes = new byte[HeadBytes + members.Length];
        var output = new ByteWriter(bytes);
        output.Bytes(Start);
        output.Int32(Version);
        output.UInt64(Identity.ClusterId);
        output.UInt64(Identity.MemberId);
        output.Int32(members.Length);
        output.Bytes(members);
        return bytes;
    }

    /// <summary>Refuses a speaker that this member must not exchange frames with.</summary>
    /// <param name="own">This member.</param>
    /// <param name="expected">The member that was called; null for any other one.</param>
    /// <exception cref="InvalidDataException">The message says why.</exception>
    public void Demand(MemberIdentity own, ulong? expected)
    {
        FormattableString? objection = null;
        if (Math.Abs((long)Version - OwnVersion) > 1)
        {
            objection = $"it speaks version {Version} and this member {OwnVersion}; upgrade one release at a time";
        }
        else if (Identity.ClusterId != own.ClusterId)
        {
            objection = $"it belongs to cluster {Identity.ClusterId:x}, and this member to {own.ClusterId:x}";
        }
        else if (Identity.MemberId == own.MemberId || Identity.MemberId != (expected ?? Identity.MemberId))
        {
            objection = $"it is member {Identity.MemberId:x}, which is not expected there";
        }

        if (objection is not null)
        {
            throw new InvalidDataException(objection.ToString(CultureInfo.InvariantCulture));
        }
    }
}
