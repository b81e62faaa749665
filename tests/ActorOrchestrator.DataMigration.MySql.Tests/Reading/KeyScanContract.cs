using System.Globalization;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Sources;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.DataMigration.MySql.Reading;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Source.Copying;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Reading;

/// <summary>
/// Goal: whatever reads a table in pieces gets each row once, wherever a piece ends and whatever the key is.
/// Method: a feed's snapshot, a copy, ao dm downstream and verify read <see cref="OddKeys"/> one row at a time, each
/// through the position that it would store.
/// </summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class KeyScanContract(SourceServers servers)
{
    /// <summary>Ends a reader that goes in circles.</summary>
    private const int MaxPieces = 30;

    [Fact]
    public async Task Every_reader_gets_each_row_once()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers,
            "SET sql_mode = 'ALLOW_INVALID_DATES', time_zone = '+00:00';"
                + string.Join(';', OddKeys.All.Select(key => key.Sql)));
        await subtask.CatchUpAsync();
        await subtask.WriteAsync(OddKeys.AddHiddenIndex);
        await subtask.CatchUpAsync();
        await using TaskServers compared = await TaskServers.OpenAsync([subtask.Config], default);
        await using TargetSession downstream = await TargetSession.OpenAsync(subtask.Config.To.Server!, default);
        var setting = new RunnerSetting(subtask.Config, 1, subtask.Folder, subtask.Time);
        var scope = new SourceScope(
            new ConnectorContext(subtask.Config, 1, subtask.Folder, subtask.Time),
            new SourceTracker(setting) { TakesRounds = true });
        CopyPlan plan = await CopyPlanner.FirstAsync(scope, default);
        await plan.Snapshot.DisposeAsync();

        List<string> wrong = [];
        foreach (OddKey key in OddKeys.All)
        {
            var table = new TableName(subtask.Name, key.Name);
            (string Reader, List<int> Ids)[] results =
            [
                ("feed", await FeedAsync(subtask, table)),
                ("copy", await CopyAsync(scope, plan, table)),
                ("downstream", await DownstreamAsync(downstream, table)),
                ("verify", await VerifyAsync(compared, table)),
            ];
            wrong.AddRange(
                from result in results
                where !result.Ids.Order().SequenceEqual(Enumerable.Range(0, key.Rows))
                select $"{result.Reader} reads of {key.Name}: {string.Join(' ', result.Ids)}");
        }

        Assert.True(wrong is [], string.Join('\n', wrong));
    }

    private static int IdOf(object? value) => int.Parse($"{value}", CultureInfo.InvariantCulture);

    private static async Task<List<int>> FeedAsync(Subtask subtask, TableName table)
    {
        string file = $"name: f\n{Rig.Source(subtask.Upstream)}tables: [{table.Schema}.{table.Table}]\n"
            + "sink: { type: file, folder: out }";
        var context = new SourceContext(
            FeedDefinition.Parse(file).Resolve(Environment.GetEnvironmentVariable), Etcd: null!, subtask.Time)
        {
            ServerId = 1,
            Room = () => 1,
        };
        using SqlSession session =
            await SqlSession.OpenAsync(ReplicationOptions.Of(subtask.Config.From.Server!, 1), default);
        var cursor = new Cursor { Snapshots = [new SnapshotJob { Tables = ["*.*"] }] };
        var tables = new LogTables(context.Spec, cursor.Definitions, new(context.Spec.Filter, _ => true));
        using var reader = new ChunkReader(context, session, tables);
        BinlogCheckpoint place = await session.VisibleAsync(default);
        List<int> ids = [];
        for (int piece = 0; piece < MaxPieces && !cursor.Snapshots.IsEmpty; piece++)
        {
            Chunk chunk = (await reader.ReadAsync(cursor, place, default))!;
            if (chunk.Keyless is not null)
            {
                // One query reads such a table, so it has no positions. No other key may fall back to that.
                Assert.Matches("^(keyless|nopad_char|unique_prefix|hash.*)$", table.Table);
                return (await session.TextsAsync($"SELECT id FROM {table}", default)).ConvertAll(row => IdOf(row[0]));
            }

            Piece sent = chunk.Send(cursor, new ChangeOrigin(0, default));
            ids.AddRange(sent.Changes.Select(change => IdOf(change.After![0])));
            cursor = chunk.Advance(cursor);
        }

        return ids;
    }

    private static async Task<List<int>> CopyAsync(SourceScope scope, CopyPlan plan, TableName table)
    {
        PlannedTable first = plan.Chunks.Single(chunk => chunk.Table.Name == table).Table;
        ImmutableArray<KeyColumn> key = first.Stored.SortedBy;
        TableDefinition definition = plan.Round.Tables[table];
        ColumnCodec[] codecs = [.. first.Schema.Columns.Select(column => new ColumnCodec(scope, table, column))];
        string select = $"SELECT {ColumnCodec.SelectList(codecs, plan.Server.Flavor)} FROM {table}";
        await using ReaderSession session = await ReaderSession.OpenAsync(scope, default);
        List<Cell[]> rows = [];
        for (int piece = 0; piece < MaxPieces && rows.Count == piece; piece++)
        {
            var next = new PlannedTable(new UpstreamTable(table, true, 0, 0), definition, first.Unit, key)
            {
                After = rows is [.., var last] ? PositionOf(last) : [],
                Limit = 1,
            };
            await session.ScanAsync(
                select + next.Clauses([], where: null),
                row => rows.Add([.. codecs.Select((codec, at) => codec.FromCopy(row, at))]),
                default);
        }

        // Between two rounds, the binlog's changes are split at the same position, in memory or by the server.
        foreach ((int loaded, Cell[] last) in key.IsEmpty ? [] : rows.Index())
        {
            var bound = new KeyBound(PositionOf(last));
            string sql = $"SELECT {string.Join(',', rows.Select(row => $"({bound.Behind(KeyOf(row))}) k"))}";
            foreach ((int at, string answer) in (await session.RunAsync(sql, default))[0].Index())
            {
                bool isBehind = bound.IsBehind(KeyOf(rows[at])) ?? answer is "1";
                Assert.True(isBehind == at > loaded, $"{table}: row {at} is on the wrong side of row {loaded}.");
            }
        }

        return rows.ConvertAll(row => IdOf(row[0]));

        Cell[] KeyOf(Cell[] row) =>
            [.. key.Select(column => row[definition.Names.IndexOf(column.Name, StringComparer.Ordinal)])];

        ImmutableArray<LoadedValue> PositionOf(Cell[] row) =>
            [.. key.Zip(KeyOf(row), (column, cell) => new LoadedValue(column, CellJson.Of(cell)))];
    }

    private static async Task<List<int>> DownstreamAsync(TargetSession target, TableName table)
    {
        string shown = (await target.QueryAsync($"SHOW CREATE TABLE {table}", default))[0][1];
        var query = new RowQuery(table, TableSchema.Parse(shown), TestServers.IsMariaDb);
        List<ShownRow> rows = [];
        for (int piece = 0; piece < MaxPieces && rows.Count == piece; piece++)
        {
            string after = rows.LastOrDefault()?.Key ?? "";
            await target.ScanAsync(query.Sql(after, limit: 1), row => rows.Add(query.RowOf(row, after)), default);
        }

        return rows.ConvertAll(row => IdOf(row.Values[0]));
    }

    /// <summary>Cuts ranges in the source, lists their keys in the target, and finds the source's rows by those.
    /// </summary>
    private static async Task<List<int>> VerifyAsync(TaskServers compared, TableName table)
    {
        ComparedTable described = (await compared.FindAsync(table, default))!;
        var sql = new TableSql(described);
        Task<List<string[]>> QueryAsync(int side, string query) =>
            described.Sides[side].Server.QueryAsync(query, default);
        List<int> ids = [];
        string? after = null;
        for (int piece = 0; piece < MaxPieces && (piece is 0 || after is not null); piece++)
        {
            string? until = described.Order.IsEmpty
                ? null
                : (await QueryAsync(0, sql.Bound(0, sql.Range(0, after, null), rows: 1))).FirstOrDefault()?[0];
            foreach (string[] listed in await QueryAsync(1, sql.List(1, sql.Range(1, after, until))))
            {
                List<string[]> found = await QueryAsync(0, sql.Values(0, sql.WithKeys(0, [listed[0]])));
                ids.AddRange(found.Select(row => IdOf(row[1])));
            }

            after = until;
        }

        return ids;
    }
}
