using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.Workers;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: each committed row of the log arrives once, and no other. <b>Method</b>: real servers; the
/// target refuses a row that comes twice.</summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class SourceLogContract(SourceServers servers)
{
    private const string Table = "CREATE TABLE t (id INT PRIMARY KEY, v LONGTEXT); INSERT INTO t VALUES (-1, 'a')";
    private const string Sums = "SELECT id, CRC32(v) FROM t ORDER BY id";

    [Fact]
    public async Task Rows_keep_their_positions_wherever_reading_begins_and_whatever_it_skips()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Table}; CREATE TABLE u LIKE t");
        await using var bare = new BareSource(subtask);
        FullCopy copy = await bare.CopyAsync();
        await subtask.WriteAsync($"""
            BEGIN; INSERT INTO t SELECT n, REPEAT('x', 500) FROM {Subtask.Numbers(2)};
            INSERT INTO u VALUES (1, ''), (2, ''); INSERT INTO t VALUES (100, ''); COMMIT;
            FLUSH BINARY LOGS; INSERT INTO t VALUES (101, '')
            """);
        List<LogEvent.Row> all = await bare.RowsAsync(SourcePart.Log, copy.Position, 104);

        bare.Tables.Remove(new TableName(subtask.Name, "u"));

        Assert.All(all.Zip(all.Skip(1)), pair => Assert.True(pair.First.End < pair.Second.End));
        foreach (int at in new[] { 102, 100, 99, 57, 0 })
        {
            string[] rest = [.. all.Skip(at + 1).Where(row => row.Table.Table is "t").Select(Show)];
            Assert.Equal(rest, (await bare.RowsAsync(SourcePart.Log, all[at].End, rest.Length)).Select(Show));
        }

        static string Show(LogEvent.Row row) => $"{row.End} {row.Values!.Value.Values[0]}";
    }

    [Fact]
    public async Task A_shard_that_has_waited_for_a_ddl_goes_back_for_its_rows()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Table}; CREATE TABLE u LIKE t");
        subtask.Config = subtask.Config with
        {
            ShardMode = ShardMode.Pessimistic,
            Routes = [new RouteRule(subtask.Name, "*", subtask.Name, "merged")],
        };
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("ALTER TABLE t ADD w INT DEFAULT 0 FIRST; BEGIN; INSERT t VALUES (9, 1, 'b');"
            + "INSERT u VALUES (2, 'c'); COMMIT; ALTER TABLE u ADD w INT DEFAULT 0 FIRST; INSERT u VALUES (8, 3, 'd')");
        await subtask.RunUntilAsync(outcome => outcome is StepOutcome.Waiting);
        DdlWait ddl = subtask.Status.Ddl!;
        await subtask.AnswerAsync(new DdlAnswer.Execute(ddl.Position, ddl.Ddls, 1));
        await subtask.AnswerAsync(new DdlAnswer.Proceed(ddl.Position));
        await subtask.CatchUpAsync();

        Assert.Equal(
            "-1,a,0 1,b,9 2,c,0 3,d,8",
            await subtask.ShowAsync(servers.Target, "SELECT id, v, w FROM merged ORDER BY id"));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(ActorOrchestrator.MySql.Limits.HeldBytes)]
    public async Task Rows_that_were_rolled_back_stay_out(int bytes)
    {
        await using Subtask subtask =
            await Subtask.OnAsync(servers, $"{Table}; CREATE TABLE m (id INT PRIMARY KEY) ENGINE = MyISAM");
        if (!TestServers.IsMariaDb)
        {
            // MySQL lets a transaction mix engines only without GTIDs.
            await subtask.SetGlobalAsync("gtid_mode", "ON_PERMISSIVE");
            await subtask.SetGlobalAsync("gtid_mode", "OFF_PERMISSIVE");
            await subtask.SetGlobalAsync("enforce_gtid_consistency", "OFF");
        }

        await subtask.CatchUpAsync();

        await subtask.WriteAsync($"""
            BEGIN; INSERT t VALUES (1, ''); SAVEPOINT a; INSERT t VALUES (2, ''); SAVEPOINT `B b`;
            INSERT t VALUES (3, REPEAT('x', {bytes})); INSERT m VALUES (1); SAVEPOINT c; INSERT t VALUES (4, '');
            ROLLBACK TO c; ROLLBACK TO `b B`; INSERT t VALUES (5, ''); COMMIT;
            BEGIN; INSERT t VALUES (6, ''); INSERT m VALUES (2); CREATE TEMPORARY TABLE x (n INT); ROLLBACK;
            BEGIN; SAVEPOINT a; INSERT t VALUES (7, ''); INSERT m VALUES (3); ROLLBACK TO a; INSERT t VALUES (8, '');
            COMMIT
            """);

        await subtask.AssertEqualAsync("SELECT id FROM t UNION ALL SELECT id * 100 FROM m ORDER BY 1");
    }

    [Theory]
    [InlineData("COMMIT", 1)]
    [InlineData("ROLLBACK", 1)]
    [InlineData("ROLLBACK", ActorOrchestrator.MySql.Limits.HeldBytes)]
    public async Task A_prepared_transaction_waits_for_its_decision(string decision, int bytes)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.CatchUpAsync();
        await using MySqlConnection session = await PrepareAsync(subtask, bytes);
        try
        {
            await subtask.WriteAsync("XA START 'y'; INSERT t VALUES (2, ''); XA END 'y'; XA COMMIT 'y' ONE PHASE");
            await subtask.RunUntilAsync(_ => subtask.Status.Hindrance is not "" || subtask.Status.Rows > 1);
            await subtask.PauseAsync();
            Assert.Equal("-1", await subtask.ShowAsync(servers.Target, "SELECT id FROM t"));
        }
        finally
        {
            await session.RunAsync($"XA {decision} 'x'", default);
        }

        await subtask.AssertEqualAsync(Sums);
    }

    [Fact]
    public async Task A_transaction_that_was_prepared_before_the_start_is_not_lost_in_silence()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await using MySqlConnection session = await PrepareAsync(subtask, 1);
        try
        {
            await subtask.FailsAsync("AO-SRC-4631", "XA RECOVER", isPassing: true);
            subtask.Config = subtask.Config with { Mode = TaskMode.Incremental };
            await subtask.CatchUpAsync();
        }
        finally
        {
            await session.RunAsync("XA COMMIT 'x'", default);
        }

        StepOutcome.Failed failed = await subtask.FailsAsync("AO-SRC-4616", "ao dm statement skip");
        subtask.Replaced = subtask.Replaced.Add(failed.Statement, "");
        await subtask.CatchUpAsync();
    }

    [Fact]
    public async Task Rows_of_create_table_select_follow_their_table()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("CREATE TABLE u (PRIMARY KEY (id)) SELECT * FROM t");

        await subtask.AssertEqualAsync("SELECT * FROM u");
    }

    [Fact]
    public async Task Two_tasks_of_one_source_do_not_disconnect_each_other()
    {
        await using Subtask first = await Subtask.OnAsync(servers, Table);
        await using Subtask second = await Subtask.OnAsync(servers, Table);

        foreach (Subtask subtask in new[] { first, second, first, second })
        {
            subtask.Config = subtask.Config with { From = subtask.Config.From with { ServerId = 101 } };
            await subtask.WriteAsync("UPDATE t SET id = id + 1");
            await subtask.AssertEqualAsync();
        }
    }

    private static async Task<MySqlConnection> PrepareAsync(Subtask subtask, int bytes)
    {
        MySqlConnection session = await subtask.Upstream.OpenAsync();
        await session.RunAsync(
            $"XA START 'x'; INSERT {subtask.Name}.t VALUES (1, REPEAT('x', {bytes})); XA END 'x'; XA PREPARE 'x'",
            default);
        return session;
    }
}
