using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Reads the next rows of a snapshot, without locking any (decision 0017).</summary>
internal sealed class ChunkReader(SourceContext context, SqlSession server)
{
    private SnapshotPlan? _plan;
    private int _rows = Limits.FirstChunkRows;

    /// <summary>Why the last attempt gave nothing; null if it gave something, or is not worth a warning.</summary>
    public Finding? Hindrance { get; private set; }

    /// <param name="cursor">Has a snapshot.</param>
    /// <param name="received">The last transaction that the log has shown.</param>
    /// <param name="stop">Gives up.</param>
    /// <returns>Null if it has to be tried again later.</returns>
    public async Task<Chunk?> ReadAsync(Cursor cursor, BinlogCheckpoint received, CancellationToken stop)
    {
        SnapshotJob job = cursor.Snapshots[0];
        _plan ??= new SnapshotPlan(
            job, (await server.TablesAsync(context.Spec.Filter.Passes, stop).ConfigureAwait(false))
                .Select(one => one.Name));
        if (_plan.Next(job) is not var (table, after))
        {
            _plan = null;
            return new Chunk(default, [], null, at => at with { Snapshots = at.Snapshots.RemoveAt(0) });
        }

        Hindrance = null;
        try
        {
            return await SeesAsync(received, stop).ConfigureAwait(false)
                ? await SelectAsync(_plan, table, after, stop).ConfigureAwait(false)
                : null;
        }
        catch (BinlogException busy) when (SqlSession.IsLocked(busy))
        {
            Hindrance = new Finding("AO-CAP-8109", $"The snapshot waits for a lock on {table}. Changes continue.");
            await server.QueryAsync("ROLLBACK", stop).ConfigureAwait(false);
            return null;
        }
    }

    /// <summary>Servers send a transaction a moment before its rows can be seen. A chunk from that moment would undo
    /// it at the consumer.</summary>
    private async Task<bool> SeesAsync(BinlogCheckpoint received, CancellationToken stop)
    {
        for (int attempt = 0; attempt < Limits.ViewAttempts; attempt++)
        {
            BinlogCheckpoint visible = await server.VisibleAsync(stop).ConfigureAwait(false);
            if (visible.Gtids?.Contains(received.Gtids!) ?? !(visible.Position < received.Position))
            {
                return true;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(1 << attempt), context.Time, stop).ConfigureAwait(false);
        }

        return false;
    }

    private async Task<Chunk> SelectAsync(
        SnapshotPlan plan, QualifiedName table, ImmutableArray<string> after, CancellationToken stop)
    {
        TableShape? shape = await HoldAsync(table, stop).ConfigureAwait(false);
        List<ChangeRow> rows = [];
        ImmutableArray<string> last = [];
        if (shape is { Table.Key.IsEmpty: true })
        {
            context.Note(TableCheck.WithoutKey(table));
        }
        else if (shape is not null)
        {
            (long bytes, int selected) = (0, 0);
            var order = new ReadOnlyMemory<byte>?[shape.Table.Key.Length];
            await server.ScanAsync(shape.Select(after, _rows), Take, stop).ConfigureAwait(false);
            last = selected < _rows && selected == rows.Count ? [] : shape.KeyOf(order);
            _rows = last.IsEmpty ? Limits.FirstChunkRows : SnapshotPlan.NextRows(_rows, rows.Count, bytes);

            void Take(ReadOnlyMemory<byte>?[] row)
            {
                selected++;
                if (bytes < Limits.BatchBytes)
                {
                    rows.Add(shape.RowOf(row));
                    bytes += rows[^1].SizeBytes;
                    row.AsSpan(^order.Length).CopyTo(order);
                }
            }
        }

        await server.QueryAsync("COMMIT", stop).ConfigureAwait(false);
        GtidSet high = await server.LoggedAsync(stop).ConfigureAwait(false);
        return new Chunk(table, rows, high, at => plan.Advance(at, table, last, rows.Count));
    }

    /// <summary>Keeps the table's definition as it is until the commit.</summary>
    /// <returns>Null if the table is gone.</returns>
    private async Task<TableShape?> HoldAsync(QualifiedName table, CancellationToken stop)
    {
        try
        {
            await server.QueryAsync("START TRANSACTION READ ONLY", stop).ConfigureAwait(false);
            await server.QueryAsync($"SELECT 1 FROM {table} LIMIT 0", stop).ConfigureAwait(false);
            return await TableShape.ReadAsync(server, table, stop).ConfigureAwait(false);
        }
        catch (BinlogException gone) when (SqlSession.IsNoSuchTable(gone))
        {
            return null;
        }
    }
}

/// <summary>Rows that wait until the log has come as far as they are. Those that it changes until then are left to
/// it.</summary>
/// <param name="table">Whose rows they are.</param>
/// <param name="rows">In the order of their keys.</param>
/// <param name="high">All transactions that they can contain; null for none.</param>
/// <param name="advance">Moves a cursor past them.</param>
internal sealed class Chunk(QualifiedName table, List<ChangeRow> rows, GtidSet? high, Func<Cursor, Cursor> advance)
{
    private HashSet<ChangeRow>? _unchanged;

    public QualifiedName Table => table;

    public bool IsReached(GtidSet read) => high is null || read.Contains(high);

    public void Changed(ChangeRow row) => (_unchanged ??= new(rows, RowKeys.Comparer)).Remove(row);

    public Piece Send(Cursor cursor, ChangeOrigin origin) => new(
        [
            .. rows.Where(row => _unchanged?.Contains(row) ?? true).Select((row, number) =>
                new Change(ChangeKind.Snapshot, row.Table, null, row, origin) { Number = number }),
        ],
        advance(cursor),
        origin.Time);
}
