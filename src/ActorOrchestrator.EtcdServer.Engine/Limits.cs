namespace ActorOrchestrator.EtcdServer;

/// <summary>What bounds the server. What users may change is in <c>EtcdServerOptions</c>.</summary>
internal static class Limits
{
    /// <summary>Proposals that wait for the log: some seconds of work for a disk; more are refused.</summary>
    public const int ProposalsWaiting = 8_192;

    /// <summary>Bytes of them: what a slow disk writes in a second, and what a small machine can spare.</summary>
    public const long ProposalBytesWaiting = 128 << 20;

    /// <summary>Batches that one thread writes before it lets the pool choose again.</summary>
    public const int RoundsOfOneThread = 64;

    /// <summary>Answers that one thread hands out: enough to be worth a wake-up, few enough to use all
    /// processors.</summary>
    public const int AnswersOfOneThread = 32;

    /// <summary>Changes that a compaction looks at while writers wait: about a millisecond.</summary>
    public const int ChangesOfOneSlice = 10_000;

    /// <summary>Entries between two looks at what the log in memory can give up: it is worth the call.</summary>
    public const int EntriesBehind = 1_024;

    /// <summary>The same in bytes, since an entry may have a megabyte.</summary>
    public const long BytesBehind = 16 << 20;

    /// <summary>Applied log that every member of several keeps: what a follower lags behind under load.</summary>
    public const long LogBytesForAnyPeer = 8 << 20;

    /// <summary>What a leader keeps for a member that does not answer: enough for its restart.</summary>
    public const long LogBytesForSilentPeer = 64 << 20;

    /// <summary>What it keeps for one that is catching up, unless the store is larger. Beyond it, a snapshot is
    /// cheaper.</summary>
    public const long LogBytesForActivePeer = 256 << 20;

    /// <summary>Log that waits for a leader's own disk; then it takes no more proposals.</summary>
    public const long LogBytesUnflushed = 128 << 20;

    /// <summary>Election timeouts that one flush may take before its leader hands over.</summary>
    public const int ElectionsOfFlush = 3;

    /// <summary>Proposals in one message to the leader, so that heartbeats do not wait behind it.</summary>
    public const int ForwardedBytesAtOnce = 1 << 20;

    /// <summary>Readers, or requests about leases, that wait for the leader; more are refused.</summary>
    public const int ReadersWaiting = 65_536;

    /// <summary>Changes of members or of the leader that wait for their turn; people make them, one by one.</summary>
    public const int ChangesWaiting = 16;

    /// <summary>Frames that wait for the section; more are dropped. Their bytes are bounded by the senders' windows.
    /// </summary>
    public const int FramesWaiting = 65_536;

    /// <summary>Bytes of a snapshot in one frame: below the size of a large object.</summary>
    public const int SnapshotPartBytes = 64 << 10;

    /// <summary>Parts without a receipt: 4 MiB, which fill 10 Gbit/s at 3 ms.</summary>
    public const int SnapshotPartsUnderWay = 64;

    /// <summary>The rate of one snapshot: 2 Gbit/s, so that it leaves disk and processor to the writes.</summary>
    public const long SnapshotBytesPerSecond = 256 << 20;

    /// <summary>Election timeouts without a receipt after which a snapshot is given up; and between one that has
    /// failed and the next.</summary>
    public const int SilentElectionsOfSnapshot = 10;

    /// <summary>Transactions in each other below the outermost: clients read 100 levels of an answer, of which each
    /// takes two, and the pair in the innermost three.</summary>
    public const int NestedTransactions = 48;

    /// <summary>Levels of messages in an entry. Older versions have taken requests of 100, and put an envelope
    /// around them.</summary>
    public const int LevelsOfEntry = 128;

    /// <summary>Leases whose end is proposed in one go (P3).</summary>
    public const int ExpiriesAtOnce = 16;

    /// <summary>Time that a request waits for consensus besides two election timeouts.</summary>
    public static readonly TimeSpan ProposalPatience = TimeSpan.FromSeconds(5);

    /// <summary>How much log may be written between snapshots beyond the size of the last one: so a restart reads at
    /// most about twice the store, and snapshots write at most as much as the log.</summary>
    public const long LogBytesBetweenSnapshots = 64 << 20;
}
