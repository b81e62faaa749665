using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Tests.SchemaChanges.Support;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Sources;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Differential;

/// <summary>
/// Goal: a feed that is down follows all DDL that migration is tested with, without asking the server.
/// Method: migration's generator and statements, on a server with its defaults, which is also the judge.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class PausedFeedContract(PlainServer fixture) : IClassFixture<PlainServer>
{
    private LocalServer Server => fixture.Server;

    [Fact]
    public Task The_folded_changes_of_a_paused_feed_equal_the_tables() =>
        Seeds.ForEachAsync(1, seed => PausedFeedRun.RunAsync(Server, seed));

    [Fact]
    public async Task Each_statement_leads_to_the_definition_that_the_server_shows()
    {
        var filter = new TableFilter(["up.*"]);
        var options = new BinlogOptions
        {
            Host = Server.Host,
            Port = Server.Port,
            User = Server.User,
            Password = Server.Password,
            AllowPublicKeyRetrieval = true,
        };
        using SqlSession session = await SqlSession.OpenAsync(options, default);
        await using MySqlConnection connection = await Server.OpenAsync();
        var reader = new DefinitionReader(session, filter);
        BinlogCheckpoint at = await LogPlaces.EndAsync(session, new(null, null), default);
        TableDefinitions known = TableDefinitions.Empty;
        int compared = 0;

        await Assert.AllAsync(Statements(), async sql =>
        {
            if (!await TryAsync(connection, sql))
            {
                return;
            }

            (BinlogCheckpoint from, at) = (at, await LogPlaces.EndAsync(session, at, default));
            known = await reader.MoveAsync(known, from, at, new(filter, _ => true), default);
            foreach (var table in new LoggedDdl(new(sql, "up")).Names.Where(name => name.Table is not ""))
            {
                known = StoredDefinition.Of(known, table).Restore(known);
                var shown = await DefinitionReader.ShowAsync(session, table, default);
                Assert.Equal(Layout(shown?.Definition), Layout(known[table]));
                compared++;
            }
        });

        Assert.InRange(compared, TestRun.IsLong ? 600 : 90, int.MaxValue);
    }

    private static IEnumerable<string> Statements()
    {
        const string Reset =
            "SET sql_mode = DEFAULT; DROP DATABASE IF EXISTS up; CREATE DATABASE up CHARSET latin1; USE up";
        IEnumerable<string> others =
            from sql in SchemaServer.Lines("tiflow-ddl.txt").Where((_, at) => TestRun.IsLong || at / 30 % 16 is 0)
            let head = StatementHead.Read(sql, "up")
            where head is { Kind: not null, Tables.IsEmpty: false }
                && head.Tables.All(table => table is { Schema: "up", Table: not "" })
                && !sql.Contains(" directory", StringComparison.OrdinalIgnoreCase)
            from step in head.Kind is DdlKind.CreateTable ? [$"DROP TABLE {head.Tables[0]}", sql] : new[] { sql }
            select step;
        return [.. SchemaServer.Lines("details.txt").Select(sql => sql is "" ? Reset : sql), Reset, .. others];
    }

    /// <summary>What rows are decoded with. MariaDB shows its JSON as a text.</summary>
    private static string Layout(TableSchema? table) => table is null ? "none" : string.Join(
        ", ",
        table.Columns.Select(one => $"{one.Spelled} {one.Type} {one.Type.Charset.Name}")
            .Concat(TableDefinitions.KeyOf(table))).Replace("JSON ", "LONGTEXT utf8mb4", StringComparison.Ordinal);

    private static async Task<bool> TryAsync(MySqlConnection connection, string sql)
    {
        try
        {
            await connection.RunAsync(sql, default);
            return true;
        }
        catch (MySqlException refused) when (refused.SqlState is not null)
        {
            // Some are for TiDB alone, or for a table that was made elsewhere.
            return false;
        }
    }
}
