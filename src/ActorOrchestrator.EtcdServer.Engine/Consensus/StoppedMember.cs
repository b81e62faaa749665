using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>What the folder of a member amounts to without its cluster: the snapshot, and the log to its very end.
/// </summary>
/// <remarks><para>The commit index on the disk lags behind what was acknowledged, so it is no place to stop. An entry
/// beyond it was acknowledged, or its caller was never told the outcome; to apply it is right in both cases.</para>
/// </remarks>
/// <param name="Content">Keys, leases and users.</param>
/// <param name="Members">The cluster at the end of the log.</param>
/// <param name="Last">The last entry, with the newest term that the member knows.</param>
/// <param name="IsAlone">Whether it is the only member, whichever of its entries are committed.</param>
internal sealed record StoppedMember(StoreContent Content, MemberTable Members, SnapshotId Last, bool IsAlone)
{
    /// <summary>Whether a CORRUPT alarm names this member, or names none because no majority agreed.</summary>
    public bool IsCorrupt { get; private init; }

    /// <summary>Reads a folder into memory, and changes nothing in it. The caller keeps servers away from it.</summary>
    /// <param name="disk">Where it is.</param>
    /// <param name="folder">The data folder.</param>
    /// <param name="self">The member, for a folder that it began alone and that has no snapshot yet.</param>
    /// <param name="time">Nothing that is read depends on it.</param>
    /// <param name="stop">Gives up.</param>
    /// <exception cref="ServerException">The folder is damaged, or has no data.</exception>
    public static StoppedMember Read(IDisk disk, string folder, Member self, TimeProvider time, CancellationToken stop)
    {
        var paths = new DataFolder(folder);
        RecoveredLog log = MemberRecovery.Read(disk, paths);
        if (log.Snapshot.Index == 0 && log.Entries.IsEmpty)
        {
            throw new ServerException("AO-RFT-6030", $"{folder} has neither a snapshot nor entries.");
        }

        Applier state = Load(disk, paths, log.Snapshot, self, time);
        bool isAlone = HasOnly(state.Members, self);
        foreach (Entry entry in log.Entries)
        {
            stop.ThrowIfCancellationRequested();
            Apply(state, entry);
            isAlone = HasOnly(state.Members, self) && (isAlone || entry.Index <= log.State.Commit);
        }

        state.Store.Publish();
        using var image = new StateImage(state);
        var last = new SnapshotId(log.State.Term, log.Snapshot.Index + log.Entries.Length);
        return new StoppedMember(image.ToContent(), state.Members, last, isAlone)
        {
            IsCorrupt = state.Alarms.Listed.Any(
                alarm => alarm.Alarm is AlarmType.Corrupt && (alarm.MemberID == self.ID || alarm.MemberID == 0)),
        };
    }

    private static bool HasOnly(MemberTable members, Member self) =>
        members.All.Count == 1 && members.All.ContainsKey(self.ID);

    private static Applier Load(IDisk disk, DataFolder folder, SnapshotMeta snapshot, Member self, TimeProvider time)
    {
        // Applying entries needs neither chance nor secrets.
        var setting = new MemberSetting
        {
            Identity = default,
            Founders = [],
            Time = time,
            Random = new Random(0),
            Auth = new AuthOptions { Secrets = static _ => throw new InvalidOperationException("No secret is made.") },
        };
        if (snapshot.Index == 0)
        {
            return StateLoader.New(setting, [self]);
        }

        using SnapshotReader reader = MemberRecovery.Open(disk, folder, new SnapshotId(snapshot.Term, snapshot.Index));
        return StateLoader.Load(setting, reader);
    }

    private static void Apply(Applier state, in Entry entry)
    {
        if (entry.Kind is EntryKind.ConfChange)
        {
            (ConfChange change, Member member) = EntryData.ReadMemberChange(entry);
            state.Members = state.Members.Apply(change, member);
        }
        else if (!entry.Data.IsEmpty)
        {
            // What is refused here was refused at every member.
            _ = state.Apply(EntryData.ReadRequest(entry), entry.Index);
            while (state.Store.CompactSome(Limits.ChangesOfOneSlice))
            {
                // The store needs no more memory here than it did in the member.
            }
        }
    }
}
