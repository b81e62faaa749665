using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Storage;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Snapshots;

/// <summary>What a backup carries from one cluster to the next, in whichever format. Members, alarms and the ids of
/// the old cluster stay behind.</summary>
/// <param name="Revision">Of the store.</param>
/// <param name="CompactRevision">−1 for none.</param>
/// <param name="Leases">In any order.</param>
/// <param name="Auth">Users and roles.</param>
/// <param name="Records">First what the compaction has left, in any order; then the changes since, by revisions. They
/// are enumerated several times, and may be read from a file each time.</param>
internal sealed record StoreContent(
    long Revision, long CompactRevision, ImmutableArray<LeaseItem> Leases, AuthImage Auth, IEnumerable<Record> Records)
{
    // A call for each record would take longer than writing it.
    private const int BlockBytes = 64 << 10;

    /// <summary>Reads and checks a whole snapshot. Its records stay in the file.</summary>
    /// <param name="open">Opens it.</param>
    /// <param name="stop">Gives up, here or while the records are read.</param>
    /// <exception cref="ServerException">It is damaged, or of a newer version.</exception>
    public static StoreContent Read(Func<SnapshotReader> open, CancellationToken stop)
    {
        (long revision, long compactRevision) = (1, -1);
        List<LeaseItem> leases = [];
        List<User> users = [];
        List<Role> roles = [];
        AuthStatusResponse status = new();

        using SnapshotReader reader = open();
        while (reader.TryRead(out SnapshotSection section, out ReadOnlySpan<byte> item))
        {
            stop.ThrowIfCancellationRequested();
            switch (section)
            {
                case SnapshotSection.Header:
                    var numbers = new ByteReader(item);
                    (revision, compactRevision) = (numbers.Int64(), numbers.Int64());
                    break;
                case SnapshotSection.Leases:
                    var lease = LeaseTimeToLiveResponse.Parser.ParseFrom(item);
                    leases.Add(new LeaseItem(lease.ID, lease.GrantedTTL, lease.TTL));
                    break;
                case SnapshotSection.Auth:
                    status = AuthStatusResponse.Parser.ParseFrom(item);
                    break;
                case SnapshotSection.Users:
                    users.Add(User.Parser.ParseFrom(item));
                    break;
                case SnapshotSection.Roles:
                    roles.Add(Role.Parser.ParseFrom(item));
                    break;
                case SnapshotSection.Members or SnapshotSection.Alarms or SnapshotSection.Records:
                    break;
                default:
                    throw new ServerException(
                        StorageErrors.NewerFormat, $"The snapshot has an unknown section {section}.");
            }
        }

        var auth = new AuthImage(status.Enabled, (long)status.AuthRevision, [.. users], [.. roles]);
        return new StoreContent(revision, compactRevision, [.. leases], auth, RecordsOf(open, stop));
    }

    /// <summary>The same keys at a higher revision, which is also the compact revision: whoever watches or reads at a
    /// revision of the old cluster is told that it is compacted.</summary>
    /// <param name="revisions">Added to the revision; 1 or more.</param>
    public StoreContent Bump(long revisions)
    {
        Dictionary<ByteString, (long Main, int Sub)> newest = [];
        foreach (Record record in Records)
        {
            newest[ByteString.CopyFrom(record.KeySpan)] = (record.Main, record.Sub);
        }

        long bumped = checked(Revision + revisions);
        return this with
        {
            Revision = bumped,
            CompactRevision = bumped,
            Records = Records.Where(record => !record.IsTombstone
                && newest[UnsafeByteOperations.UnsafeWrap(record.Key)] == (record.Main, record.Sub)),
        };
    }

    /// <summary>The SHA-256 of all of it: members that begin with the same digest begin with the same store.</summary>
    public byte[] Digest()
    {
        using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        byte[] head = new byte[1 + sizeof(int)];
        foreach ((SnapshotSection section, ReadOnlyMemory<byte> item) in Items([], [], []))
        {
            head[0] = (byte)section;
            BinaryPrimitives.WriteInt32LittleEndian(head.AsSpan(1), item.Length);
            digest.AppendData(head);
            digest.AppendData(item.Span);
        }

        return digest.GetHashAndReset();
    }

    /// <summary>Writes the first snapshot of a new cluster.</summary>
    /// <param name="writer">Has no item yet.</param>
    /// <param name="members">Of the new cluster.</param>
    public void WriteTo(SnapshotWriter writer, IEnumerable<Member> members)
    {
        foreach ((SnapshotSection section, ReadOnlyMemory<byte> item) in Items(members, [], []))
        {
            writer.Add(section, item.Span);
        }
    }

    /// <summary>The items of a snapshot. Each is valid until the next one is asked for.</summary>
    /// <param name="members">Of the cluster; a removed one has only its id.</param>
    /// <param name="alarms">Those that restrict the cluster.</param>
    /// <param name="headerTail">Follows the revisions in the header.</param>
    public IEnumerable<(SnapshotSection Section, ReadOnlyMemory<byte> Item)> Items(
        IEnumerable<Member> members, IEnumerable<AlarmMember> alarms, byte[] headerTail)
    {
        byte[] header = new byte[(2 * sizeof(long)) + headerTail.Length];
        var numbers = new ByteWriter(header);
        numbers.Int64(Revision);
        numbers.Int64(CompactRevision);
        numbers.Bytes(headerTail);

        // The lease's remainder stands in the field that answers show it in.
        IEnumerable<IMessage> leases = Leases.OrderBy(lease => lease.Id).Select(
            lease => new LeaseTimeToLiveResponse { ID = lease.Id, GrantedTTL = lease.Ttl, TTL = lease.Remaining });
        var status = new AuthStatusResponse { Enabled = Auth.IsEnabled, AuthRevision = (ulong)Auth.Revision };

        return Encode(SnapshotSection.Members, members)
            .Prepend((SnapshotSection.Header, header))
            .Concat(Encode(SnapshotSection.Alarms, alarms))
            .Concat(Encode(SnapshotSection.Leases, leases))
            .Concat(Blocks())
            .Concat(Encode(SnapshotSection.Auth, [status]))
            .Concat(Encode(SnapshotSection.Users, Auth.Users))
            .Concat(Encode(SnapshotSection.Roles, Auth.Roles));
    }

    private static IEnumerable<Record> RecordsOf(Func<SnapshotReader> open, CancellationToken stop)
    {
        using SnapshotReader reader = open();
        while (reader.TryRead(out SnapshotSection section, out ReadOnlySpan<byte> item))
        {
            stop.ThrowIfCancellationRequested();
            foreach (Record record in section is SnapshotSection.Records ? Record.ReadAll(item) : [])
            {
                yield return record;
            }
        }
    }

    private static IEnumerable<(SnapshotSection, ReadOnlyMemory<byte>)> Encode(
        SnapshotSection section, IEnumerable<IMessage> messages) =>
        messages.Select(message => (section, (ReadOnlyMemory<byte>)message.ToByteArray()));

    private IEnumerable<(SnapshotSection, ReadOnlyMemory<byte>)> Blocks()
    {
        var block = new ArrayBufferWriter<byte>();
        foreach (Record record in Records)
        {
            record.WriteTo(block);
            if (block.WrittenCount >= BlockBytes)
            {
                yield return (SnapshotSection.Records, block.WrittenMemory);
                block.ResetWrittenCount();
            }
        }

        yield return (SnapshotSection.Records, block.WrittenMemory);
    }
}
