namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>What can be wrong when a snapshot of etcd is read or written.</summary>
internal static class BoltCatalogue
{
    /// <summary>The lines, in the order of their codes.</summary>
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-RFT-6020",
            "The file is not a snapshot.",
            "It was written neither by this server nor by etcd. Nothing was changed.",
            "Choose a file that `etcdctl snapshot save` or `ao store snapshot save` wrote; unpack it if it is "
            + "compressed."),
        new(
            "AO-RFT-6021",
            "The etcd snapshot is damaged.",
            "It was truncated or corrupted, or the database was copied while etcd wrote to it. Nothing was changed.",
            "Save another one with `etcdctl snapshot save`, from another member if this happens again."),
        new(
            "AO-RFT-6022",
            "The snapshot was written by a newer etcd.",
            "This version reads the storage formats of etcd 3.4 to 3.7. Nothing was changed.",
            "Downgrade etcd to 3.7 and save another snapshot, or use a newer version of ao."),
        new(
            "AO-RFT-6023",
            "The file to export into already exists.",
            "An export becomes a new file; it never replaces one.",
            "Choose another name, or delete this file."),
        new(
            "AO-RFT-6024",
            "The export would lock root out.",
            "Authentication is enabled, and etcd can verify only passwords that were hashed with bcrypt.",
            "Write root's password into a file, and pass that with --root-password-file."),
        new(
            "AO-RFT-6025",
            "A root password was given, but the snapshot has no root user.",
            "An export does not add users.",
            "Leave out --root-password-file."),
        new(
            "AO-RFT-6026",
            "The export could not be written.",
            "Its folder is missing or read-only, or the disk is full or has failed. No part of it is left.",
            "Choose a writable folder with free space for twice the size of the snapshot."),
    ];
}
