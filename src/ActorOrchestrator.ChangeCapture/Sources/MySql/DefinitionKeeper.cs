using System.Runtime.CompilerServices;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Decides when a reader of the binlog asks its server about definitions, and does so.</summary>
/// <param name="context">The feed.</param>
/// <param name="source">The server.</param>
/// <param name="tables">Takes the answers.</param>
internal sealed class DefinitionKeeper(SourceContext context, SourceMonitor source, LogTables tables)
{
    private static readonly TimeSpan ReviewInterval = TimeSpan.FromMinutes(1);

    private readonly HashSet<(QualifiedName Table, EnumMember Member)> _askedMembers = [];
    private readonly ConditionalWeakTable<TableSchema, object?> _askedComments = [];
    private (TableDefinitions? Definitions, long? At) _reviewed;

    /// <summary>Whether <see cref="ReviewAsync"/> has something to do.</summary>
    public bool IsReviewDue => tables.Definitions is { } known && !ReferenceEquals(known, _reviewed.Definitions)
        && (tables.HasForgotten || !known.History.IsEmpty)
        && !(_reviewed.At is { } at && context.Time.GetElapsedTime(at) < ReviewInterval);

    /// <summary>Reads the definitions that the feed lacks at its start.</summary>
    public async Task OpenAsync(SqlSession server, BinlogCheckpoint place, CancellationToken stop)
    {
        if (tables.Definitions is not { } known
            || await new DefinitionReader(server, context.Spec.Filter).LacksAnyAsync(known, stop).ConfigureAwait(false))
        {
            await CompleteAsync(server, place, null, stop).ConfigureAwait(false);
        }
    }

    /// <summary>Whether <see cref="AskAsync"/> has to come before these rows are read.</summary>
    public bool MustAsk(RowsEvent rows) =>
        tables.Lacks(rows.Table) || LacksComments(rows) || DoubtfulIn(rows) is not [];

    public async Task AskAsync(RowsEvent rows, BinlogCheckpoint place, CancellationToken stop)
    {
        QualifiedName table = LogTables.NameOf(rows.Table);
        using SqlSession server = await ConnectAsync(stop).ConfigureAwait(false);
        if (tables.Lacks(rows.Table))
        {
            await CompleteAsync(server, place, table, stop).ConfigureAwait(false);
        }

        if (LacksComments(rows))
        {
            await ReadCommentsAsync(server, table, stop).ConfigureAwait(false);
        }

        if (DoubtfulIn(rows) is not [] and var members)
        {
            _askedMembers.UnionWith(members.Select(member => (table, member)));
            (TableSchema definition, List<EnumMember> unresolved) = await EnumMemberReader
                .ResolveAsync(server, table, tables.Definitions![table]!, members, stop).ConfigureAwait(false);
            tables.Definitions = tables.Definitions.With(table, definition);
            if (unresolved is [var member, ..] && Gap.In(context.Spec, [table], GapKinds.InexactValues) is [_] gaps)
            {
                throw Gap.Stop(
                    context.Spec, gaps,
                    $"A value of {rows.Table}.{definition.Columns[member.Column].Spelled} would be sent with a "
                    + "question mark, which may stand for an emoji: the server does not show this member of the ENUM "
                    + "or SET, and no row with it was found. Insert such a row and resume the feed. With "
                    + "binlog_row_metadata = FULL, later changes have the exact value.");
            }
        }
    }

    /// <summary>Checks a statement that was just followed. MariaDB and MySQL 5.7 log CREATE TABLE LIKE of a temporary
    /// table without its character set, so the database's was assumed. If the server shows another one, the table is
    /// unknown.</summary>
    public async Task VerifyAsync(CancellationToken stop)
    {
        if (source.Server is { IsMariaDb: false, Version.Major: >= 8 }
            || tables.Followed is not { IsThreadSpecific: true, Head.Kind: DdlKind.CreateTable, Names: [var table] }
            || tables.Definitions?[table] is not { } assumed || tables.Followed.Read(charset: null) is not null)
        {
            return;
        }

        using SqlSession server = await ConnectAsync(stop).ConfigureAwait(false);
        List<string[]> present = await server.TextsAsync(
            "SELECT LOWER(COLUMN_NAME), CHARACTER_SET_NAME FROM information_schema.COLUMNS "
            + $"WHERE {SqlSession.About(table)} AND CHARACTER_SET_NAME IS NOT NULL",
            stop).ConfigureAwait(false);
        if (present.Exists(row => assumed.Column(row[0])?.Type is { IsText: true } type
            && Charset.Named(type.Charset.Name) != Charset.Named(row[1])))
        {
            tables.Definitions = tables.Definitions.WithUnknown(table);
        }
    }

    /// <summary>For a feed that has caught up. It reads unknown tables while no backlog stands in the way, since their
    /// next rows may come in the middle of a deployment; and it prunes the history.</summary>
    public async Task ReviewAsync(BinlogCheckpoint place, CancellationToken stop)
    {
        using SqlSession server = await ConnectAsync(stop).ConfigureAwait(false);
        if (tables.HasForgotten)
        {
            await CompleteAsync(server, place, null, stop).ConfigureAwait(false);
        }

        if (await BinlogSinceAsync(server, stop).ConfigureAwait(false) is { } since)
        {
            tables.Definitions = DefinitionHistory.Prune(tables.Definitions!, since, context.Spec.Filter);
        }

        _reviewed = (tables.Definitions, context.Time.GetTimestamp());
    }

    /// <returns>Null if the oldest file is being purged right now.</returns>
    private static async Task<DateTimeOffset?> BinlogSinceAsync(SqlSession server, CancellationToken stop)
    {
        try
        {
            string oldest = await server.ScalarAsync("SHOW BINARY LOGS", stop).ConfigureAwait(false);
            return DateTimeOffset.FromUnixTimeSeconds(
                await LogHistory.CreatedAtAsync(server, oldest, stop).ConfigureAwait(false));
        }
        catch (BinlogException gone) when (gone.Kind is BinlogErrorKind.LogPurged or BinlogErrorKind.InvalidStart)
        {
            return null;
        }
    }

    private static bool Has(ReadOnlySpan<BinlogValue> image, EnumMember member) => !image.IsEmpty
        && image[member.Column].Kind is ValueKind.Enum or ValueKind.Set
        && member.IsIn(image[member.Column].GetUInt64());

    private bool LacksComments(RowsEvent rows) => context.Spec.Debezium is { } debezium
        && tables.Known(rows.Table) is { LacksComments: true }
        && DebeziumSpec.SendsComments(debezium.Connector ?? LogDialect.Of(source.Server).Connector)
        && tables.Definitions![LogTables.NameOf(rows.Table)] is { } known && !_askedComments.TryGetValue(known, out _);

    /// <summary>What a later statement renames is not found, and is asked for again after that statement.</summary>
    private async Task ReadCommentsAsync(SqlSession server, QualifiedName table, CancellationToken stop)
    {
        TableSchema known = tables.Definitions![table]!;
        TableSchema? shown = (await DefinitionReader.ShowAsync(server, table, stop).ConfigureAwait(false))?.Definition;

        // Always a copy, since equal tables share their definition.
        known = shown is null ? known.With(known.Columns) : Declarations.WithComments(known, shown);
        tables.Definitions = tables.Definitions.With(table, known);
        _askedComments.Add(known, null);
    }

    /// <summary>The doubtful members that these rows have, and that the server was not asked for yet.</summary>
    private EnumMember[] DoubtfulIn(RowsEvent rows) =>
        tables.Known(rows.Table) is { DoubtfulMembers.IsEmpty: false } table ? DoubtfulIn(rows, table) : [];

    private EnumMember[] DoubtfulIn(RowsEvent rows, LogTable table)
    {
        EnumMember[] open = [.. table.DoubtfulMembers.Where(one => !_askedMembers.Contains((table.Table.Id, one)))];
        HashSet<EnumMember> found = [];
        for (RowReader reader = rows.Read(table.Hints); found.Count < open.Length && reader.MoveNext();)
        {
            foreach (EnumMember member in open)
            {
                if (Has(reader.Before, member) || Has(reader.After, member))
                {
                    found.Add(member);
                }
            }
        }

        return [.. found];
    }

    private async Task CompleteAsync(
        SqlSession server, BinlogCheckpoint place, QualifiedName? lacking, CancellationToken stop)
    {
        // A definition that does not fit its rows is wrong, and a table that has rows is not absent.
        TableDefinitions known = tables.Definitions ?? TableDefinitions.Empty;
        known = lacking is { } table ? known.WithUnknown(table) : known;
        var reader = new DefinitionReader(server, context.Spec.Filter);
        FoundDefinitions found =
            await reader.CompleteAsync(known, place, tables.Followed?.Position, stop).ConfigureAwait(false);
        tables.Learn(found, lacking);
        _askedMembers.Clear();
    }

    private async Task<SqlSession> ConnectAsync(CancellationToken stop)
    {
        SqlSession server = await SqlSession.OpenAsync(source.Session.Options, stop).ConfigureAwait(false);
        if (server.Server.Id != source.Server.Id)
        {
            server.Dispose();
            throw LogFollower.AnotherServer();
        }

        return server;
    }
}
