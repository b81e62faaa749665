using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Watching;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <content>How a member comes to life: from its snapshot, then from its log.</content>
internal sealed partial class MemberCore
{
    /// <summary>Starts a member. It leads and serves when this returns.</summary>
    /// <exception cref="ServerException">Its folder cannot be used.</exception>
    public MemberCore(MemberSetting setting)
    {
        _setting = setting;
        _ids = new RequestIds(setting.Identity.MemberId, setting.Time.GetUtcNow());
        _completions = new Completions(setting.IsSingleThreaded);
        _section = new Section(Run, setting.IsSingleThreaded);
        _started = setting.Time.GetTimestamp();
        _log = new MemoryStorage(ConfState.Of(setting.Identity.MemberId));
        _disk = Open(setting, out RecoveredLog recovered);
        try
        {
            _applier = Recover(recovered);
            _raft = new RaftNode(
                new RaftConfig { Id = setting.Identity.MemberId, ElectionTicks = ElectionTicks(setting) }, _log);
            Watches = new WatchHub(setting.Watches, setting.Time, () => View);

            // The only voter: it leads at once, and then knows that everything in its log is committed. Before that it
            // has to know who its members are.
            Drain();
            if (_raft.Campaign() is not StepResult.Ok and var refusal)
            {
                throw new ServerException("AO-SRV-7002", $"Raft refused: {refusal}.");
            }

            Drain();
            _applier.Auth.ForgetTokens();
            _applier.Leases.Promote();
            _applier.Store.Publish();
            _feed = new RevisionFeed(View.Revision + 1);
        }
        catch
        {
            _disk?.Dispose();
            throw;
        }

        Progress = CurrentProgress();
        _clock = setting.Time.CreateTimer(_ => OnTime(), null, setting.HeartbeatInterval, setting.HeartbeatInterval);
    }

    /// <summary>What was put right in the folder, a line for the log each.</summary>
    public ImmutableArray<string> Repairs { get; private set; } = [];

    private static MemberDisk? Open(MemberSetting setting, out RecoveredLog recovered)
    {
        recovered = new RecoveredLog(default, SnapshotMeta.None, [], []);
        return setting.Disk is null
            ? null
            : MemberDisk.Open(setting.Disk, setting.Folder, setting.Identity, new MemberDiskOptions(), out recovered);
    }

    private Applier Recover(RecoveredLog recovered)
    {
        Repairs = recovered.Repairs;
        using SnapshotReader? snapshot = _disk?.OpenSnapshot();
        if (snapshot is not null)
        {
            _log.ApplySnapshot(snapshot.Meta);
        }

        if (recovered.IsEmpty)
        {
            // A group begins with its members at index 1, which no entry tells: this one stands for them on the disk.
            _disk?.Append(_log.HardState, [new Entry(1, 1, EntryKind.Data, default)], sync: false);
        }
        else
        {
            ReadOnlySpan<Entry> entries = recovered.Entries.AsSpan();
            _log.Append(snapshot is null ? entries[1..] : entries);
            _log.SetHardState(recovered.State);
        }

        _index = _log.Snapshot.Index;
        return snapshot is null ? StateLoader.New(_setting) : StateLoader.Load(_setting, snapshot);
    }

    private static int ElectionTicks(MemberSetting setting) =>
        Math.Max(2, (int)(setting.ElectionTimeout / setting.HeartbeatInterval));
}
