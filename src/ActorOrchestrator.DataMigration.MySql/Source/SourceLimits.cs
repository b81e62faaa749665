namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Bounds on everything in a source that can grow, repeat or wait.</summary>
internal static class SourceLimits
{
    /// <summary>Connections of a copy by default, as in DM.</summary>
    public const int CopyConnections = 4;

    /// <summary>More connections would lengthen the lock, and leave too few for the server's own users.</summary>
    public const int CopyConnectionsMax = 16;

    /// <summary>Estimated rows of one SELECT. A DDL on the table waits until it has ended.</summary>
    public const int ChunkRows = 200_000;

    /// <summary>Chunks of one table; a larger table gets larger ones.</summary>
    public const int ChunksMax = 10_000;

    /// <summary>A block of the copy ends with the row that passes this size.</summary>
    public const int BlockBytes = 256 * 1024;

    /// <summary>For tables that are not InnoDB, whose writers queue behind a lock that is being waited for.</summary>
    public const int LockWaitSeconds = 10;

    /// <summary>The time for any query that reads no table.</summary>
    public const int QuerySeconds = 120;

    /// <summary>Readings of MariaDB's snapshot position until three in a row agree.</summary>
    public const int StatusReadingsMax = 30;

    /// <summary>XA transactions that are prepared at once; each is noted in the position.</summary>
    public const int PreparedMax = 1_000;

    /// <summary>Events that one read passes over before it lets the subtask pause.</summary>
    public const int SkippedEventsMax = 2_000;

    /// <summary>Cached decoders, and cached column lists of each; a full cache is emptied.</summary>
    public const int CachedMax = 4_096;

    /// <summary>Warnings kept for the status, which shows no more.</summary>
    public const int WarningsMax = 10;

    /// <summary>A server that does not tell its status for so long is reported as not answering.</summary>
    public static readonly TimeSpan Silence = TimeSpan.FromSeconds(5);

    /// <summary>How long a call waits for the server or the copy before it returns with nothing.</summary>
    public static readonly TimeSpan CallWait = TimeSpan.FromMilliseconds(50);
}
