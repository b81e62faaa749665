using System.Buffers.Binary;
using ActorOrchestrator.EtcdServer.Bolt;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>A backup of this server or of etcd, as <c>snapshot save</c> of any client of etcd has written it.</summary>
/// <param name="Revision">Of the store.</param>
/// <param name="Changes">How many changes of keys are in it, those of the past included.</param>
internal sealed record Backup(long Revision, long Changes)
{
    /// <summary>Whether a file that begins so is one of this server.</summary>
    public static bool IsOurs(ReadOnlySpan<byte> start) => start.StartsWith(FileStart.Snapshot);

    /// <summary>Reads all of one. The digest behind a file of etcd is the caller's to compare.</summary>
    /// <exception cref="ServerException">It is damaged, or something else.</exception>
    public static Backup Read(string path, CancellationToken stop)
    {
        using IDiskFile file = Open(path);
        if (!IsOurs(file))
        {
            var import = new EtcdImport(file, path, stop);
            return new Backup(import.Revision, import.Changes);
        }

        using var reader = new SnapshotReader(Open(path), path, checksDigest: true);
        long revision = 0, changes = 0;
        while (reader.TryRead(out SnapshotSection section, out ReadOnlySpan<byte> item))
        {
            stop.ThrowIfCancellationRequested();
            revision = section is SnapshotSection.Header ? BinaryPrimitives.ReadInt64LittleEndian(item) : revision;
            changes += section is SnapshotSection.Records ? Record.ReadAll(item).Count : 0;
        }

        return new Backup(revision, changes);
    }

    /// <summary>Makes it the data folder of one member of a new cluster. Each member restores the same file.</summary>
    /// <param name="path">The file. The digest behind a file of etcd is the caller's to compare.</param>
    /// <param name="options">Of the member; the folder is absent or empty, and is so again after a failure.</param>
    /// <param name="stop">Gives up.</param>
    /// <returns>The leases that were missing from a file of etcd although it has keys of theirs.</returns>
    /// <exception cref="ServerException">The file is damaged, or the folder is not empty.</exception>
    public static ImmutableArray<long> Restore(string path, EtcdServerOptions options, CancellationToken stop)
    {
        string folder = options.DataDir ?? throw new ArgumentException("There is no data folder.", nameof(options));
        SnapshotImport.EnsureEmpty(new FileDisk(), folder);
        string created = Directory.Exists(folder) ? new DataFolder(folder).Member : folder;
        try
        {
            return Fill(path, folder, options, stop);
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

    /// <summary>Reads all of one of this server, to write it in the format of etcd.</summary>
    /// <inheritdoc cref="EtcdExport(Func{SnapshotReader}, string?, CancellationToken)"/>
    public static EtcdExport Export(string path, string? rootPassword, CancellationToken stop) =>
        new(() => new SnapshotReader(Open(path), path), rootPassword, stop);

    private static ImmutableArray<long> Fill(
        string path, string folder, EtcdServerOptions options, CancellationToken stop)
    {
        var disk = new FileDisk();
        (MemberIdentity identity, ImmutableArray<Member> members) = Founding.Of(options);
        var conf = ConfState.Of([.. members.Select(member => member.ID)]);
        using IDiskFile file = Open(path);
        if (IsOurs(file))
        {
            // Alarms are those of members that the new cluster does not have.
            var replaced = new Dictionary<SnapshotSection, ImmutableArray<ReadOnlyMemory<byte>>>
            {
                [SnapshotSection.Members] = [.. members.Select(member => member.ToByteArray())],
                [SnapshotSection.Alarms] = [],
            };
            SnapshotImport.Restore(disk, path, folder, identity, conf, replaced);
            return [];
        }

        // Any index will do that is the same on all members, and above the 1 that an empty cluster begins with.
        var import = new EtcdImport(file, path, stop);
        var meta = new SnapshotMeta(import.Revision + 1, Term: 1, conf);
        SnapshotImport.Create(disk, folder, identity, meta, writer => import.WriteTo(writer, members));
        return import.MissingLeases;
    }

    private static IDiskFile Open(string path) =>
        new FileDisk().Open(path, FileAccess.Read) ?? throw StorageErrors.Damaged(path, 0, "there is no such file.");

    private static bool IsOurs(IDiskFile file)
    {
        Span<byte> start = stackalloc byte[FileStart.Bytes];
        return IsOurs(start[..file.Read(start, 0)]);
    }
}
