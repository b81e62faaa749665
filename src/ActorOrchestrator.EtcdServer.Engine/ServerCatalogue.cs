namespace ActorOrchestrator.EtcdServer;

/// <summary>What can be wrong with the server and its options.</summary>
internal static class ServerCatalogue
{
    private const string NoMajority =
        "If this has happened to most members, stop the one that has the data, copy its folder, and start it with "
        + "--force-new-cluster.";

    /// <summary>The lines, in the order of their codes.</summary>
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-SRV-7001",
            "The server options are invalid.",
            "Values are missing or out of range; the message names each.",
            "Correct the values that the message names; it lists all errors at once."),
        new(
            "AO-SRV-7002",
            "The only member of the cluster is not its leader.",
            "Raft refused an operation in a single-member cluster.",
            "Restart the server, and report it: this is a bug in the server."),
        new(
            "AO-SRV-7003",
            "The log contains an entry that cannot be applied.",
            "The folder was written by another program, or by a newer version.",
            "Start the version that wrote the folder, or restore a backup into a new one."),
        new(
            "AO-SRV-7004",
            "The server had to stop.",
            "Its disk failed, or an entry could not be applied. Nothing was acknowledged after that.",
            "Check the reason that follows this message, repair the disk, and start the server again on its folder."),
        new(
            "AO-SRV-7006",
            "No snapshot could be written.",
            "The disk is full or failing, or the process is short of memory.",
            "Free disk space or memory. The server tries again; until then its log grows, and a restart takes longer."),
        new(
            "AO-SRV-7007",
            "This member was removed from its cluster.",
            "A removed member cannot rejoin with the same id.",
            "Delete its data folder. To use the machine again, add it as a new member."),
        new(
            "AO-SRV-7008",
            "This member's log contradicts its cluster.",
            "Its data folder was lost, replaced by an older copy, or written without flushes before a power cut.",
            $"Remove the member from the cluster, delete its data folder, and add it as a new member. {NoMajority}"),
        new(
            "AO-SRV-7009",
            "The transfer of a snapshot between members failed.",
            "A disk is full or failing, or the file was damaged on its way.",
            "Check the disks of both members. The leader sends the snapshot again by itself."),
        new(
            "AO-SRV-7010",
            "The leader's disk hangs.",
            "One flush of the log has taken three election timeouts, so the leader asks another member to lead.",
            "Check the disk of that member."),
        new(
            "AO-SRV-7011",
            "The cluster cannot be joined.",
            "No other member of the initial cluster answers, or none knows a member with this one's peer URLs.",
            "Run member add with this member's peer URLs first, and start it with the settings that this prints."),
        new(
            "AO-SRV-7012",
            "This member has lost its data.",
            "The cluster knows the member, but its data folder is missing or empty. It would lose its Raft votes and "
            + "acknowledged entries.",
            "Correct the path of the data folder. If the data is gone, run `ao store member replace`, and start the "
            + $"member as before. {NoMajority}"),
        new(
            "AO-SRV-7013",
            "Members of one cluster have different histories.",
            "Some were founded again with empty folders, or returned with older copies of theirs. Each side has writes "
            + "that the other lacks.",
            "Decide which side has the data that you want. If it is the majority, remove the other member and add it "
            + "with an empty folder. If not, stop all, and restore that member's folder with "
            + "ao store snapshot restore."),
        new(
            "AO-SRV-7014",
            "The data of members differs.",
            "They have applied the same log, but their keys, leases or users are not equal: a folder was changed or "
            + "swapped, memory has failed, or the server has a bug.",
            "Run ao store alarm list. Remove the member that it names, and add it with an empty folder. If it names "
            + "member 0, no majority agrees: restore a backup."),
        new(
            "AO-SRV-7015",
            "The store has reached its quota.",
            "Its keys fill it, or its retention keeps more history than fits. Reads and deletes still work.",
            "Delete keys, run ao store reclaim, or restart the server with a larger quota and enough memory for it. "
            + "The alarm clears when the store is below 95% of its quota."),
        new(
            "AO-SRV-7016",
            "The store may not fit into memory.",
            "All keys and their history are in memory, and need about twice their size there.",
            "Give the process more memory, or set a smaller quota. Without a setting, the quota fits the memory."),
        new(
            "AO-SRV-7017",
            "The server has run out of memory.",
            "The store was written under a larger memory limit, or the rest of the process has used the memory.",
            "Start it with a larger limit; its folder is intact. Then run ao store reclaim, or delete keys."),
        new(
            "AO-SRV-7018",
            "The host would leave the data of its embedded etcd behind.",
            "It has a data folder from earlier runs, but its configuration now chooses another store. That store was "
            + "not restored from the folder, or cannot be compared with it.",
            "Run the command in the message, or remove the new setting. If the data is no longer needed, or was moved "
            + "in another way, rename or delete the folder."),
    ];
}
