namespace ActorOrchestrator.DataMigration.Connectors;

/// <summary>What a subtask knows after the last event that its source has returned.</summary>
/// <remarks>
/// Use it only during a call to the source: you may read bytes ahead, but decode rows only when they are requested.
/// </remarks>
public interface ISourceTracker
{
    /// <summary>The <see cref="FullCopy.Note"/> of the copy that was loaded; empty for none.</summary>
    string CopyNote { get; }

    /// <summary>The positions that tables have reached or wait at. They must still mean the same events after a
    /// failover of the upstream.</summary>
    IEnumerable<LogPosition> Marks { get; }

    /// <summary>Whether an operator has skipped or replaced the statement that ends at a position.</summary>
    bool IsReplaced(LogPosition position);

    /// <summary>Whether the task moves a table; with an empty table name, whether it moves the schema.</summary>
    /// <exception cref="RunnerException">Two routes match the table.</exception>
    bool IsMoved(TableName table);

    /// <summary>The definition to decode rows with: the same object until the table changes.</summary>
    /// <param name="table">The upstream table.</param>
    /// <param name="position">The <see cref="LogEvent.End"/> of the row, or of any later row before the next DDL.
    /// </param>
    /// <returns>Null if the table's rows up to there can be skipped: it is not moved, waits for a DDL, or has them
    /// already.</returns>
    /// <exception cref="RunnerException">AO-WRK-4215: the table is not tracked yet. Let it pass through: the subtask
    /// calls <see cref="ISource.GetTablesAsync"/>, seeks, and reads again.</exception>
    TableDefinition? Find(TableName table, LogPosition position);
}
