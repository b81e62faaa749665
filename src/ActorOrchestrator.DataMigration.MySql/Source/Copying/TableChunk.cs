using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>The rows of a table that one SELECT reads. Other threads watch how far it is.</summary>
/// <param name="table">Whose.</param>
/// <param name="range">Conditions on its key.</param>
/// <param name="isLast">Whether it is the last one of its table.</param>
internal sealed class TableChunk(PlannedTable table, string[] range, bool isLast)
{
    private volatile ChunkView _view = table.Nothing;
    private volatile bool _hasBegun;
    private volatile bool _isAltered;

    public PlannedTable Table => table;

    public ChunkView View => _view;

    /// <summary>Whether <see cref="ReadBefore"/> is known.</summary>
    public bool HasBegun => _hasBegun;

    /// <summary>Where the log ended when it had locked the table against DDLs. Later ones cannot affect it.</summary>
    public BinlogPosition ReadBefore { get; private set; }

    /// <summary>Whether the server has refused it because of a DDL. Its connection is of no more use then.</summary>
    public bool IsAltered => _isAltered;

    public async Task CopyAsync(
        SourceScope scope, ServerProfile server, bool hasLog, ReaderSession session, BlockWriter writer,
        CancellationToken stop)
    {
        ColumnCodec[] columns = [.. table.Schema.Columns.Select(column => new ColumnCodec(scope, table.Name, column))];
        string select = $"SELECT {ColumnCodec.SelectList(columns, server.Flavor)} FROM {table.Name}";
        string? where = scope.Config.Settings.Where;
        try
        {
            await session.ScanAsync($"{select} LIMIT 0", _ => { }, stop).ConfigureAwait(false);
            ReadBefore =
                hasLog ? (await server.LogStatusAsync(session.RunAsync, stop).ConfigureAwait(false)).End : default;
            _hasBegun = true;
            await session.ScanAsync(select + table.Clauses(range, where), CopyRow, stop).ConfigureAwait(false);
        }
        catch (RunnerException wrong) when (_hasBegun && where is not null
            && ReaderSession.ErrorOf(wrong) is MySqlErrorCode.BadFieldError or MySqlErrorCode.NoSuchTable
            or MySqlErrorCode.ParseError)
        {
            throw new RunnerException(
                "AO-SRC-4605",
                $"{table.Name} cannot be read with the task's where: "
                + $"{((BinlogException)wrong.InnerException!).ServerText}. "
                + $"Correct it, pause the task, run ao task update FILE, then {scope.Resume}",
                cause: wrong);
        }
        catch (RunnerException changed) when (MeansDdl(ReaderSession.ErrorOf(changed)))
        {
            _isAltered = true;
            return;
        }

        CopiedChunk written = writer.EndChunk();
        _view = new ChunkView(table.Stored, written, IsWhole: true, isLast && written.Rows != table.Limit);

        void CopyRow(ReadOnlyMemory<byte>?[] row)
        {
            Write(scope, columns, row, writer);
            if (writer.EndRow())
            {
                _view = _view with { Chunk = writer.Chunk };
            }
        }
    }

    public static bool MeansDdl(MySqlErrorCode error) => error is MySqlErrorCode.TableDefinitionChanged
        or MySqlErrorCode.NoSuchTable or MySqlErrorCode.UnknownDatabase or MySqlErrorCode.BadFieldError
        or MySqlErrorCode.KeyDoesNotExist;

    private void Write(SourceScope scope, ColumnCodec[] columns, ReadOnlyMemory<byte>?[] row, BlockWriter writer)
    {
        int at = 0;
        try
        {
            for (; at < columns.Length; at++)
            {
                writer.Add(columns[at].FromCopy(row, at));
            }
        }
        catch (Exception wrong) when (wrong is FormatException or OverflowException or BinlogException)
        {
            throw new RunnerException(
                "AO-SRC-4614",
                $"A value of {table.Name}.{Quoted.Write(columns[at].Name)} cannot be copied exactly. {wrong.Message} "
                + $"Fix the column in the source, and {scope.Resume}",
                cause: wrong);
        }
    }
}
