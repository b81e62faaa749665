using ActorOrchestrator.EtcdServer.Bolt;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Something that a cluster can be restored from, read and checked.</summary>
internal sealed class Backup : IDisposable
{
    private readonly IDiskFile? _file;

    private Backup(BackupKind kind, StoreContent content, long changes, IDiskFile? file = null) =>
        (Kind, Content, Changes, _file) = (kind, content, changes, file);

    public BackupKind Kind { get; }

    /// <summary>What it holds; valid until it is disposed.</summary>
    public StoreContent Content { get; }

    /// <summary>How many changes of keys are in it, those of the past included.</summary>
    public long Changes { get; }

    /// <summary>Whether a member without a leader has sent it.</summary>
    public bool IsUnconfirmed { get; private init; }

    /// <inheritdoc cref="StoppedMember.IsCorrupt"/>
    public bool IsCorrupt { get; private init; }

    /// <summary>The member of a folder whose cluster has no other.</summary>
    public Member? OnlyMember { get; private init; }

    /// <summary>The leases that are missing from a file of etcd although it has keys of theirs.</summary>
    public ImmutableArray<long> MissingLeases { get; private init; } = [];

    /// <summary>Whether a file that begins so is a <see cref="BackupKind.MemberSnapshot"/>.</summary>
    public static bool IsMemberSnapshot(ReadOnlySpan<byte> start) => start.StartsWith(FileStart.Snapshot);

    /// <summary>Reads all of a file. The digest behind it is the caller's to compare.</summary>
    /// <exception cref="ServerException">It is damaged, or something else.</exception>
    public static Backup OpenFile(string path, CancellationToken stop)
    {
        if (IsMemberSnapshot(path))
        {
            var content = StoreContent.Read(() => new SnapshotReader(Open(path), path), stop);
            return new Backup(BackupKind.MemberSnapshot, content, content.Records.LongCount());
        }

        IDiskFile file = Open(path);
        try
        {
            var import = new EtcdImport(file, path, stop);
            var buckets = new BoltReader(file, path);
            BackupKind kind = BackupBucket.IsIn(buckets) ? BackupKind.Backup : BackupKind.Etcd;
            return new Backup(kind, import.Content, import.Changes, file)
            {
                IsUnconfirmed = BackupBucket.IsUnconfirmed(buckets),
                MissingLeases = import.MissingLeases,
            };
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Reads the data folder of a stopped member with its whole log, and changes nothing in it.</summary>
    /// <exception cref="ServerException">It is in use, damaged, or has no data.</exception>
    public static Backup OpenFolder(string folder, CancellationToken stop)
    {
        try
        {
            using IDisposable? held = FolderReadLock.Take(new DataFolder(folder));
            var disk = new FileDisk();
            var self = new Member { ID = MemberDisk.IdentityOf(disk, folder)?.MemberId ?? 0 };
            var member = StoppedMember.Read(disk, folder, self, ServerParts.Clock, stop);
            return new Backup(BackupKind.Folder, member.Content, member.Content.Records.LongCount())
            {
                IsCorrupt = member.IsCorrupt,
                OnlyMember = member.IsAlone ? member.Members.Find(self.ID) : null,
            };
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            throw StorageErrors.Of(failed);
        }
    }

    /// <summary>What a file that was just saved says of itself, without reading its keys.</summary>
    /// <returns>Whether its member had no leader, and the users who could not log in to etcd.</returns>
    public static (bool IsUnconfirmed, ImmutableArray<string> LockedOut) Peek(string path)
    {
        if (IsMemberSnapshot(path))
        {
            return (false, []);
        }

        using IDiskFile file = Open(path);
        var buckets = new BoltReader(file, path);
        return BackupBucket.IsIn(buckets)
            ? (BackupBucket.IsUnconfirmed(buckets), EtcdExport.LockedOut(new EtcdDatabase(buckets).ReadAuth()))
            : (false, []);
    }

    /// <summary>Makes the data folder of one member of a new cluster. Each member restores the same content.</summary>
    /// <param name="content">Of a backup.</param>
    /// <param name="options">Of the member; the folder is absent or empty, and is so again after a failure.</param>
    /// <exception cref="ServerException">The folder is not empty, or cannot be written.</exception>
    public static void Restore(StoreContent content, EtcdServerOptions options)
    {
        string folder = options.DataDir ?? throw new ArgumentException("There is no data folder.", nameof(options));
        (MemberIdentity identity, ImmutableArray<Member> members) = Founding.OfRestored(options, content);
        string created = Directory.Exists(folder) ? new DataFolder(folder).Member : folder;
        var disk = new FileDisk();
        SnapshotImport.EnsureEmpty(disk, folder);
        try
        {
            SnapshotImport.Create(disk, folder, identity, members, content);
        }
        catch (Exception failed) when (
            failed is not ServerException { Code: SnapshotImport.NotEmpty } && Directory.Exists(created))
        {
            // Half a folder would be refused by the next restore, or start as an empty member. One that another
            // process has filled since the first look is not ours to delete.
            Directory.Delete(created, recursive: true);
            throw;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _file?.Dispose();

    private static IDiskFile Open(string path) =>
        new FileDisk().Open(path, FileAccess.Read) ?? throw StorageErrors.Damaged(path, 0, "there is no such file.");

    private static bool IsMemberSnapshot(string path)
    {
        using IDiskFile file = Open(path);
        Span<byte> start = stackalloc byte[FileStart.Bytes];
        return IsMemberSnapshot(start[..file.Read(start, 0)]);
    }
}

/// <summary>What a cluster can be restored from.</summary>
internal enum BackupKind
{
    /// <summary>A file that this server has sent.</summary>
    Backup,

    /// <summary>A file that etcd has sent or changed, or an export.</summary>
    Etcd,

    /// <summary>A file from <c>member/snap</c>, or a backup of version 0.2.0 or older: they have one format.</summary>
    MemberSnapshot,

    /// <summary>The data folder of a stopped member.</summary>
    Folder,
}
