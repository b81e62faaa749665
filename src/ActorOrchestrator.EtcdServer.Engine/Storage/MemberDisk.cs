using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Wal;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>The data folder of a member: its log and its snapshots.</summary>
/// <remarks>
/// <para><see cref="Append"/> and <see cref="Mark"/> are called by one thread at a time, everything else by any, beside
/// them.</para>
/// <para>Once one of these two has thrown, they always throw: a flush that failed says nothing about what the next one
/// would write. The folder can be opened again.</para>
/// </remarks>
internal sealed class MemberDisk : IDisposable
{
    private readonly IDisk _disk;
    private readonly DataFolder _folder;
    private readonly IDisposable _held;
    private readonly WalLog _log;
    private volatile SnapshotId? _newest;
    private ServerException? _failure;
    private int _begun;

    private MemberDisk(IDisk disk, DataFolder folder, IDisposable held, WalLog log)
    {
        _disk = disk;
        _folder = folder;
        _held = held;
        _log = log;
        _newest = log.Snapshots.IsEmpty ? null : log.Snapshots[^1];
    }

    /// <summary>Written to the log since the last mark.</summary>
    public long LogBytes => _log.BytesSinceMark;

    /// <summary>Whose folder it is. Reads only, and needs no lock.</summary>
    /// <returns>Null if it is new.</returns>
    public static MemberIdentity? IdentityOf(IDisk disk, string folder) => MemberRecovery.IdentityOf(disk, folder);

    /// <summary>Opens a folder, or makes it.</summary>
    /// <param name="disk">Where it is.</param>
    /// <param name="folder">The data folder; what is in it stands below <c>member/</c>.</param>
    /// <param name="identity">Given to a new folder, compared with that of an old one.</param>
    /// <param name="options">How much is kept.</param>
    /// <param name="recovered">What was there. Not kept by this class.</param>
    /// <exception cref="ServerException">It cannot be opened; the message says why and what to do.</exception>
    public static MemberDisk Open(
        IDisk disk, string folder, MemberIdentity identity, MemberDiskOptions options, out RecoveredLog recovered)
    {
        var paths = new DataFolder(folder);
        try
        {
            disk.CreateFolder(paths.Member);
            IDisposable held = Lock(disk, paths);
            try
            {
                WalLog log = MemberRecovery.Run(disk, paths, identity, options, out recovered);
                return new MemberDisk(disk, paths, held, log);
            }
            catch
            {
                held.Dispose();
                throw;
            }
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            throw StorageErrors.Of(failed);
        }
    }

    /// <summary>Writes to the log: one write, and one flush if asked for.</summary>
    /// <param name="state">Null if it has not changed.</param>
    /// <param name="entries">Without gaps; the first may replace entries from its index on.</param>
    /// <param name="sync">Whether all that was appended must be on the disk on return.</param>
    /// <exception cref="ServerException">The disk failed, now or before: the member must stop.</exception>
    public void Append(HardState? state, ReadOnlySpan<Entry> entries, bool sync)
    {
        ThrowIfFailed();
        try
        {
            if (state is not null || !entries.IsEmpty)
            {
                _log.Append(state, entries);
            }

            if (sync)
            {
                _log.Flush();
            }
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            throw _failure = StorageErrors.Of(failed);
        }
    }

    /// <summary>Begins a snapshot of the own store.</summary>
    /// <exception cref="ServerException">It cannot be written; the member can go on.</exception>
    public SnapshotWriter BeginSnapshot(SnapshotMeta meta) => new(ReceiveSnapshot(), meta);

    /// <summary>Begins to take over the image of another member.</summary>
    /// <exception cref="ServerException">It cannot be written; the member can go on.</exception>
    public SnapshotReceiver ReceiveSnapshot() =>
        new(_disk, _folder.Snap, $"{Interlocked.Increment(ref _begun)}{SnapshotId.Extension}");

    /// <summary>Makes a snapshot that is complete the one to start from, and deletes what is not needed any more. Does
    /// nothing if a newer one was marked.</summary>
    /// <param name="meta">The snapshot's.</param>
    /// <param name="replacesLog">Whether the log begins anew above it: for a snapshot that Raft has installed.</param>
    /// <exception cref="ServerException">The disk failed, now or before: the member must stop.</exception>
    public void Mark(SnapshotMeta meta, bool replacesLog)
    {
        ThrowIfFailed();
        if (meta.Index <= _newest?.Index)
        {
            return;
        }

        var snapshot = new SnapshotId(meta.Term, meta.Index);
        try
        {
            using IDiskFile complete = _disk.Open(Path.Combine(_folder.Snap, snapshot.FileName), FileAccess.Read)
                ?? throw new ArgumentException($"The snapshot {snapshot.FileName} is not complete.", nameof(meta));
            _log.Append(new WalMark(snapshot, replacesLog));
            _newest = snapshot;
            _log.Release();
            DeleteSnapshotsBelow(snapshot);
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            throw _failure = StorageErrors.Of(failed);
        }
    }

    /// <summary>Reads the snapshot that was marked last.</summary>
    /// <returns>Null if there is none.</returns>
    /// <exception cref="ServerException">It is damaged.</exception>
    public SnapshotReader? OpenSnapshot() =>
        OpenNewest(out string path) is { } file ? new SnapshotReader(file, path) : null;

    /// <summary>Lets the folder go. What was not flushed is up to the system.</summary>
    public void Dispose()
    {
        _log.Dispose();
        _held.Dispose();
    }

    /// <summary>Takes a folder for this process.</summary>
    /// <exception cref="ServerException">It is in use, or cannot be locked.</exception>
    public static IDisposable Lock(IDisk disk, DataFolder folder)
    {
        try
        {
            return disk.TryLock(folder.Lock, out int owner)
                ?? throw new ServerException("AO-RFT-6005", $"{folder.Path} is used by process {owner}.");
        }
        catch (NotSupportedException noLocks)
        {
            throw new ServerException("AO-RFT-6013", $"{folder.Lock}: {noLocks.Message}.", noLocks);
        }
    }

    private IDiskFile? OpenNewest(out string path)
    {
        path = "";
        for (SnapshotId? tried = null; _newest is { } newest && newest != tried; tried = newest)
        {
            path = Path.Combine(_folder.Snap, newest.FileName);
            if (_disk.Open(path, FileAccess.Read) is { } file)
            {
                return file;
            }

            // It may have been deleted because a newer one was marked in this moment.
        }

        return path.Length == 0 ? null : throw StorageErrors.Damaged(path, 0, "it has disappeared.");
    }

    /// <summary>Those above it may be on their way to be marked.</summary>
    private void DeleteSnapshotsBelow(SnapshotId newest)
    {
        foreach (string name in _disk.List(_folder.Snap))
        {
            if (SnapshotId.Parse(name) is { } found && found.Index <= newest.Index && !_log.Snapshots.Contains(found))
            {
                _disk.Delete(Path.Combine(_folder.Snap, name));
            }
        }
    }

    private void ThrowIfFailed()
    {
        if (_failure is not null)
        {
            throw new ServerException(_failure.Code, "The disk had already failed.", _failure);
        }
    }
}
