using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>Turns a snapshot of this server into one of etcd. It reads the file twice: to check, then to copy.
/// </summary>
internal sealed class EtcdExport
{
    // A snapshot of 2 GiB makes some hundred runs, each with a buffer of 32 KiB while they are merged.
    private const int RunBytes = 16 << 20;

    private readonly Func<SnapshotReader> _open;
    private readonly CancellationToken _stop;
    private readonly List<BoltItem> _leases = [];
    private readonly List<User> _users = [];
    private readonly List<Role> _roles = [];
    private AuthStatusResponse _auth = new();
    private long _compactRevision;

    /// <summary>Reads and checks the whole snapshot.</summary>
    /// <param name="open">Opens it.</param>
    /// <param name="rootPassword">What root logs in to etcd with; null to leave it as it is.</param>
    /// <param name="stop">Gives up, here or in <see cref="WriteTo"/>.</param>
    /// <exception cref="ServerException">It is damaged, or root needs a password, or there is no root for it.
    /// </exception>
    public EtcdExport(Func<SnapshotReader> open, string? rootPassword, CancellationToken stop)
    {
        (_open, _stop) = (open, stop);
        using SnapshotReader reader = open();
        while (reader.TryRead(out SnapshotSection section, out ReadOnlySpan<byte> item))
        {
            stop.ThrowIfCancellationRequested();
            Take(section, item);
        }

        User? root = _users.Find(user => user.Name.ToStringUtf8() is AuthView.Root);
        if (rootPassword is not null)
        {
            root = root ?? throw new ServerException("AO-RFT-6025", "Nothing was written.");
            root.Password = ByteString.CopyFromUtf8(Bcrypt.Hash(rootPassword));
        }

        if (_auth.Enabled && root is not null && LosesPassword(root))
        {
            throw new ServerException("AO-RFT-6024", "Its password was set on this server, not on etcd.");
        }

        LostPasswords = [.. _users.Where(LosesPassword).Select(user => user.Name.ToStringUtf8())];
    }

    /// <summary>The revision of the store.</summary>
    public long Revision { get; private set; }

    /// <summary>The users who cannot log in to etcd until they get a new password.</summary>
    public ImmutableArray<string> LostPasswords { get; }

    /// <summary>Writes the file, and flushes it. Members and alarms are left out: etcd's restore adds its own.
    /// </summary>
    /// <param name="target">Empty.</param>
    /// <param name="scratch">Empty; holds the keys from before the compact revision while they are sorted.</param>
    public void WriteTo(IDiskFile target, IDiskFile scratch)
    {
        var writer = new BoltWriter(target);
        writer.Add(EtcdSchema.Changes, InOrderOfRevisions(new ItemSorter(scratch, RunBytes)));
        writer.Add(EtcdSchema.Meta, _compactRevision < 0 ? [] :
        [
            new(EtcdSchema.FinishedCompaction.ToArray(), EtcdSchema.Revision(_compactRevision)),
            new(EtcdSchema.ScheduledCompaction.ToArray(), EtcdSchema.Revision(_compactRevision)),
        ]);
        writer.Add(EtcdSchema.Leases, _leases.Order(BoltItem.ByKey));
        writer.Add(EtcdSchema.Auth,
        [
            new(EtcdSchema.AuthEnabled.ToArray(), new[] { _auth.Enabled ? (byte)1 : (byte)0 }),
            new(EtcdSchema.AuthRevision.ToArray(), EtcdSchema.Number((long)_auth.AuthRevision)),
        ]);
        writer.Add(EtcdSchema.Users, _users.Select(ItemOf).Order(BoltItem.ByKey));
        writer.Add(EtcdSchema.Roles, _roles.Select(ItemOf).Order(BoltItem.ByKey));
        foreach (string bucket in EtcdSchema.OfCluster)
        {
            writer.Add(bucket, []);
        }

        writer.Complete();
    }

    private void Take(SnapshotSection section, ReadOnlySpan<byte> item)
    {
        switch (section)
        {
            case SnapshotSection.Header:
                var numbers = new ByteReader(item);
                (Revision, _compactRevision) = (numbers.Int64(), numbers.Int64());
                break;
            case SnapshotSection.Leases:
                var lease = LeaseTimeToLiveResponse.Parser.ParseFrom(item);
                _leases.Add(new BoltItem(EtcdSchema.Number(lease.ID), EtcdSchema.Lease(lease.ID, lease.GrantedTTL)));
                break;
            case SnapshotSection.Auth:
                _auth = AuthStatusResponse.Parser.ParseFrom(item);
                break;
            case SnapshotSection.Users:
                _users.Add(User.Parser.ParseFrom(item));
                break;
            case SnapshotSection.Roles:
                _roles.Add(Role.Parser.ParseFrom(item));
                break;
            case SnapshotSection.Members or SnapshotSection.Alarms or SnapshotSection.Records:
                break;
            default:
                throw new ServerException(StorageErrors.NewerFormat, $"The snapshot has an unknown section {section}.");
        }
    }

    // A snapshot has what is older than the compact revision first and by keys; etcd wants all of it by revisions.
    private IEnumerable<BoltItem> InOrderOfRevisions(ItemSorter older)
    {
        using IEnumerator<Record> records = Records().GetEnumerator();
        bool hasMore = records.MoveNext();
        for (; hasMore && records.Current.Main < _compactRevision; hasMore = records.MoveNext())
        {
            older.Add(ItemOf(records.Current));
        }

        foreach (BoltItem item in older.Sorted())
        {
            _stop.ThrowIfCancellationRequested();
            yield return item;
        }

        for (; hasMore; hasMore = records.MoveNext())
        {
            yield return ItemOf(records.Current);
        }
    }

    private IEnumerable<Record> Records()
    {
        using SnapshotReader reader = _open();
        while (reader.TryRead(out SnapshotSection section, out ReadOnlySpan<byte> item))
        {
            _stop.ThrowIfCancellationRequested();
            foreach (Record record in section is SnapshotSection.Records ? Record.ReadAll(item) : [])
            {
                yield return record;
            }
        }
    }

    // etcd stores nothing but the key with a deletion.
    private static BoltItem ItemOf(Record record) => new(
        EtcdSchema.Revision(record.Main, record.Sub, record.IsTombstone),
        record.IsTombstone ? record.Encoded[..record.EncodedKey.Length] : record.Encoded);

    private static BoltItem ItemOf(Role role) => new(role.Name.Memory, role.ToByteArray());

    // With an empty hash and without the option, etcd refuses every login, and lets root set a password.
    private static BoltItem ItemOf(User user) => new(user.Name.Memory, new User
    {
        Name = user.Name,
        Password = LosesPassword(user) ? ByteString.Empty : user.Password,
        Roles = { user.Roles },
        Options = new UserAddOptions { NoPassword = user.Password.IsEmpty },
    }.ToByteArray());

    private static bool LosesPassword(User user) =>
        !user.Password.IsEmpty && !Bcrypt.IsHash(user.Password.ToStringUtf8());
}
