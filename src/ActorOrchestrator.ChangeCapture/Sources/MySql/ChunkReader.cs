using System.Globalization;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Tables;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Reads the next rows of a snapshot, without locking any (decision 0017).</summary>
internal sealed class ChunkReader(SourceContext context, SqlSession first, LogTables tables) : IDisposable
{
    /// <summary>Values of a SET that a query lists; servers give up the index for much longer lists.</summary>
    private const int MaxSetValues = 8_192;

    private readonly ColumnRules _rules = new(context.Spec);
    private SqlSession _server = first;
    private bool _isClosed;
    private (QualifiedName Table, SnapshotKey Key)? _listed;
    private SnapshotPlan? _plan;
    private ImmutableArray<string> _denied = [];
    private int _rows = Limits.FirstChunkRows;

    /// <summary>The tables of the feed that the server has listed before.</summary>
    public Func<IEnumerable<QualifiedName>> SeenTables { get; init; } = static () => [];

    /// <summary>Why the last attempt gave nothing; null if it gave something, or is not worth a warning.</summary>
    public Finding? Hindrance { get; private set; }

    /// <param name="cursor">Has a snapshot.</param>
    /// <param name="received">The last transaction that the log has shown.</param>
    /// <param name="stop">Gives up.</param>
    /// <returns>Null if it has to be tried again later.</returns>
    public async Task<Chunk?> ReadAsync(Cursor cursor, BinlogCheckpoint received, CancellationToken stop)
    {
        if (_isClosed)
        {
            await ReopenAsync(stop).ConfigureAwait(false);
        }

        SnapshotJob job = cursor.Snapshots[0];
        bool isBacklog = OutboxBacklog.IsDue(context.Spec, cursor);
        _plan ??= await PlanAsync(job, isBacklog, stop).ConfigureAwait(false);
        if (job.AwaitsGrant || _plan.Next(job) is not var (table, after))
        {
            (_plan, _listed) = (null, null);
            return isBacklog ? new Chunk(default, [], null, OutboxBacklog.End) : EndOf(cursor, _denied);
        }

        Hindrance = null;
        try
        {
            return await SeesAsync(received, stop).ConfigureAwait(false)
                ? await SelectAsync(_plan, table, after, received, stop).ConfigureAwait(false)
                : null;
        }
        catch (BinlogException busy) when (SqlSession.IsLocked(busy))
        {
            await GiveWayAsync(table, stop).ConfigureAwait(false);
            return null;
        }
    }

    /// <summary>Begins to read a table without a usable key.</summary>
    /// <param name="due">The chunk that stands for it.</param>
    /// <param name="read">Where the log stands until all rows are sent.</param>
    /// <param name="stop">Gives up.</param>
    /// <returns>Null if it has to be tried again later.</returns>
    public async Task<KeylessScan?> BeginKeylessAsync(Chunk due, BinlogCheckpoint read, CancellationToken stop)
    {
        try
        {
            if (await SeesAsync(read, stop).ConfigureAwait(false)
                && await HoldAsync(due.Table, stop).ConfigureAwait(false) is { } shape
                && shape.HasColumnsOf(due.Keyless!))
            {
                return new KeylessScan(_server, shape, due, _rules, context.Room, stop);
            }

            await _server.QueryAsync("ROLLBACK", stop).ConfigureAwait(false);
        }
        catch (BinlogException busy) when (SqlSession.IsLocked(busy))
        {
            await GiveWayAsync(due.Table, stop).ConfigureAwait(false);
        }

        return null;
    }

    /// <summary>Closes the connection until a statement in the log calls for another snapshot.</summary>
    public void Dispose()
    {
        _server.Dispose();
        _isClosed = true;
    }

    private async Task<SnapshotPlan> PlanAsync(SnapshotJob job, bool isBacklog, CancellationToken stop)
    {
        QualifiedName[] visible = await ListAsync().ConfigureAwait(false);
        string[] unmatched = DeniedTables.Unmatched(job, context.Spec.Tables, visible);
        _denied = await DeniedTables.FindAsync(_server, unmatched, stop).ConfigureAwait(false);
        if (_denied.Length < unmatched.Length)
        {
            // A table that is neither visible nor denied may have been granted between the two queries.
            visible = await ListAsync().ConfigureAwait(false);
        }

        visible = [.. visible, .. await UnlistedAsync(job, visible, stop).ConfigureAwait(false)];
        return new SnapshotPlan(
            job, visible.Where(context.Spec.Filter.Passes).Where(one => context.Spec.IsOutboxTable(one) == isBacklog));

        async Task<QualifiedName[]> ListAsync() =>
            [.. (await _server.TablesAsync(_ => true, stop).ConfigureAwait(false)).Select(one => one.Name)];
    }

    /// <summary>MariaDB does not list a table at the moment when an ALTER TABLE replaces it with its copy. The snapshot
    /// that repairs one statement of a migration often begins during the next one, so it asks by name for each table
    /// that its rules name, or that the feed has seen before.</summary>
    private async Task<List<QualifiedName>> UnlistedAsync(
        SnapshotJob job, QualifiedName[] listed, CancellationToken stop)
    {
        List<QualifiedName> found = [];
        IEnumerable<QualifiedName> named =
            from rule in job.Tables.Select(TableRule.Parse)
            where rule is { IsNot: false, IsOneTable: true } && !Array.Exists(listed, rule.Matches)
            select new QualifiedName(rule.Schema.Text, rule.Table.Text);
        foreach (QualifiedName table in named.Union(SeenTables().Except(listed)))
        {
            await _server.QueryAsync("START TRANSACTION READ ONLY", stop).ConfigureAwait(false);
            try
            {
                // With its lock held, a table is listed. A view is not.
                await _server.QueryAsync($"SELECT 1 FROM {table} LIMIT 0", stop).ConfigureAwait(false);
                List<(QualifiedName Name, bool)> held =
                    await _server.TablesAsync(_ => true, stop, [table]).ConfigureAwait(false);
                found.AddRange(held.Select(one => one.Name));
            }
            catch (BinlogException refused) when (refused.ServerError is not 0)
            {
                // Only a table that exists can be locked. One that is missing or denied has no rows to send now.
                if (SqlSession.IsLocked(refused))
                {
                    found.Add(table);
                }
            }

            await _server.QueryAsync("ROLLBACK", stop).ConfigureAwait(false);
        }

        return found;
    }

    /// <returns>Null while the only job still waits for a grant.</returns>
    private Chunk? EndOf(Cursor cursor, ImmutableArray<string> denied)
    {
        if (cursor.Snapshots is [{ AwaitsGrant: true } job] && denied.Length == job.Tables.Length)
        {
            // Only a new connection gets a global privilege.
            Dispose();
            context.SnapshotWaits(DeniedTables.Waiting(denied));
            return null;
        }

        if (cursor.Snapshots[0].AwaitsGrant)
        {
            context.SnapshotWaits(null);
        }

        return new Chunk(default, [], null, at => DeniedTables.EndJob(at, denied));
    }

    private async Task GiveWayAsync(QualifiedName table, CancellationToken stop)
    {
        Hindrance = new Finding("AO-CAP-8109", $"The snapshot waits for a lock on {table}. Changes continue.");
        await _server.QueryAsync("ROLLBACK", stop).ConfigureAwait(false);
    }

    private async Task ReopenAsync(CancellationToken stop)
    {
        long id = _server.Server.Id;
        _server = await SqlSession.OpenAsync(_server.Options, stop).ConfigureAwait(false);
        _isClosed = false;
        if (_server.Server.Id != id)
        {
            throw new BinlogException(BinlogErrorKind.ServerChanged, "Another server answers at this address now.");
        }
    }

    /// <summary>A chunk that lacks a transaction which the log has shown would undo it at the consumer.</summary>
    private async Task<bool> SeesAsync(BinlogCheckpoint received, CancellationToken stop)
    {
        for (int attempt = 0; attempt < Limits.ViewAttempts; attempt++)
        {
            if (await LogPlaces.IsVisibleAsync(_server, received, stop).ConfigureAwait(false))
            {
                return true;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(1 << attempt), context.Time, stop).ConfigureAwait(false);
        }

        return false;
    }

    private async Task<Chunk> SelectAsync(
        SnapshotPlan plan, QualifiedName table, ImmutableArray<string> after, BinlogCheckpoint received,
        CancellationToken stop)
    {
        TableShape? shape = await HoldAsync(table, stop).ConfigureAwait(false);
        List<ChangeRow> rows = [];
        ImmutableArray<string> last =
            shape is { HasChunks: true } ? await ScanAsync(shape, after, rows, stop).ConfigureAwait(false) : [];
        ChunkEdges? edges = null;
        if (shape is not null && context.Spec.Debezium is not null)
        {
            // The last row is marked, so it must not be left to a chunk that turns out empty.
            bool hasMore = !last.IsEmpty && await HasRowsAsync(
                table, shape.Key.Continuing(last).Scan(last, []).Where(), stop).ConfigureAwait(false);
            last = hasMore ? last : [];
            edges = await EdgesAsync(plan, shape, after.IsEmpty, last.IsEmpty, stop).ConfigureAwait(false);
        }

        await _server.QueryAsync("COMMIT", stop).ConfigureAwait(false);
        BinlogCheckpoint high = await LogPlaces.EndAsync(_server, received, stop).ConfigureAwait(false);
        return new Chunk(table, rows, high, at => plan.Advance(at, table, last, rows.Count))
        {
            KeepsChanged = !context.Spec.RuleOf(table).Operations.IsEmpty || context.Spec.Debezium is not null
                || context.Spec.IsOutbox,
            Keyless = shape is { HasChunks: false } ? shape : null,
            Edges = edges,
        };
    }

    private async Task<ChunkEdges> EdgesAsync(
        SnapshotPlan plan, TableShape shape, bool begins, bool ends, CancellationToken stop)
    {
        QualifiedName table = shape.Table.Id;
        bool hasRows = ends && await HasRowsAsync(table, "", stop).ConfigureAwait(false);
        SnapshotPlace start = plan.IsFirst(table) ? SnapshotPlace.First : SnapshotPlace.FirstOfTable;
        SnapshotPlace last = ends ? SnapshotPlace.Last : SnapshotPlace.Middle;
        foreach (QualifiedName later in hasRows ? plan.After(table) : [])
        {
            if (await HasRowsAsync(later, "", stop).ConfigureAwait(false))
            {
                last = SnapshotPlace.LastOfTable;
                break;
            }
        }

        return new ChunkEdges(begins ? start : SnapshotPlace.Middle, last)
        {
            Created = begins && context.Spec is { SendsDdl: true, DescribesTables: true } ? shape.Shown : null,
        };
    }

    private async Task<bool> HasRowsAsync(QualifiedName table, string where, CancellationToken stop)
    {
        try
        {
            return await _server.ScalarAsync($"SELECT 1 FROM {table}{where} LIMIT 1", stop).ConfigureAwait(false)
                is "1";
        }
        catch (BinlogException gone) when (SqlSession.IsNoSuchTable(gone))
        {
            return false;
        }
    }

    /// <returns>The place after the rows; empty at the end of the table.</returns>
    private async Task<ImmutableArray<string>> ScanAsync(
        TableShape shape, ImmutableArray<string> after, List<ChangeRow> rows, CancellationToken stop)
    {
        SnapshotKey key = await KeyAsync(shape, after, stop).ConfigureAwait(false);
        ImmutableArray<ColumnNeed> needs = _rules.NeedsOf(shape.Table);
        var order = new ReadOnlyMemory<byte>?[key.Order.Columns.Length];
        long bytes = 0;
        _rows = Math.Min(_rows, context.Room());
        ImmutableArray<string> last = await (key.Order.NeedsSort ? ReadRangeAsync() : ReadInOrderAsync())
            .ConfigureAwait(false);
        _rows = last.IsEmpty ? Limits.FirstChunkRows : SnapshotPlan.NextRows(_rows, rows.Count, bytes, context.Room());
        return last;

        async Task<ImmutableArray<string>> ReadInOrderAsync()
        {
            KeyScan scan = key.Scan(after, []);
            if (scan.Narrowed() is { } narrow)
            {
                await TakesAllAsync(narrow.Where() + scan.OrderBy, slack: 1).ConfigureAwait(false);
            }

            // The rows of a narrowed scan are the next ones, but never known to be the last.
            bool isEnd = rows is [] && await TakesAllAsync(scan.Where() + scan.OrderBy, slack: 1).ConfigureAwait(false);
            return isEnd ? [] : key.PlaceOf(order);
        }

        // To sort, the server would read the whole rest of the table, so the chunk gets an end instead. Any end is
        // right, since the next chunk begins there; one from the index is about a chunk away. While the range has too
        // many rows, a sort proposes an earlier end. It cannot choose the rows, since it ignores the tails of values.
        async Task<ImmutableArray<string>> ReadRangeAsync()
        {
            ImmutableArray<string> end = [];
            await _server.ScanAsync(shape.SelectBound(key, after, _rows), row => end = key.PlaceOf(row), stop)
                .ConfigureAwait(false);
            while (!await TakesAllAsync(key.Scan(after, end).Where(), slack: 2).ConfigureAwait(false))
            {
                KeyScan shorter = key.Scan(after, end) with { ExcludesEnd = true };
                await TakesAllAsync(shorter.Where() + shorter.OrderBy, slack: 1).ConfigureAwait(false);
                end = rows is [] ? end : key.PlaceOf(order);
            }

            return end;
        }

        async Task<bool> TakesAllAsync(string clauses, int slack)
        {
            int selected = 0;
            rows.Clear();
            bytes = 0;
            await _server.ScanAsync(shape.Select(clauses, slack * _rows, needs), Take, stop).ConfigureAwait(false);
            return selected < slack * _rows && selected == rows.Count;

            void Take(ReadOnlyMemory<byte>?[] row)
            {
                selected++;
                if (bytes < slack * Limits.BatchBytes)
                {
                    rows.Add(shape.RowOf(row, _rules));
                    bytes += rows[^1].SizeBytes;
                    row.AsSpan(^order.Length).CopyTo(order);
                }
            }
        }
    }

    /// <summary>The values of a large SET are listed once for each table. A row that gets another one later comes with
    /// the log.</summary>
    private async Task<SnapshotKey> KeyAsync(TableShape shape, ImmutableArray<string> after, CancellationToken stop)
    {
        SnapshotKey key = shape.Key.Continuing(after);
        if (!key.Has(after) || !key.Order.Columns.Any(column => column.IsLargeSet))
        {
            _listed = null;
            return key;
        }

        if (_listed is var (table, known) && table == shape.Table.Id && known.Has(after))
        {
            return known;
        }

        foreach ((int at, ScanColumn set) in key.Order.Columns.Index().Where(column => column.Item.IsLargeSet))
        {
            string select = shape.SelectNumbers(set, MaxSetValues + 1);
            List<string?[]> found = await _server.QueryAsync(select, stop).ConfigureAwait(false);
            if (found.Count <= MaxSetValues)
            {
                IEnumerable<ulong> numbers = found.Select(row => ulong.Parse(row[0]!, CultureInfo.InvariantCulture));
                key = key with { Order = key.Order.WithNumbers(at, numbers) };
            }
        }

        _listed = (shape.Table.Id, key);
        return key;
    }

    /// <summary>Keeps the table's definition as it is until the commit.</summary>
    /// <returns>Null if the table is gone.</returns>
    private async Task<TableShape?> HoldAsync(QualifiedName table, CancellationToken stop)
    {
        try
        {
            await _server.QueryAsync("START TRANSACTION READ ONLY", stop).ConfigureAwait(false);
            await _server.QueryAsync($"SELECT 1 FROM {table} LIMIT 0", stop).ConfigureAwait(false);
            TableShape? shape = await TableShape.ReadAsync(_server, table, stop).ConfigureAwait(false);
            if (context.Spec.NeedsDefinitions)
            {
                shape?.Describe(
                    await DefinitionReader.ShowAsync(_server, table, stop).ConfigureAwait(false)
                        ?? throw DefinitionReader.Unreadable(table),
                    tables.Definitions?[table]);
            }

            return shape;
        }
        catch (BinlogException gone) when (SqlSession.IsNoSuchTable(gone))
        {
            return null;
        }
    }
}
