namespace ActorOrchestrator.DataMigration.Connectors;

/// <summary>What the built-in target for database servers can do beyond the public contract. It takes rows in the form
/// of their source, and batches that grow with the backlog.</summary>
internal interface IServerTarget : ITarget
{
    /// <summary>Works out how to write the next batch. Unlike all other calls it is made during a commit.</summary>
    /// <returns>The batch to commit in its place.</returns>
    DownstreamBatch Plan(DownstreamBatch next);

    /// <returns>Null if there is no such table.</returns>
    ValueTask<bool?> HasRowsAsync(TableName table, CancellationToken stop);

    /// <returns>Null if there is no such table, or if its definition cannot be read.</returns>
    ValueTask<TableSchema?> GetSchemaAsync(TableName table, CancellationToken stop);

    ValueTask<ImmutableArray<(TableName Table, string Problem)>> FindTriggersAsync(
        IEnumerable<TableName> tables, CancellationToken stop);

    /// <summary>Deletes the rows that have these values, in fenced transactions and without cascades.</summary>
    ValueTask DeleteRowsAsync(
        TableName table, ImmutableArray<(string Name, string Value)> columns, CancellationToken stop);

    /// <summary>Whether the checkpoint of another subtask names the table, even of one that was stopped.</summary>
    /// <param name="exceptSources">Sources of this task that do not count.</param>
    ValueTask<bool> IsSharedAsync(TableName table, IEnumerable<string> exceptSources, CancellationToken stop);
}
