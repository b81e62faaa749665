using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Wal;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>Opens a data folder: everything is read and compared before anything is changed.</summary>
internal static class MemberRecovery
{
    /// <summary>Whose folder it is; null if it is new.</summary>
    public static MemberIdentity? IdentityOf(IDisk disk, string folder)
    {
        var paths = new DataFolder(folder);
        ImmutableArray<WalSegment> segments = WalSegment.Of(paths.List(disk).Wal);
        return segments.IsEmpty ? null : WalScan.IdentityOf(disk, paths.Wal, segments[^1]);
    }

    /// <summary>Reads the log, mends what a power cut has left, and goes on with it.</summary>
    /// <param name="disk">Where it is.</param>
    /// <param name="folder">Locked.</param>
    /// <param name="identity">Whose it must be.</param>
    /// <param name="options">How much is kept.</param>
    /// <param name="recovered">What was there.</param>
    public static WalLog Run(
        IDisk disk, DataFolder folder, MemberIdentity identity, MemberDiskOptions options, out RecoveredLog recovered)
    {
        (ImmutableArray<string> wal, ImmutableArray<string> snap) = folder.List(disk);
        ImmutableArray<WalSegment> segments = WalSegment.Of(wal);
        if (segments.IsEmpty)
        {
            DemandNoSnapshot(folder, snap);
            segments = [Begin(disk, folder, new WalStart(identity, 1, 0, default, []), options)];
        }

        MemberIdentity found = WalScan.IdentityOf(disk, folder.Wal, segments[^1]);
        if (found != identity)
        {
            throw new ServerException("AO-RFT-6008", $"{folder.Path} belongs to {found}, but this is {identity}.");
        }

        recovered = Scan(disk, folder, segments, snap, out WalScan scan, out WalReplay replay);

        // Nothing was changed up to here. A process that was killed may have left a name that only the system's memory
        // knows; what is written to that file now must not be lost with it.
        disk.FlushFolder(folder.Wal);
        var log = new WalLog(disk, folder.Wal, identity, options, segments, scan, replay);
        Delete(disk, folder.Wal, wal.Except(segments.Select(segment => segment.Name), StringComparer.Ordinal));
        Delete(disk, folder.Snap, snap.Except(replay.Snapshots.Select(kept => kept.FileName), StringComparer.Ordinal));
        return log;
    }

    /// <summary>Reads what <see cref="Run"/> would find, and changes nothing.</summary>
    public static RecoveredLog Read(IDisk disk, DataFolder folder)
    {
        (ImmutableArray<string> wal, ImmutableArray<string> snap) = folder.List(disk);
        ImmutableArray<WalSegment> segments = WalSegment.Of(wal);
        if (segments.IsEmpty)
        {
            DemandNoSnapshot(folder, snap);
            return new RecoveredLog(default, SnapshotMeta.None, [], []);
        }

        return Scan(disk, folder, segments, snap, out _, out _);
    }

    /// <summary>Begins a log. The folder is its member's as soon as it has its first record.</summary>
    public static WalSegment Begin(
        IDisk disk, DataFolder folder, WalStart start, MemberDiskOptions options, ulong sequence = 0)
    {
        disk.CreateFolder(folder.Wal);
        disk.CreateFolder(folder.Snap);
        var first = new WalSegment(sequence, start.FirstIndex);
        WalFile.Create(disk, folder.Wal, first, start, options.ReservedBytes).Dispose();
        return first;
    }

    /// <summary>Opens a snapshot that the log names.</summary>
    public static SnapshotReader Open(IDisk disk, DataFolder folder, SnapshotId snapshot)
    {
        string path = Path.Combine(folder.Snap, snapshot.FileName);
        IDiskFile file = disk.Open(path, FileAccess.Read)
            ?? throw StorageErrors.Damaged(path, 0, "it has disappeared.");
        return new SnapshotReader(file, path);
    }

    private static void DemandNoSnapshot(DataFolder folder, ImmutableArray<string> snap)
    {
        if (snap.FirstOrDefault(name => SnapshotId.Parse(name) is not null) is { } orphan)
        {
            throw StorageErrors.Damaged(folder.Wal, 0, $"the log is missing, but there is a snapshot, {orphan}.");
        }
    }

    private static RecoveredLog Scan(
        IDisk disk,
        DataFolder folder,
        ImmutableArray<WalSegment> segments,
        ImmutableArray<string> snap,
        out WalScan scan,
        out WalReplay replay)
    {
        replay = new WalReplay(snap);
        scan = new WalScan(disk, folder.Wal, segments, replay);
        scan.ReadAll();
        SnapshotMeta snapshot = SnapshotOf(disk, folder, replay);
        return new RecoveredLog(
            replay.State, snapshot, [.. replay.Entries], Repairs(folder, segments[^1], scan, replay));
    }

    private static SnapshotMeta SnapshotOf(IDisk disk, DataFolder folder, WalReplay replay)
    {
        if (replay.FindGap() is { } gap)
        {
            throw StorageErrors.Damaged(folder.Wal, 0, gap);
        }

        if (replay.Snapshots is not [.., var newest])
        {
            return SnapshotMeta.None;
        }

        using SnapshotReader reader = Open(disk, folder, newest);
        return reader.Meta;
    }

    private static ImmutableArray<string> Repairs(DataFolder folder, WalSegment last, WalScan scan, WalReplay replay)
    {
        ImmutableArray<string> repairs = [];
        if (scan.Tail == WalTail.Torn)
        {
            string path = Path.Combine(folder.Wal, last.Name);
            repairs = [$"AO-RFT-6003  {path} was truncated at offset {scan.End}, after entry {replay.NextIndex - 1}."];
        }

        return replay.Missing is null
            ? repairs
            : repairs.Add($"AO-RFT-6012  {replay.Missing.FileName} is missing: started from the snapshot before it.");
    }

    /// <summary>Files that were never finished, or whose deletion a power cut has undone.</summary>
    private static void Delete(IDisk disk, string folder, IEnumerable<string> names)
    {
        foreach (string name in names)
        {
            disk.Delete(Path.Combine(folder, name));
        }
    }
}
