namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>The figures of a subtask that operators watch, as its worker has measured them.</summary>
internal sealed record Throughput
{
    public static Throughput None { get; } = new();

    /// <summary>Rows that are dumped or moved in a second.</summary>
    public double RowsPerSecond { get; init; }

    /// <summary>When the rate was measured, Unix milliseconds; 0 if the rate is 0.</summary>
    public long MeasuredAt { get; init; }

    /// <summary>Rows that are dumped or loaded; null in other phases.</summary>
    public long? CopyRows { get; init; }

    /// <summary>Rows of the whole copy, maybe an estimate; null if unknown.</summary>
    public long? CopyTotal { get; init; }

    /// <summary>Seconds until the dump, or the load, ends at this rate; null if unknown.</summary>
    public long? SecondsLeft { get; init; }

    /// <summary>Whether all of the log is committed; null if the bytes say that.</summary>
    public bool? IsCaughtUp { get; init; }

    /// <summary>Changes that found no row, since this worker took the subtask.</summary>
    public long Unmatched { get; init; }

    /// <summary>How long the source keeps its binlog; null if that is unlimited or unknown.</summary>
    public long? BinlogRetentionSeconds { get; init; }
}
