namespace ActorOrchestrator.DataMigration.Workers.Downstream.Files;

/// <summary>Shows a file downstream as it was at one moment.</summary>
internal sealed class FolderReader(DownstreamState state) : IDownstreamReader
{
    public ValueTask<ImmutableArray<ShownTable>> TablesAsync(CancellationToken stop) => new(
        state.Tables.Select(table => new ShownTable(
            table.Key, table.Value.Rows.Count, table.Value.Collisions, table.Value.Schema.ToSql(table.Key.Table)))
            .ToImmutableArray());

    public ValueTask<ImmutableArray<ExecutedDdl>> HistoryAsync(CancellationToken stop) => new(state.History);

    public ValueTask<ShownRows?> RowsAsync(TableName table, string after, CancellationToken stop) => new(
        state.Tables.TryGetValue(table, out DownstreamTable? found)
            ? new ShownRows(
                [.. found.Schema.Columns.Select(column => column.Name)], found.Rows.Count,
                Read(found, after, stop).ToAsyncEnumerable())
            : null);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private static IEnumerable<ShownRow> Read(DownstreamTable table, string after, CancellationToken stop)
    {
        using IEnumerator<KeyValuePair<string, DownstreamRow>> rows = table.Rows.After(after).GetEnumerator();
        while (FileDownstream.Try(rows.MoveNext))
        {
            stop.ThrowIfCancellationRequested();
            yield return new ShownRow(rows.Current.Key, rows.Current.Value.Values, rows.Current.Value.Origin);
        }
    }
}
