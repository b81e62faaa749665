using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <content>Snapshots: written beside the work, so that a restart has less to read.</content>
internal sealed partial class MemberCore
{
    private Task? _snapshot;
    private long _snapshotIndex;
    private long _snapshotBytes;

    /// <summary>Writes everything that is applied now into a snapshot, unless there is one already.</summary>
    /// <returns>Completes when it is on the disk, or when the one that was under way is.</returns>
    /// <exception cref="ServerException">The disk is full, or fails.</exception>
    public async Task SnapshotAsync() =>
        await (await InSectionAsync(BeginSnapshot).ConfigureAwait(false)).ConfigureAwait(false);

    /// <summary>Everything that is applied now, as bytes for a backup.</summary>
    public async Task<SnapshotImage> OpenImageAsync()
    {
        if (_disk is not null)
        {
            await SnapshotAsync().ConfigureAwait(false);
            return _disk.OpenImage()!;
        }

        using var folder = MemberDisk.Open(new MemoryDisk(), "", Identity, MemberDiskOptions.InMemory, out _);
        (StateImage image, SnapshotMeta meta) = await InSectionAsync(Picture).ConfigureAwait(false);
        Write(folder, image, meta);
        folder.Mark(meta, replacesLog: true);
        return folder.OpenImage()!;
    }

    // As much log as there is store: so snapshots write no more than the log does, however large the store is.
    private void SnapshotIfDue()
    {
        if (_disk is not null && _index - _snapshotIndex >= _setting.SnapshotCount
            && _disk.LogBytes >= Math.Max(_setting.SnapshotLogBytes, _snapshotBytes))
        {
            _ = TryAsync(BeginSnapshot());
        }
    }

    private async Task TryAsync(Task snapshot)
    {
        try
        {
            await snapshot.ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is ServerException or IOException)
        {
            ServerLog.NoSnapshot(_setting.Log, "AO-SRV-7006", failure);
        }
        catch (RefusedException)
        {
            // The member has stopped meanwhile. The next start deletes what was not marked.
        }
    }

    private Task BeginSnapshot()
    {
        if (_snapshot is { IsCompleted: false } || _disk is null || _index == _snapshotIndex)
        {
            return _snapshot ?? Task.CompletedTask;
        }

        (StateImage image, SnapshotMeta meta) = Picture();
        _snapshotIndex = _index;
        _snapshotBytes = View.SizeBytes;
        return _snapshot = _setting.IsSingleThreaded
            ? WriteAsync(image, meta)
            : Task.Run(() => WriteAsync(image, meta));
    }

    private (StateImage Image, SnapshotMeta Meta) Picture()
    {
        _applier.Store.Publish();
        return (new StateImage(_applier), new SnapshotMeta(_index, _log.TermAt(_index), _raft.Conf));
    }

    private async Task WriteAsync(StateImage image, SnapshotMeta meta)
    {
        long from = _setting.Time.GetTimestamp();
        Write(_disk!, image, meta);
        _setting.Metrics.BackendSnapshot.Add(_setting.Time.GetElapsedTime(from));
        await InSectionAsync(() =>
        {
            _disk!.Mark(meta, replacesLog: false);
            return true;
        }).ConfigureAwait(false);
    }

    private static void Write(MemberDisk folder, StateImage image, SnapshotMeta meta)
    {
        using (image)
        {
            using SnapshotWriter writer = folder.BeginSnapshot(meta);
            image.WriteTo(writer);
            writer.Complete();
        }
    }
}
