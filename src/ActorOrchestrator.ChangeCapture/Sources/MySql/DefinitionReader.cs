using System.Globalization;
using System.Runtime.CompilerServices;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Asks a server for the definitions that a feed lacks: it reads the present ones, and rewinds them over the
/// binlog to the feed's position.</summary>
internal sealed class DefinitionReader(SqlSession server, TableFilter filter)
{
    private readonly LogDialect _dialect = LogDialect.Of(server.Server);

    /// <summary>Whether rows cannot be sent without the definition of their table.</summary>
    public static bool IsNeeded(FeedSpec spec, ServerProfile server) =>
        spec.NeedsDefinitions || server["binlog_row_metadata"] is not "FULL";

    public static FeedException Unreadable(QualifiedName table) => new(
        "AO-CAP-8205",
        $"The feed needs the definition of {table}, and cannot read it. Grant SELECT on the whole table, or leave it "
        + "out. A format without schemas needs none on a server with binlog_row_metadata = FULL.");

    public static DefinitionTracker TrackerOf(SourceMonitor source, TableFilter filter) =>
        new(filter, name => source.State.Grants.Has("SELECT", name.Schema, name.Table));

    /// <returns>Null if the table is gone, the account may not see it, or its definition cannot be read.</returns>
    public static async Task<(string Sql, TableSchema Definition)?> ShowAsync(
        SqlSession server, QualifiedName table, CancellationToken stop) =>
        await ShowTextAsync(server, table, stop).ConfigureAwait(false) is { } sql
        && TableDefinitions.Parse(sql) is { } definition
            ? (sql, definition)
            : null;

    /// <summary>Whether the server has a table of the feed that is not known.</summary>
    public async Task<bool> LacksAnyAsync(TableDefinitions known, CancellationToken stop) => !known.IsComplete
        || await server.TablesAsync(name => filter.Passes(name) && !known.Knows(name), stop).ConfigureAwait(false)
            is not [];

    /// <param name="known">At the place.</param>
    /// <param name="place">Where the feed is.</param>
    /// <param name="followed">The last statement that the feed has followed, which may lie after that place.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<FoundDefinitions> CompleteAsync(
        TableDefinitions known, BinlogCheckpoint place, BinlogPosition? followed, CancellationToken stop)
    {
        BinlogPosition readAt = await EndAsync(stop).ConfigureAwait(false);
        TableDefinitions present = await ReadPresentAsync(known, stop).ConfigureAwait(false);

        // The binlog is read after the definitions, so it has each statement that they show.
        DdlBacklog backlog = await BacklogAsync(place, followed, stop).ConfigureAwait(false);
        return backlog.Complete(known, present, readAt, filter);
    }

    /// <summary>Takes definitions from one position to another one, in either direction. They go by way of the end of
    /// the binlog, so the two positions need not be comparable.</summary>
    public async Task<TableDefinitions> MoveAsync(
        TableDefinitions known, BinlogCheckpoint from, BinlogCheckpoint to, DefinitionTracker tracker,
        CancellationToken stop)
    {
        BinlogPosition? end = await EndAsync(stop).ConfigureAwait(false);
        await foreach (LoggedDdl ddl in StatementsAsync(from, stop).ConfigureAwait(false))
        {
            known = tracker.After(known, ddl);
            end = ddl.Position > end ? ddl.Position : end;
        }

        return (await BacklogAsync(to, null, stop).ConfigureAwait(false)).Rewind(known, end);
    }

    /// <inheritdoc cref="IChangeSource.ReadSchemaAsync"/>
    public async Task<SchemaBacklog> ReadSchemaAsync(BinlogCheckpoint place, CancellationToken stop)
    {
        // The tables must not show a rename that the statements lack, so they are read until none follows them. While
        // statements keep coming, the feed reviews the tables again when it gets to the next one.
        List<LoggedDdl> alters = [];
        ChangeTable[]? tables = null;
        for (int attempt = 0; attempt < Limits.ViewAttempts; attempt++)
        {
            BinlogCheckpoint end = await LogPlaces.EndAsync(server, new(null, null), stop).ConfigureAwait(false);
            LoggedDdl[] found = await StatementsAsync(place, stop)
                .Where(ddl => ddl.Names.Any(name => filter.Passes(name with { Table = "" })))
                .ExceptBy(alters.Select(ddl => ddl.Id).ToAsyncEnumerable(), ddl => ddl.Id)
                .Take(Limits.ReplacedDefinitions - alters.Count).ToArrayAsync(stop).ConfigureAwait(false);
            if (tables is not null && found is [])
            {
                break;
            }

            alters.AddRange(found);
            tables = await ReadColumnsAsync(stop).ConfigureAwait(false);
            place = end;
        }

        foreach (LoggedDdl ddl in alters.Where(ddl => ddl.TimeZone is not null))
        {
            string utc = string.Create(CultureInfo.InvariantCulture, $"'{ddl.Time.UtcDateTime:s}'");
            string local = $"CONVERT_TZ({utc}, '+00:00', {Quoted.Text(ddl.TimeZone!)})";
            string offset =
                await server.ScalarAsync($"SELECT TIMESTAMPDIFF(SECOND, {utc}, {local})", stop).ConfigureAwait(false);
            ddl.UtcOffset = offset is "" ? null : TimeSpan.FromSeconds(int.Parse(offset, CultureInfo.InvariantCulture));
        }

        return new SchemaBacklog([.. alters], tables!);
    }

    /// <summary>The tables of the feed, without their keys.</summary>
    public async Task<ChangeTable[]> ReadColumnsAsync(CancellationToken stop)
    {
        List<ChangeTable> tables = [];
        foreach ((QualifiedName name, _) in await server.TablesAsync(filter.Passes, stop).ConfigureAwait(false))
        {
            List<string?[]> rows = await server.QueryAsync(
                "SELECT COLUMN_NAME, COLUMN_TYPE, COLLATION_NAME, IS_NULLABLE FROM information_schema.COLUMNS "
                + $"WHERE {SqlSession.About(name)} ORDER BY ORDINAL_POSITION",
                stop).ConfigureAwait(false);
            ShapeColumn[] columns = [.. rows.Select(row => new ShapeColumn(row[0]!, row[1]!, row[2], row[3] is "YES"))];
            if (columns is not [])
            {
                tables.Add(new ChangeTable(name.Schema, name.Table, [.. columns.Select(one => one.Column)], [])
                {
                    NullableColumns = [.. Enumerable.Range(0, columns.Length).Where(at => columns[at].IsNullable)],
                });
            }
        }

        return [.. tables];
    }

    private static async Task<string?> ShowTextAsync(SqlSession server, QualifiedName table, CancellationToken stop)
    {
        try
        {
            return (await server.TextsAsync($"SHOW CREATE TABLE {table}", stop).ConfigureAwait(false))[0][1];
        }
        catch (BinlogException refusal) when (SqlSession.IsNoSuchTable(refusal) || SqlSession.IsDenied(refusal))
        {
            return null;
        }
    }

    private async Task<BinlogPosition> EndAsync(CancellationToken stop) =>
        (await server.Server.LogStatusAsync(server.TextsAsync, stop).ConfigureAwait(false)).End;

    /// <summary>Lists all tables, but reads only those that are not known.</summary>
    private async Task<TableDefinitions> ReadPresentAsync(TableDefinitions known, CancellationToken stop)
    {
        List<(QualifiedName Name, bool IsVersioned)> listed =
            await server.TablesAsync(name => !TableFilter.IsSystem(name.Schema), stop).ConfigureAwait(false);
        IEnumerable<QualifiedName> tracked = listed.Select(one => one.Name)
            .OrderByDescending(name => (known.Has(name), filter.Passes(name with { Table = "" })))
            .Where((name, at) => at < Limits.Definitions || filter.Passes(name));
        var parsed = new TableCache<string, TableSchema?>(TableDefinitions.Parse);
        Dictionary<QualifiedName, TableSchema?> tables = [];
        foreach (QualifiedName name in tracked)
        {
            tables[name] = known.Knows(name) ? null : await ReadTableAsync(name, parsed, stop).ConfigureAwait(false);
        }

        const string Databases = "SELECT SCHEMA_NAME, DEFAULT_CHARACTER_SET_NAME FROM information_schema.SCHEMATA";
        return known with
        {
            Tables = tables.ToImmutableDictionary(),
            Charsets = (await server.TextsAsync(Databases, stop).ConfigureAwait(false))
                .Where(row => !TableFilter.IsSystem(row[0]))
                .ToImmutableDictionary(row => row[0], row => row[1], StringComparer.Ordinal),
            IsComplete = tables.Count == listed.Count,
        };
    }

    private async Task<TableSchema?> ReadTableAsync(
        QualifiedName table, TableCache<string, TableSchema?> parsed, CancellationToken stop)
    {
        try
        {
            if (await ShowTextAsync(server, table, stop).ConfigureAwait(false) is not { } sql
                || parsed[sql] is not { } definition)
            {
                return null;
            }

            EnumMember[] doubtful = filter.Passes(table) ? [.. EnumMember.DoubtfulIn(definition)] : [];
            return (await EnumMemberReader.ResolveAsync(server, table, definition, doubtful, stop)
                .ConfigureAwait(false)).Definition;
        }
        catch (BinlogException refusal) when (refusal.ServerError > 0 && !filter.Passes(table))
        {
            // Another application's locked or damaged table must not stop the feed. It is asked for again if needed.
            return null;
        }
    }

    private async Task<DdlBacklog> BacklogAsync(
        BinlogCheckpoint place, BinlogPosition? followed, CancellationToken stop)
    {
        var backlog = new DdlBacklog();
        await foreach (LoggedDdl ddl in StatementsAsync(place, stop).ConfigureAwait(false))
        {
            if (!(ddl.Position <= followed))
            {
                backlog.Add(ddl);
            }
        }

        return backlog;
    }

    public async IAsyncEnumerable<LoggedDdl> StatementsAsync(
        BinlogCheckpoint place, [EnumeratorCancellation] CancellationToken stop)
    {
        BinlogClient client = await LogHistory.ScanAsync(server, place, stop).ConfigureAwait(false);
        await using (client.ConfigureAwait(false))
        {
            BeginEvent? begin = null;
            while (await client.ReadAsync(stop).ConfigureAwait(false) is { } next)
            {
                begin = next as BeginEvent ?? begin;
                if (next is QueryEvent query)
                {
                    yield return _dialect.Read(query, begin?.Gtid?.ToString());
                }
            }
        }
    }
}
