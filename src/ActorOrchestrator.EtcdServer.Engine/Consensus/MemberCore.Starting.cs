using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Watching;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <content>How a member comes to life: from its snapshot, then from its log.</content>
internal sealed partial class MemberCore
{
    /// <summary>Starts a member. The only voter of a cluster leads when this returns; any other member follows.
    /// </summary>
    /// <exception cref="ServerException">Its folder cannot be used.</exception>
    public MemberCore(MemberSetting setting)
    {
        _setting = setting;
        _ids = new RequestIds(setting.Identity.MemberId, setting.Time.GetUtcNow());
        _completions = new Completions(setting.IsSingleThreaded);
        _section = new Section(Run, setting.IsSingleThreaded);
        _started = setting.Time.GetTimestamp();
        _disk = Open(setting, out RecoveredLog recovered);
        _writer = new LogWriter(_disk, setting, this);
        _history = new HistoryGuard(this, setting);
        Hashes = new CompactionHashes(this);
        _duties = new LeaderDuties(this, setting);
        _outbox = new SnapshotOutbox(this, setting);
        _inbox = new SnapshotInbox(this, setting, () => _disk ?? Scratch());
        try
        {
            Repairs = recovered.Repairs;
            IsNew = recovered.IsEmpty;
            _applier = IsNew ? Found() : Recover(recovered);

            // The entries are released while they are applied: they may not fit into memory beside the store.
            recovered = null!;
            (_index, _term) = (_log.Snapshot.Index, _log.Snapshot.Term);
            _applier.Timeline = Timeline.Enter(_term, _index, previous: 0);
            _raft = new RaftNode(
                new RaftConfig { Id = Identity.MemberId, Seed = _started, ElectionTicks = setting.ElectionTicks },
                _log);
            _peers = new PeerActivity(_raft, setting.ElectionTicks);
            _retention = new LogRetention(_log, _raft, _peers, setting.MaxLogBytes);
            _proposals = new ProposalLine(_raft, message => Send(message));
            _reads = new ReadBarrier(_raft, _completions, _ids.NextNumber());
            _calls = new LeaderCalls(_raft, _completions, Send, _ids.NextNumber());
            _changes = new MemberChanges(_raft, _completions, _peers, setting);
            _leader = new LeaderWatch(_raft, _completions, setting);
            _check = new CorruptionCheck(this, _raft, setting);
            Watches = new WatchHub(setting.Watches, setting.Time, () => View);
            Replay();
            _feed = new RevisionFeed(View.Revision + 1);
            Publish();
        }
        catch
        {
            _writer.Close();
            throw;
        }

        _clock = setting.Time.CreateTimer(_ => OnTime(), null, setting.HeartbeatInterval, setting.HeartbeatInterval);
    }

    /// <summary>What was put right in the folder, a line for the log each.</summary>
    public ImmutableArray<string> Repairs { get; }

    /// <summary>Whether this start has found nothing stored.</summary>
    public bool IsNew { get; }

    private static MemberDisk? Open(MemberSetting setting, out RecoveredLog recovered)
    {
        recovered = new RecoveredLog(default, SnapshotMeta.None, [], []);
        return setting.Disk is null
            ? null
            : MemberDisk.Open(setting.Disk, setting.Folder, setting.Identity, setting.DiskOptions, out recovered);
    }

    // A group begins with its members at index 1, which no entry tells. The folder says from now on which way this
    // member began, whatever it is started with later.
    private Applier Found()
    {
        Applier state = StateLoader.New(_setting, _setting.Founders);
        if (_setting.Founders.IsEmpty)
        {
            _log.SetHardState(new HardState(1, 0, 0));
            _disk?.Append(_log.HardState, [], _setting.IsDurable);
            return state;
        }

        var first = new SnapshotMeta(1, 1, ConfState.Of([.. _setting.Founders.Select(member => member.ID)]));
        _log.ApplySnapshot(first);
        _log.SetHardState(new HardState(1, 0, 1));
        if (_setting.Founders.Length == 1)
        {
            _disk?.Append(_log.HardState, [new Entry(1, 1, EntryKind.Data, default)], sync: false);
        }
        else if (_disk is not null)
        {
            Write(_disk, new StateImage(state), first);
            _disk.Mark(first, replacesLog: true);
        }

        return state;
    }

    private Applier Recover(RecoveredLog recovered)
    {
        _log.SetHardState(recovered.State);
        using SnapshotReader? snapshot = _disk!.OpenSnapshot();
        if (snapshot is not null)
        {
            _log.ApplySnapshot(snapshot.Meta);
            _log.Append(recovered.Entries.AsSpan());
            return StateLoader.Load(_setting, snapshot);
        }

        if (recovered.Entries.IsEmpty)
        {
            // It has joined a cluster, and still waits for its first snapshot.
            return StateLoader.New(_setting, []);
        }

        _log.ApplySnapshot(new SnapshotMeta(1, 1, ConfState.Of(Identity.MemberId)));
        _log.Append(recovered.Entries.AsSpan()[1..]);
        return StateLoader.New(
            _setting, [_setting.Self ?? _setting.Founders.Single(member => member.ID == Identity.MemberId)]);
    }

    // The whole log is applied in one go, and must not need more memory than it did when it was written.
    private void FreeReplayed()
    {
        _retention.Trim(_index, _applier.Store.View.SizeBytes);
        while (_applier.Store.CompactSome(Limits.ChangesOfOneSlice))
        {
            // Nobody reads yet.
        }
    }

    private void Replay()
    {
        Drain();

        // The only voter leads at once, and then knows that everything in its log is committed.
        if (IsOnlyVoter)
        {
            if (_raft.Campaign() is not StepResult.Ok and var refusal)
            {
                throw new ServerException("AO-SRV-7002", $"Raft refused: {refusal}.");
            }

            Drain();
        }

        _isReplayed = true;
        _check.Verify();
        _applier.Auth.ForgetTokens();
        _applier.Store.Publish();
    }
}
