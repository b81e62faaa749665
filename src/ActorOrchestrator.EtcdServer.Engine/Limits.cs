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

    /// <summary>Entries that stay in memory behind the newest one, so that giving them up is worth the call.</summary>
    public const int EntriesBehind = 1_024;

    /// <summary>The same in bytes, since an entry may have a megabyte.</summary>
    public const long BytesBehind = 16 << 20;

    /// <summary>Transactions in each other below the outermost: clients read 100 levels of an answer, of which each
    /// takes two, and the pair in the innermost three.</summary>
    public const int NestedTransactions = 48;

    /// <summary>Levels of messages in an entry. Older versions have taken requests of 100, and put an envelope
    /// around them.</summary>
    public const int LevelsOfEntry = 128;

    /// <summary>Leases that are ended by one look at the clock (P3).</summary>
    public const int ExpiriesOfOneTick = 500;

    /// <summary>How many of them are asked for in one go.</summary>
    public const int ExpiriesAtOnce = 16;

    /// <summary>Time that a request waits for consensus besides two election timeouts.</summary>
    public static readonly TimeSpan ProposalPatience = TimeSpan.FromSeconds(5);

    /// <summary>How much log may be written between snapshots beyond the size of the last one: so a restart reads at
    /// most about twice the store, and snapshots write at most as much as the log.</summary>
    public const long LogBytesBetweenSnapshots = 64 << 20;
}
