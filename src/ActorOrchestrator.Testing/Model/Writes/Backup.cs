using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.Testing.Model.Writes;

/// <summary>Keys and leases of an earlier revision with today's users, as a data folder for each member.</summary>
internal sealed class Backup
{
    /// <summary>Where a member has its data on its disk.</summary>
    public const string Folder = "/data";

    private readonly Applier _state;
    private readonly SnapshotMeta _meta;

    /// <param name="setting">Its founders are the members of the restored cluster.</param>
    /// <param name="entries">What was applied up to that revision.</param>
    /// <param name="front">The newest state of the old cluster.</param>
    public Backup(MemberSetting setting, IEnumerable<InternalRaftRequest> entries, MemberCore front)
    {
        _state = StateLoader.New(setting, setting.Founders);
        foreach (InternalRaftRequest entry in entries)
        {
            if (_state.Apply(entry, index: 0).Refusal is { } refusal)
            {
                throw new InvalidOperationException("An entry that was applied once is refused now.", refusal);
            }

            while (_state.Store.CompactSome(int.MaxValue))
            {
                // Until the compaction is done.
            }
        }

        _state.Auth.Restore(front.Auth.ToImage());
        _state.Store.Publish();

        // Index and term go on from those of the old cluster.
        var voters = ConfState.Of([.. IdsOf(learners: false)]);
        _meta = new SnapshotMeta(
            front.Progress.Applied, front.Progress.Term, voters with { Learners = [.. IdsOf(learners: true)] });

        IEnumerable<ulong> IdsOf(bool learners) =>
            setting.Founders.Where(member => member.IsLearner == learners).Select(member => member.ID).Order();
    }

    public MemoryDisk DiskOf(MemberIdentity identity)
    {
        var disk = new MemoryDisk();
        using var folder = MemberDisk.Open(disk, Folder, identity, MemberDiskOptions.InMemory, out _);
        using (var image = new StateImage(_state))
        using (SnapshotWriter writer = folder.BeginSnapshot(_meta))
        {
            image.WriteTo(writer);
            writer.Complete();
        }

        folder.Mark(_meta, replacesLog: true);
        folder.Append(new HardState(_meta.Term, 0, _meta.Index), [], sync: true);
        return disk;
    }
}
