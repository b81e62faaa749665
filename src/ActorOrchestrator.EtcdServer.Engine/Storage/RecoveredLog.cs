using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>What a data folder held when it was opened. All of it is on the disk.</summary>
/// <param name="State">Term, vote and commit index; never below those of the snapshot and the entries.</param>
/// <param name="Snapshot">The one that <see cref="MemberDisk.OpenSnapshot"/> reads;
/// <see cref="SnapshotMeta.None"/> if there is none.</param>
/// <param name="Entries">Those above the snapshot, without gaps.</param>
/// <param name="Repairs">What a power cut had left unfinished and was put right, a line for the log each.</param>
internal sealed record RecoveredLog(
    HardState State, SnapshotMeta Snapshot, ImmutableArray<Entry> Entries, ImmutableArray<string> Repairs)
{
    /// <summary>Whether nothing was ever saved: the member begins its life, or did not get further than that.</summary>
    public bool IsEmpty => State == default && Snapshot.Index == 0 && Entries.IsEmpty;
}
