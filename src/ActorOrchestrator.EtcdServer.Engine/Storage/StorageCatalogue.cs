namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>What can be wrong with the data folder.</summary>
internal static class StorageCatalogue
{
    private const string OtherMembers =
        "If the other members are healthy, remove this one, delete its folder and add it again.";

    /// <summary>The lines, in the order of their codes.</summary>
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-RFT-6001",
            "The disk has failed, and the member has stopped.",
            "A read, write or flush failed. It is never retried, because the operating system may already have "
            + "discarded the data. Everything that was acknowledged is on disk.",
            "Check the disk, and start the member again."),
        new(
            "AO-RFT-6002",
            "A file of the data folder is damaged.",
            "Data was corrupted on disk, or a file was modified, moved or deleted. The server has changed nothing.",
            $"Restore the folder from a copy of the disk. {OtherMembers} A damaged snapshot can be deleted if there is "
            + "an older one: the member then starts from that."),
        new(
            "AO-RFT-6003",
            "The end of the log was incomplete and has been truncated.",
            "The process was killed or the power failed while it was being written. None of it had been acknowledged.",
            "Nothing."),
        new(
            "AO-RFT-6004",
            "The disk is full, and the member has stopped.",
            "The log could not grow, or the user's quota is used up. What was acknowledged is on the disk.",
            "Free some disk space, and start the member again."),
        new(
            "AO-RFT-6005",
            "The data folder is in use.",
            "Another process, or another member in this one, has it open.",
            "Stop that process, or choose another folder."),
        new(
            "AO-RFT-6006",
            "The data folder cannot be read or written.",
            "The user that the process runs as lacks permission.",
            "Grant that user access to the folder, or choose another one."),
        new(
            "AO-RFT-6007",
            "The data folder has a newer format.",
            "A newer version of the server wrote it. Nothing was changed.",
            "Start that version or a newer one."),
        new(
            "AO-RFT-6008",
            "The data folder belongs to another member.",
            "It was made for another cluster or with other peer addresses. Nothing was changed.",
            "Choose the folder of this member. If the old data is not wanted, delete the folder."),
        new(
            "AO-RFT-6009",
            "A snapshot could not be written.",
            "The disk is full or has failed. A member keeps running, and its log grows; a restore leaves nothing.",
            "Free some space, or check the disk."),
        new(
            "AO-RFT-6010",
            "The folder to restore into is not empty.",
            "A backup becomes a new data folder; it never replaces one.",
            "Choose another folder, or delete this one."),
        new(
            "AO-RFT-6011",
            "The data folder was written by etcd itself.",
            "Its files have a different format. Nothing was changed.",
            "Choose another folder. To keep the keys, save a snapshot with etcdctl, and restore it with "
            + "`ao store snapshot restore`."),
        new(
            "AO-RFT-6012",
            "The newest snapshot is missing; the member has started from an older one.",
            "It was deleted. The log after the older one was complete, so nothing is lost.",
            "Nothing."),
        new(
            "AO-RFT-6013",
            "The data folder cannot be locked.",
            "Its file system does not support locks. A second server on the folder would silently corrupt it.",
            "Choose a folder on a local disk, or mount the file system with locks."),
        new(
            "AO-RFT-6030",
            "The data folder holds no data to recover.",
            "It is new, or its member has joined a cluster and never got the leader's snapshot. Nothing was changed.",
            "Check the path, or use the folder of another member, or restore a backup."),
        new(
            "AO-RFT-6031",
            "The backup may lack acknowledged writes.",
            "Its member had no leader, so it sent what it had applied. Other members, and its own log, may have more.",
            "Save another one from a member that has a leader. If the majority is lost for good, stop the member and "
            + "restore its data folder, which has its whole log."),
        new(
            "AO-RFT-6032",
            "--force-new-cluster has changed nothing.",
            "The member is alone already, or the flag was left on: it acts once, so members added since then stay.",
            "Remove the flag. To force a new cluster once more, start the member once without the flag, then with it."),
        new(
            "AO-RFT-6033",
            "The file may be a snapshot from a data folder, which lacks all later writes.",
            "A member keeps its newer writes in its log. Backups of version 0.2.0 and older have the same format, and "
            + "need no log.",
            "If the file is from member/snap, restore the whole data folder instead."),
        new(
            "AO-RFT-6034",
            "The recovered data folder had a CORRUPT alarm.",
            "Its data differed from that of the other members. The new cluster begins with it, and without the alarm.",
            "Unless you know that this member was right, recover the folder of another member, or restore a backup."),
    ];
}
