namespace ActorOrchestrator.DataMigration.Connectors;

/// <summary>A source's progress in making the copy, reading the copy, or reading the log.</summary>
public sealed record SourceProgress
{
    /// <summary>Bytes that are done.</summary>
    public long BytesDone { get; init; }

    /// <summary>Bytes in all, or an estimate; 0 if unknown.</summary>
    public long BytesKnown { get; init; }

    /// <summary>Rows in the copy so far, while it is being made. The subtask counts loaded rows itself.</summary>
    public long RowsDone { get; init; }

    /// <summary>Rows of the whole copy, or an estimate; 0 if unknown.</summary>
    public long RowsKnown { get; init; }

    /// <summary>Why it is not reading available data, as a sentence; empty if it is not blocked.</summary>
    public string Hindrance { get; init; } = "";

    /// <summary>Sentences that an operator should read. The status shows the first 10.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>Why the log that was read may lack changes of any table; null if nothing says so.</summary>
    internal string? Unlogged { get; init; }

    /// <summary>The tables that have a cascading foreign key on the server, although the log has shown none.</summary>
    internal ImmutableArray<TableName> UntrackedCascades { get; init; } = [];

    /// <summary>The tables of the target in which a validator has found other rows than the source's.</summary>
    internal ImmutableArray<TableName> DifferingTargets { get; init; } = [];

    /// <summary>How long the source keeps its binlog; null if that is unlimited or unknown.</summary>
    internal TimeSpan? BinlogRetention { get; init; }
}
