namespace ActorOrchestrator.DataMigration;

/// <summary>A progress report of a wait, a verification or a cutover.</summary>
/// <param name="Message">What is happening, for people. The wording may change between releases.</param>
public sealed record MigrationProgress(string Message)
{
    /// <summary>The target table that is being compared; null unless this report counts rows. Such a report follows
    /// each range of rows, so there can be many per second.</summary>
    public TableName? Table { get; init; }

    /// <summary>The rows compared so far, in all tables.</summary>
    public long Rows { get; init; }

    /// <summary>The sources' estimate of all rows to compare; <see cref="Rows"/> can exceed it.</summary>
    public long EstimatedRows { get; init; }

    internal static MigrationProgress Comparing(TableName table, long rows, long estimatedRows) =>
        new($"Comparing {table}.") { Table = table, Rows = rows, EstimatedRows = estimatedRows };
}
