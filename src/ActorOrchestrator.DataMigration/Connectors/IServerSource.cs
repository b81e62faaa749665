using ActorOrchestrator.DataMigration.Workers.Copying;

namespace ActorOrchestrator.DataMigration.Connectors;

/// <summary>What the built-in source for database servers can do beyond the public contract: a copy in rounds, each
/// from a snapshot of its own, and read while it is made (decision 0034).</summary>
/// <remarks>Of a table with a <see cref="PendingCopy"/>, its log has only the changes of rows that are loaded.
/// </remarks>
internal interface IServerSource : ISource
{
    /// <summary>The round that was begun, by <see cref="ISource.BeginCopyAsync"/> too if the copy can have rounds. The
    /// log ends at its position. Null again after a seek in the log, and when the copy is deleted.</summary>
    CopyRound? Round { get; }

    /// <summary>The tables that the last <see cref="ISource.GetTablesAsync"/> has left out because they were altered or
    /// renamed behind its position.</summary>
    ImmutableArray<TableName> Redefined { get; }

    /// <summary>The moved tables that the account can see now.</summary>
    ValueTask<List<TableName>> ListAsync(CancellationToken stop);

    /// <summary>Takes a snapshot of some pending tables, unless the log is still far behind.</summary>
    /// <param name="units">All of them, in their order.</param>
    /// <param name="isAtEnd">Whether the log has just had nothing new.</param>
    /// <param name="stop">Gives up.</param>
    ValueTask BeginRoundAsync(IReadOnlyList<LoadUnit> units, bool isAtEnd, CancellationToken stop);

    /// <summary>The present definitions of some tables, without those that are gone or cannot be read.</summary>
    ValueTask<Dictionary<TableName, TableSchema>> ShowAsync(IEnumerable<TableName> tables, CancellationToken stop);

    /// <summary>Whether all events were returned that the log had at the end of the last <see cref="ShowAsync"/>.
    /// </summary>
    /// <param name="isAtEnd">Whether the log has just had nothing new.</param>
    ValueTask<bool> HasReachedShownAsync(bool isAtEnd, CancellationToken stop);
}

/// <summary>What such a source is told about the copy.</summary>
internal interface ICopyTracker
{
    /// <summary>Whether the target can take a copy in rounds.</summary>
    bool TakesRounds { get; }

    bool IsCopying { get; }

    /// <returns>Null if the table is not being copied.</returns>
    PendingCopy? PendingOf(TableName table);
}

/// <summary>One snapshot of a copy.</summary>
/// <param name="Id">See <see cref="FullCopy.Id"/>.</param>
/// <param name="Position">Where the log has to be for its rows. But for the first round, it only compares.</param>
/// <param name="Tables">As they are there.</param>
internal sealed record CopyRound(
    string Id, LogPosition Position, IReadOnlyDictionary<TableName, TableDefinition> Tables)
{
    /// <summary>See <see cref="FullCopy.Note"/>.</summary>
    public string Note { get; init; } = "";

    /// <summary>Its rows up to here are loaded in safe mode.</summary>
    public LogPosition SafeUntil { get; init; }

    /// <summary>An estimate for the whole of its tables.</summary>
    public long Rows { get; init; }

    /// <summary>When it was taken, if other tables follow the log meanwhile; Unix milliseconds.</summary>
    public long Time { get; init; }

    /// <summary>Of a first round, the tables with enough rows that it pays to add their indexes last.</summary>
    public ImmutableArray<TableName> LargeTables { get; init; } = [];
}

/// <summary>A round has given the last row of a table.</summary>
internal sealed record TableCopied(LogPosition End, TableName Table) : LogEvent(End, End, 0);
