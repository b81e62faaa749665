using ActorOrchestrator.MySql.Rows;

namespace ActorOrchestrator.MySql.Events;

/// <summary>What happened to rows.</summary>
public enum RowsKind
{
    /// <summary>They were added; each has an after image.</summary>
    Insert,

    /// <summary>They were changed; each has both images.</summary>
    Update,

    /// <summary>They were removed; each has a before image.</summary>
    Delete,
}

/// <summary>Changed rows of one table. Nothing is decoded until <see cref="Read"/> is called.</summary>
public sealed record RowsEvent : BinlogEvent
{
    internal RowsEvent(TableMap table, RowsKind change, RowImages images, bool foreignKeyChecks) =>
        (Table, Change, Images, ForeignKeyChecks) = (table, change, images, foreignKeyChecks);

    /// <summary>The table. Events usually share one instance while its definition stays the same.</summary>
    public TableMap Table { get; }

    /// <summary>What happened to the rows.</summary>
    public RowsKind Change { get; }

    /// <summary>The session's <c>foreign_key_checks</c>.</summary>
    public bool ForeignKeyChecks { get; }

    /// <summary>The bytes that the rows occupy in this event.</summary>
    public int SizeBytes => Images.Data.Length;

    internal RowImages Images { get; }

    /// <summary>Whether the rows that its foreign keys have changed are in the binlog too. MySQL 9.6 says so in each
    /// event, and not in those that it replicates from an older server.</summary>
    internal bool LogsCascades { get; init; }

    /// <summary>Whether foreign keys may have changed other rows without a trace in the binlog.</summary>
    internal bool MayHideCascades => Change is not RowsKind.Insert && ForeignKeyChecks && !LogsCascades;

    /// <summary>The id of the session; null on MariaDB, which logs no BEGIN.</summary>
    internal long? Thread { get; init; }

    /// <summary>Where the event begins in its file.</summary>
    internal long Offset { get; init; }

    /// <summary>Starts to decode the rows. May be called many times, on any thread.</summary>
    /// <param name="hints">One for each column, used where the log lacks a fact. Not needed if the server's
    /// <c>binlog_row_metadata</c> is MINIMAL or FULL.</param>
    /// <exception cref="BinlogException">The number of hints is wrong, or the rows cannot be decompressed.</exception>
    public RowReader Read(IReadOnlyList<ColumnHint>? hints = null) =>
        hints is null || hints.Count == Table.Columns.Length
            ? new(Table, Images, hints)
            : throw new BinlogException(
                BinlogErrorKind.SchemaMismatch,
                $"{Table} has {Table.Columns.Length} columns in the log at {Position}, but {hints.Count} were "
                    + "expected. Use the definition that the table had at that position.");
}
