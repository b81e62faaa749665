using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Wal;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Snapshots;

/// <summary>Makes what a backup holds the data folder of a member of a new cluster.</summary>
internal static class SnapshotImport
{
    /// <summary>The code of the refusal of a folder that has something in it.</summary>
    public const string NotEmpty = "AO-RFT-6010";

    /// <summary>Makes the folder. Each member of the new cluster does so from the same content.</summary>
    /// <param name="disk">Where it will be.</param>
    /// <param name="folder">The data folder; absent or empty.</param>
    /// <param name="identity">Of the new member.</param>
    /// <param name="members">Of the new cluster.</param>
    /// <param name="content">Checked before.</param>
    /// <exception cref="ServerException">The folder is not empty, or cannot be written.</exception>
    public static void Create(
        IDisk disk, string folder, MemberIdentity identity, ImmutableArray<Member> members, StoreContent content)
    {
        try
        {
            EnsureEmpty(disk, folder);

            // Any index will do that is the same on all members, and above the 1 that an empty cluster begins with.
            var last = new SnapshotId(Term: 1, content.Revision + 1);
            Begin(disk, new DataFolder(folder), identity, members, content, last, sequence: 0);
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            throw failed is IOException ? StorageErrors.OfSnapshot(failed) : StorageErrors.Of(failed);
        }
    }

    /// <summary>Refuses a folder that has anything in it.</summary>
    /// <exception cref="ServerException">It is not empty.</exception>
    public static void EnsureEmpty(IDisk disk, string folder)
    {
        if (!disk.List(folder).IsEmpty)
        {
            throw new ServerException(NotEmpty, $"{folder} is not empty.");
        }
    }

    /// <summary>Writes a snapshot, and then a log that begins with it. Neither counts until the log has its name.
    /// </summary>
    /// <param name="disk">Where they will be.</param>
    /// <param name="folder">The data folder.</param>
    /// <param name="identity">Of the new member.</param>
    /// <param name="members">Of the new cluster; all vote.</param>
    /// <param name="content">Checked before.</param>
    /// <param name="last">The entry that the snapshot stands for.</param>
    /// <param name="sequence">The number of the log's file.</param>
    public static void Begin(
        IDisk disk,
        DataFolder folder,
        MemberIdentity identity,
        ImmutableArray<Member> members,
        StoreContent content,
        SnapshotId last,
        ulong sequence)
    {
        disk.CreateFolder(folder.Snap);
        var meta = new SnapshotMeta(last.Index, last.Term, ConfState.Of([.. members.Select(member => member.ID)]));
        using (var writer = new SnapshotWriter(new SnapshotReceiver(disk, folder.Snap, "1"), meta))
        {
            content.WriteTo(writer, members);
            writer.Complete();
        }

        var start = new WalStart(identity, last.Index + 1, 0, new HardState(last.Term, 0, last.Index), [last]);
        MemberRecovery.Begin(disk, folder, start, new MemberDiskOptions(), sequence);
    }
}
