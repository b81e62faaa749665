using System.Globalization;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>The rows of a table that one SELECT reads.</summary>
internal sealed class TableChunk(UpstreamTable table, TableSchema schema, string condition)
{
    public UpstreamTable Table => table;

    /// <summary>Null until it is read.</summary>
    public CopiedChunk? Written { get; private set; }

    /// <summary>Where the log ended after it was read; later DDLs cannot have affected it.</summary>
    public BinlogPosition ReadBefore { get; set; }

    /// <summary>Splits a large table by the first column of its primary key, if that is an integer. The first and the
    /// last range are open, so the bounds need not come from the snapshot.</summary>
    public static async Task<IEnumerable<TableChunk>> SplitAsync(
        MySqlConnection control, UpstreamTable table, TableSchema schema, CancellationToken stop)
    {
        string? first = schema.Index(IndexSchema.Primary)?.Columns[0].Name;
        int count = (int)Math.Min(1 + (table.Rows / SourceLimits.ChunkRows), SourceLimits.ChunksMax);
        if (count is 1 || !table.HasSnapshots || first is null || schema.Column(first) is not { Type.IsInteger: true })
        {
            return [new TableChunk(table, schema, "")];
        }

        string key = Quoted.Write(first);
        List<string[]> found = await control.RunAsync($"SELECT MIN({key}), MAX({key}) FROM {table.Name}", stop)
            .ConfigureAwait(false);
        Int128[] ends = [.. found[0].Select(end => end is "" ? 0 : Int128.Parse(end, CultureInfo.InvariantCulture))];
        string Bound(int at) => (ends[0] + ((ends[1] - ends[0]) * at / count)).ToString(CultureInfo.InvariantCulture);
        return Enumerable.Range(0, count).Select(at => new TableChunk(
            table,
            schema,
            at is 0 ? $" WHERE {key} < {Bound(1)}"
            : $" WHERE {key} >= {Bound(at)}{(at + 1 < count ? $" AND {key} < {Bound(at + 1)}" : "")}"));
    }

    public async Task CopyAsync(
        SourceScope scope, ServerFlavor flavor, MySqlConnection connection, BlockWriter writer, CancellationToken stop)
    {
        ColumnCodec[] columns = [.. schema.Columns.Select(column => new ColumnCodec(scope, table.Name, column))];
        string list = ColumnCodec.SelectList(columns, flavor);
        string filter = scope.Config.Settings.Where is { } where
            ? $" {(condition is "" ? "WHERE" : "AND")} ({where})"
            : "";
        using var command = new MySqlCommand($"SELECT {list} FROM {table.Name}{condition}{filter}", connection);
        using MySqlDataReader rows = await ExecuteAsync(scope, command, stop).ConfigureAwait(false);
        using CancellationTokenRegistration once = stop.Register(command.Cancel);
        try
        {
            while (await rows.ReadAsync(CancellationToken.None).ConfigureAwait(false))
            {
                stop.ThrowIfCancellationRequested();
                CopyRow(scope, columns, rows, writer);
            }
        }
        catch (Exception failure) when (failure is RunnerException or OperationCanceledException)
        {
            // Closing the reader would otherwise fetch the rest of the table.
            command.Cancel();
            throw;
        }

        stop.ThrowIfCancellationRequested();
        Written = writer.EndChunk();
    }

    /// <summary>An unknown column would otherwise be taken for a DDL, and the copy would start over for ever.</summary>
    private async Task<MySqlDataReader> ExecuteAsync(SourceScope scope, MySqlCommand command, CancellationToken stop)
    {
        try
        {
            return await command.ExecuteReaderAsync(stop).ConfigureAwait(false);
        }
        catch (MySqlException wrong) when (scope.Config.Settings.Where is not null && wrong.ErrorCode
            is MySqlErrorCode.BadFieldError or MySqlErrorCode.NoSuchTable or MySqlErrorCode.ParseError)
        {
            throw new RunnerException(
                "AO-SRC-4605",
                $"{table.Name} cannot be read with the task's where: {wrong.Message.TrimEnd('.')}. Correct it, type ao "
                + $"task update <file>, then {scope.Resume}",
                cause: wrong);
        }
    }

    private void CopyRow(SourceScope scope, ColumnCodec[] columns, MySqlDataReader row, BlockWriter writer)
    {
        int at = 0;
        try
        {
            for (; at < columns.Length; at++)
            {
                writer.Add(columns[at].FromCopy(row, at));
            }
        }
        catch (Exception wrong) when (wrong is FormatException or InvalidCastException or BinlogException)
        {
            throw new RunnerException(
                "AO-SRC-4614",
                $"A value of {table.Name}.{Quoted.Write(columns[at].Name)} cannot be copied exactly. {wrong.Message} "
                + $"Fix the column upstream, and {scope.Resume}",
                cause: wrong);
        }

        writer.EndRow();
    }
}
