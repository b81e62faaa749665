using System.Buffers.Binary;
using ActorOrchestrator.EtcdServer.Leases;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>What etcd 3.4 to 3.7 keep in which bucket. Numbers in keys and values are big-endian.</summary>
internal static class EtcdSchema
{
    /// <summary>A revision, and the <c>KeyValue</c> that was written in it.</summary>
    public const string Changes = "key";

    /// <summary>Revisions of compactions, and the version of the format.</summary>
    public const string Meta = "meta";

    /// <summary>An id, and its lease.</summary>
    public const string Leases = "lease";

    /// <summary>Whether authentication is enabled, and its revision.</summary>
    public const string Auth = "auth";

    /// <summary>A name, and its <c>User</c>.</summary>
    public const string Users = "authUsers";

    /// <summary>A name, and its <c>Role</c>.</summary>
    public const string Roles = "authRoles";

    private const int RevisionBytes = 17;
    private const byte Separator = (byte)'_', Deleted = (byte)'t';
    private const uint LeaseIdTag = 0x08, LeaseTtlTag = 0x10, LeaseRemainingTag = 0x18;

    /// <summary>The buckets about the old cluster and its members, which a restore leaves behind.</summary>
    public static ImmutableArray<string> OfCluster { get; } = ["alarm", "cluster", "members", "members_removed"];

    /// <summary>In <see cref="Meta"/>: the last compaction that was asked for.</summary>
    public static ReadOnlySpan<byte> ScheduledCompaction => "scheduledCompactRev"u8;

    /// <summary>In <see cref="Meta"/>: the last compaction that has deleted all that it had to.</summary>
    public static ReadOnlySpan<byte> FinishedCompaction => "finishedCompactRev"u8;

    /// <summary>In <see cref="Meta"/>, since etcd 3.6: a text such as <c>3.6.0</c>.</summary>
    public static ReadOnlySpan<byte> StorageVersion => "storageVersion"u8;

    /// <summary>In <see cref="Auth"/>: one byte.</summary>
    public static ReadOnlySpan<byte> AuthEnabled => "authEnabled"u8;

    /// <summary>In <see cref="Auth"/>: a number.</summary>
    public static ReadOnlySpan<byte> AuthRevision => "authRevision"u8;

    /// <summary>Writes a number.</summary>
    public static byte[] Number(long number)
    {
        byte[] bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, number);
        return bytes;
    }

    /// <summary>Writes a revision.</summary>
    public static byte[] Revision(long main, int sub = 0, bool isTombstone = false)
    {
        byte[] bytes = new byte[RevisionBytes + (isTombstone ? 1 : 0)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, main);
        bytes[sizeof(long)] = Separator;
        BinaryPrimitives.WriteInt64BigEndian(bytes.AsSpan(sizeof(long) + 1), sub);
        if (isTombstone)
        {
            bytes[^1] = Deleted;
        }

        return bytes;
    }

    /// <summary>Reads a revision; null if the bytes are something else.</summary>
    public static (long Main, int Sub, bool IsTombstone)? ReadRevision(ReadOnlySpan<byte> bytes)
    {
        bool isTombstone = bytes.Length == RevisionBytes + 1 && bytes[^1] == Deleted;
        if ((bytes.Length != RevisionBytes && !isTombstone) || bytes[sizeof(long)] != Separator)
        {
            return null;
        }

        long main = BinaryPrimitives.ReadInt64BigEndian(bytes);
        long sub = BinaryPrimitives.ReadInt64BigEndian(bytes[(sizeof(long) + 1)..]);
        return main >= 0 && sub is >= 0 and <= int.MaxValue ? (main, (int)sub, isTombstone) : null;
    }

    /// <summary>Writes a lease, without what remains of it.</summary>
    /// <remarks><para>Unless it is told to make checkpoints, etcd would renew the lease by that remainder only, for
    /// ever.</para></remarks>
    public static byte[] Lease(long id, long ttl)
    {
        byte[] bytes = new byte[2 + CodedOutputStream.ComputeInt64Size(id) + CodedOutputStream.ComputeInt64Size(ttl)];
        using var output = new CodedOutputStream(bytes);
        output.WriteTag(LeaseIdTag);
        output.WriteInt64(id);
        output.WriteTag(LeaseTtlTag);
        output.WriteInt64(ttl);
        return bytes;
    }

    /// <summary>Reads a lease.</summary>
    /// <exception cref="InvalidProtocolBufferException">The bytes are something else.</exception>
    public static LeaseItem ReadLease(ReadOnlySpan<byte> bytes)
    {
        using var input = new CodedInputStream(bytes.ToArray());
        LeaseItem lease = default;
        for (uint tag = input.ReadTag(); tag != 0; tag = input.ReadTag())
        {
            switch (tag)
            {
                case LeaseIdTag:
                    lease = lease with { Id = input.ReadInt64() };
                    break;
                case LeaseTtlTag:
                    lease = lease with { Ttl = input.ReadInt64() };
                    break;
                case LeaseRemainingTag:
                    lease = lease with { Remaining = input.ReadInt64() };
                    break;
                default:
                    input.SkipLastField();
                    break;
            }
        }

        return lease;
    }
}
