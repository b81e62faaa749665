using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.EtcdServer.Hosting;
using ActorOrchestrator.EtcdServer.Snapshots;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary>The file or data folder that a verb reads a backup from, and what its user has to know of it.</summary>
internal static class BackupSource
{
    /// <summary>Reads and checks all of it, and warns if it may lack writes.</summary>
    /// <param name="call">Of the verb.</param>
    /// <param name="typed">The file or folder.</param>
    /// <param name="skipsDigest">Whether the digest behind a file of etcd may be wrong or missing.</param>
    /// <param name="stop">Gives up, here or while its records are read.</param>
    /// <param name="file">Null for a folder.</param>
    public static Backup Open(Call call, string typed, bool skipsDigest, CancellationToken stop, out SnapshotFile? file)
    {
        string path = Path.Combine(call.Shell.Folder, typed);
        if (Directory.Exists(path))
        {
            file = null;
            var folder = Backup.OpenFolder(StoreCheckData.Find(call, typed), stop);
            if (folder.IsCorrupt)
            {
                Warn(call, $"AO-RFT-6034  Warning: {typed} has a CORRUPT alarm: its data differs from other members'.");
            }

            return folder;
        }

        file = SnapshotFile.Read(path, skipsDigest, stop);
        var backup = Backup.OpenFile(path, stop);
        WarnOfNoLeader(call, backup.IsUnconfirmed);
        if (backup.Kind is BackupKind.MemberSnapshot)
        {
            // Only the name tells the two apart, and a copy may have another.
            string what = SnapshotId.Parse(Path.GetFileName(path)) is null
                ? "Unless it is a backup of version 0.2.0 or older, it is a snapshot from a data folder, and lacks"
                : "It is a snapshot from a data folder, and lacks";
            Warn(
                call,
                $"AO-RFT-6033  Warning: {typed} ends at revision {backup.Content.Revision}. {what} all later writes, "
                + "which are in the log. To keep them, name the whole data folder instead of the file.");
        }

        return backup;
    }

    public static void WarnOfNoLeader(Call call, bool isUnconfirmed)
    {
        if (isUnconfirmed)
        {
            Warn(
                call,
                "AO-RFT-6031  Warning: the member had no leader, so this backup may lack acknowledged writes. If the "
                + "majority is lost for good, stop the member and restore its data folder, which has its whole log.");
        }
    }

    public static void WarnOfPasswords(Call call, ImmutableArray<string> users)
    {
        if (!users.IsEmpty)
        {
            Warn(
                call,
                $"If etcd itself restores this, it cannot verify the passwords of: {string.Join(", ", users)}. "
                + "Set each again with `etcdctl user passwd NAME`, here before the backup or there after the restore.");
        }
    }

    private static void Warn(Call call, string text) => call.Shell.Error.WriteLine(UserText.Escape(text));
}
