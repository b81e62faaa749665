namespace ActorOrchestrator.DataMigration.Workers.Downstream;

/// <summary>Shows what a task has written. It changes nothing, and never holds a whole table in memory.</summary>
/// <remarks>One call at a time. A failure is a <see cref="RunnerException"/>.</remarks>
internal interface IDownstreamReader : IAsyncDisposable
{
    /// <summary>The tables, by name.</summary>
    ValueTask<ImmutableArray<ShownTable>> TablesAsync(CancellationToken stop);

    /// <summary>The DDLs, oldest first; the newest 10,000.</summary>
    ValueTask<ImmutableArray<ExecutedDdl>> HistoryAsync(CancellationToken stop);

    /// <summary>Rows in key order, which are read while they are enumerated.</summary>
    /// <param name="table">The table.</param>
    /// <param name="after">A <see cref="ShownRow.Key"/>; empty for the first row.</param>
    /// <param name="stop">Ends the enumeration too.</param>
    /// <returns>Null if there is no such table.</returns>
    ValueTask<ShownRows?> RowsAsync(TableName table, string after, CancellationToken stop);
}

/// <summary>A table; <c>Collisions</c> is null where the target does not count them.</summary>
internal sealed record ShownTable(TableName Name, long Rows, long? Collisions, string Sql);

/// <summary>Rows of a table; <c>Total</c> is null where counting would read the whole table.</summary>
internal sealed record ShownRows(ImmutableArray<string> Columns, long? Total, IAsyncEnumerable<ShownRow> Rows);

/// <summary>A row with its values as JSON; <c>Origin</c> is null where the target does not store it.</summary>
internal sealed record ShownRow(string Key, ImmutableArray<string> Values, RowOrigin? Origin);
