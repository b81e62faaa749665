using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Snapshots;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>Turns what a store holds into a snapshot of etcd.</summary>
/// <remarks><para>The file names no storage version, so every etcd from 3.4 on takes it. Members and alarms are left
/// out: a restore adds its own.</para></remarks>
internal static class EtcdExport
{
    /// <summary>A backup: what etcd would store, and in a bucket of its own what only this server keeps.</summary>
    /// <param name="content">Of the member.</param>
    /// <param name="isConfirmed">Whether a leader has confirmed that no acknowledged write is missing.</param>
    public static BoltWriter Backup(StoreContent content, bool isConfirmed) =>
        new([.. BucketsOf(content), (BackupBucket.Name, BackupBucket.Items(content.Leases, isConfirmed))]);

    /// <summary>An export: nothing but what etcd would store, and never without a way in for root.</summary>
    /// <param name="content">Of a backup.</param>
    /// <exception cref="ServerException">Root needs a password.</exception>
    public static BoltWriter Export(StoreContent content) =>
        content.Auth.IsEnabled && LockedOut(content.Auth).Contains(AuthView.Root, StringComparer.Ordinal)
            ? throw new ServerException("AO-RFT-6024", "Its password is not hashed with bcrypt.")
            : new(BucketsOf(content));

    /// <summary>The same content, with another password for root.</summary>
    /// <exception cref="ServerException">There is no root.</exception>
    public static StoreContent WithRootPassword(StoreContent content, string password)
    {
        User root = content.Auth.Users.FirstOrDefault(user => user.Name.ToStringUtf8() is AuthView.Root)
            ?? throw new ServerException("AO-RFT-6025", "Nothing was written.");
        User changed = root.Clone();
        changed.Password = ByteString.CopyFromUtf8(Bcrypt.Hash(password));
        return content with { Auth = content.Auth with { Users = content.Auth.Users.Replace(root, changed) } };
    }

    /// <summary>The users who cannot log in to etcd until they get a new password.</summary>
    public static ImmutableArray<string> LockedOut(AuthImage auth) =>
    [
        .. auth.Users.Where(user => !user.Password.IsEmpty && !Bcrypt.IsHash(user.Password.ToStringUtf8()))
            .Select(user => user.Name.ToStringUtf8()),
    ];

    private static IEnumerable<(string Name, IEnumerable<BoltItem> Items)> BucketsOf(StoreContent content)
    {
        BoltItem[] compaction = content.CompactRevision < 0 ? [] :
        [
            new(EtcdSchema.FinishedCompaction.ToArray(), EtcdSchema.Revision(content.CompactRevision)),
            new(EtcdSchema.ScheduledCompaction.ToArray(), EtcdSchema.Revision(content.CompactRevision)),
        ];
        BoltItem[] auth =
        [
            new(EtcdSchema.AuthEnabled.ToArray(), new[] { content.Auth.IsEnabled ? (byte)1 : (byte)0 }),
            new(EtcdSchema.AuthRevision.ToArray(), EtcdSchema.Number(content.Auth.Revision)),
        ];
        IEnumerable<BoltItem> leases = content.Leases.OrderBy(lease => (ulong)lease.Id)
            .Select(lease => new BoltItem(EtcdSchema.Number(lease.Id), EtcdSchema.Lease(lease.Id, lease.Ttl)));
        return
        [
            (EtcdSchema.Changes, InOrderOfRevisions(content).Select(ItemOf)),
            (EtcdSchema.Meta, compaction),
            (EtcdSchema.Leases, leases),
            (EtcdSchema.Auth, auth),
            (EtcdSchema.Users, content.Auth.Users.Select(ItemOf).Order(BoltItem.ByKey)),
            (EtcdSchema.Roles, content.Auth.Roles.Select(ItemOf).Order(BoltItem.ByKey)),
            .. EtcdSchema.OfCluster.Select(name => (name, Enumerable.Empty<BoltItem>())),
        ];
    }

    // A store has what is older than the compact revision first and by keys; etcd wants all of it by revisions.
    private static IEnumerable<Record> InOrderOfRevisions(StoreContent content)
    {
        List<Record> older = [.. content.Records.TakeWhile(record => record.Main < content.CompactRevision)];
        older.Sort(static (one, other) => (one.Main, one.Sub).CompareTo((other.Main, other.Sub)));
        return older.Concat(content.Records.Skip(older.Count));
    }

    // etcd stores nothing but the key with a deletion.
    private static BoltItem ItemOf(Record record) => new(
        EtcdSchema.Revision(record.Main, record.Sub, record.IsTombstone),
        record.IsTombstone ? record.Encoded[..record.EncodedKey.Length] : record.Encoded);

    private static BoltItem ItemOf(Role role) => new(role.Name.Memory, role.ToByteArray());

    // With a hash that is not bcrypt's, etcd refuses every login, and lets root set a password.
    private static BoltItem ItemOf(User user) => new(user.Name.Memory, new User
    {
        Name = user.Name,
        Password = user.Password,
        Roles = { user.Roles },
        Options = new UserAddOptions { NoPassword = user.Password.IsEmpty },
    }.ToByteArray());
}
