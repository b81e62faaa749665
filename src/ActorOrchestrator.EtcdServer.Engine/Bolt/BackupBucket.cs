using System.Buffers.Binary;
using ActorOrchestrator.EtcdServer.Leases;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>The bucket in which a backup of this server has what etcd has no place for.</summary>
/// <remarks><para>etcd ignores the bucket, and carries it along into its own snapshots, where it is out of date. So it
/// counts only in a file that no transaction has changed.</para></remarks>
internal static class BackupBucket
{
    public const string Name = "ao";

    // Followed by the id of a lease: what remains of it. In etcd's own field, that would shorten every renewal.
    private static ReadOnlySpan<byte> Remainder => "remainder/"u8;

    private static ReadOnlySpan<byte> Unconfirmed => "unconfirmed"u8;

    /// <summary>Whether a file is a backup of this server, as it was sent.</summary>
    public static bool IsIn(BoltReader file) => file.Txn == BoltWriter.Txn && file.Has(Name);

    /// <summary>Whether a member without a leader has sent the file.</summary>
    public static bool IsUnconfirmed(BoltReader file) => IsIn(file) && file.Find(Name, Unconfirmed) is not null;

    /// <summary>What the bucket holds, in the order of its keys.</summary>
    public static IEnumerable<BoltItem> Items(ImmutableArray<LeaseItem> leases, bool isConfirmed)
    {
        foreach (LeaseItem lease in leases.Where(lease => lease.Remaining != 0).OrderBy(lease => (ulong)lease.Id))
        {
            byte[] key = [.. Remainder, .. EtcdSchema.Number(lease.Id)];
            yield return new BoltItem(key, EtcdSchema.Number(lease.Remaining));
        }

        if (!isConfirmed)
        {
            yield return new BoltItem(Unconfirmed.ToArray(), default);
        }
    }

    /// <summary>What remains of leases, in seconds by their ids.</summary>
    /// <exception cref="ServerException">The file is damaged.</exception>
    public static Dictionary<long, long> Remainders(BoltReader file)
    {
        Dictionary<long, long> remainders = [];
        foreach (BoltItem item in IsIn(file) ? file.Items(Name) : [])
        {
            if (!item.Key.Span.StartsWith(Remainder))
            {
                continue;
            }

            if (item.Key.Length != Remainder.Length + sizeof(long) || item.Value.Length != sizeof(long))
            {
                throw file.Damaged("the remainder of a lease is invalid.");
            }

            long id = BinaryPrimitives.ReadInt64BigEndian(item.Key.Span[Remainder.Length..]);
            remainders[id] = BinaryPrimitives.ReadInt64BigEndian(item.Value.Span);
        }

        return remainders;
    }
}
