using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <content>Snapshots: written beside the work, so that a restart has less to read; and those of a leader, for
/// a member that the log does not reach back to.</content>
internal sealed partial class MemberCore
{
    private readonly SnapshotOutbox _outbox;
    private readonly SnapshotInbox _inbox;
    private (SnapshotMeta Meta, Applier State)? _offered;
    private Task? _snapshot;
    private long _snapshotIndex;
    private long _snapshotBytes;
    private long _logBytesAtFailure;

    /// <summary>A recent snapshot as bytes, for a member that the log does not reach back to.</summary>
    public async Task<SnapshotImage> OpenImageAsync()
    {
        (StateImage image, SnapshotMeta meta) = await InSectionAsync(Picture).ConfigureAwait(false);
        using (image)
        {
            return new SnapshotImage(meta, image.Items());
        }
    }

    /// <summary>Takes a leader's snapshot in place of everything, unless this member has come as far already.</summary>
    /// <param name="from">The leader.</param>
    /// <param name="term">In which it has sent it.</param>
    /// <param name="meta">Of a complete file in the folder.</param>
    /// <param name="state">Loaded from that file.</param>
    /// <exception cref="RefusedException">The member has stopped.</exception>
    public Task InstallAsync(ulong from, long term, SnapshotMeta meta, Applier state) => InSectionAsync(() =>
    {
        _offered = (meta, state);
        _ = _raft.Step(new Message(MessageKind.Snapshot, from, _raft.Id, term) { Snapshot = meta });
        Drain();
        _offered = null;
        return true;
    });

    /// <summary>A snapshot was given to a member, or was not.</summary>
    public void ReportSnapshot(ulong to, bool isInstalled) => Post(() => _raft.ReportSnapshot(to, isInstalled));

    private MemberDisk Scratch() => MemberDisk.Open(new MemoryDisk(), "", Identity, MemberDiskOptions.InMemory, out _);

    private void Install(SnapshotMeta meta)
    {
        Applier state = _offered is { } offered && offered.Meta == meta
            ? offered.State
            : throw new RaftViolationException($"The snapshot at entry {meta.Index} came without its state.");
        _writer.Mark(meta, replacesLog: true);
        _log.ApplySnapshot(meta);
        _retention.Reset();

        // Watches get what the old store has, and look up the rest in the new one, or find it compacted.
        _applier.Store.Publish();
        _feed.Tell(Watches, View);
        state.Timeline = state.Timeline.Enter(meta.Term, meta.Index, previous: 0);
        _applier = state;
        (_index, _term, _snapshotIndex, _snapshotBytes) = (meta.Index, meta.Term, meta.Index, View.SizeBytes);
        _feed = new RevisionFeed(View.Revision + 1);
        Watches.Reset();
        _compactions.ForEach(waiting => waiting.Done.SetResult());
        _compactions.Clear();
        foreach (Proposal unknown in _proposals.TakeCovered(meta.Term))
        {
            _completions.Add(unknown, Outcome.Refused(EtcdErrorTexts.TimedOutByConnectionLoss));
        }

        ServerLog.InstalledSnapshot(_setting.Log, meta.Index, View.Revision);
    }

    // As much log as there is store: so snapshots write no more than the log does, however large the store is.
    private void SnapshotIfDue()
    {
        if (_disk is null || _snapshot is { IsCompleted: false } || _index == _snapshotIndex)
        {
            return;
        }

        bool isUsual = _index - _snapshotIndex >= _setting.SnapshotCount
            && _disk.LogBytes >= Math.Max(_setting.SnapshotLogBytes, _snapshotBytes);
        if (isUsual || _disk.LogBytes - _logBytesAtFailure >= _setting.MaxLogBytes)
        {
            _ = TryAsync(BeginSnapshot());
        }
    }

    private async Task TryAsync(Task snapshot)
    {
        try
        {
            await snapshot.ConfigureAwait(false);
            _logBytesAtFailure = 0;
        }
        catch (Exception failure) when (failure is ServerException or IOException or OutOfMemoryException)
        {
            // The next try waits for more log.
            _logBytesAtFailure = _disk!.LogBytes;
            ServerLog.NoSnapshot(_setting.Log, "AO-SRV-7006", failure);
        }
        catch (RefusedException)
        {
            // The member has stopped meanwhile. The next start deletes what was not marked.
        }
    }

    private Task BeginSnapshot()
    {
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
            _writer.Mark(meta, replacesLog: false);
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
