using ActorOrchestrator.DataMigration.Workers.Downstream.Rows;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Downstream;

/// <summary>One table of a downstream at one moment. Immutable.</summary>
/// <param name="Schema">Its columns, in the order of the values of rows, and its indexes.</param>
internal sealed record DownstreamTable(TableSchema Schema)
{
    /// <summary>All rows by their key, in its order.</summary>
    public RowSet Rows { get; init; } = RowSet.Empty;

    /// <summary>How many rows took the key of a row of another upstream table.</summary>
    public long Collisions { get; init; }
}

/// <summary>A row, and where it comes from.</summary>
/// <param name="Values">As JSON, each in the order of the columns: numbers keep all their digits.</param>
/// <param name="Origin">The upstream table.</param>
/// <param name="Position">Of the event that wrote it last, without its GTID set and note.</param>
internal sealed record DownstreamRow(ImmutableArray<string> Values, RowOrigin Origin, LogPosition Position);

/// <summary>A DDL that has reached the downstream.</summary>
/// <param name="Target">The table; of a statement about a whole schema it is empty.</param>
/// <param name="Sql">As it was executed.</param>
/// <param name="Task">Whose subtask has brought it.</param>
/// <param name="Source">Whose log it stands in.</param>
/// <param name="Position">Where it stands there.</param>
/// <param name="Outcome">What came of it.</param>
internal sealed record ExecutedDdl(
    TableName Target, string Sql, string Task, string Source, LogPosition Position, HistoryOutcome Outcome);

/// <summary>What came of a DDL.</summary>
internal enum HistoryOutcome
{
    /// <summary>It has changed the table.</summary>
    Executed,

    /// <summary>The table was like that before (W10).</summary>
    AlreadyApplied,

    /// <summary>It was left out: another source has executed it, or a shard cannot decide it alone.</summary>
    Skipped,

    /// <summary>A server is executing it, or was interrupted, and the result is not known yet.</summary>
    Pending,
}
