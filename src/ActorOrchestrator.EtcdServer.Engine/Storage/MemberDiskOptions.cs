namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>How much is kept in a data folder.</summary>
internal sealed record MemberDiskOptions
{
    /// <summary>For a folder in memory, from which nobody starts again.</summary>
    public static MemberDiskOptions InMemory { get; } =
        new() { SegmentBytes = 1 << 20, ReservedBytes = 0, SnapshotsKept = 1 };

    /// <summary>When the log goes on in another file, so that old ones can be deleted.</summary>
    /// <value>The default is 64 MiB; the last batch may go beyond it.</value>
    public long SegmentBytes { get; init; } = 64 << 20;

    /// <summary>How much of the log's file is filled with zeros ahead: a flush is a third cheaper where the file does
    /// not grow.</summary>
    /// <value>The default is 1 MiB, which takes a few milliseconds each time that it is used up.</value>
    public int ReservedBytes { get; init; } = 1 << 20;

    /// <summary>How many snapshots there are, with the log above the oldest.</summary>
    /// <value>The default is 5, as etcd's; 1 or more.</value>
    public int SnapshotsKept { get; init; } = 5;
}
