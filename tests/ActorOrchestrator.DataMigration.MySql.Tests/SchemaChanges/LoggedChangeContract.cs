using ActorOrchestrator.DataMigration.MySql.Tests.SchemaChanges.Support;

namespace ActorOrchestrator.DataMigration.MySql.Tests.SchemaChanges;

/// <summary>
/// Goal: schema changes arrive as servers log them, and the rows around them arrive unharmed.
/// Method: the real source and target on one server, with a new runner after each group of statements.
/// </summary>
[Collection(nameof(SchemaServer))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class LoggedChangeContract(ServerFixture fixture)
{
    private const string Both = "SELECT * FROM up.t1 UNION ALL SELECT * FROM up.t2";

    [Theory]
    [InlineData("gh-ost.txt", ShardMode.None)]
    [InlineData("gh-ost.txt", ShardMode.Pessimistic)]
    [InlineData("pt-osc.txt", ShardMode.Pessimistic)]
    [InlineData("pt-osc.txt", ShardMode.Optimistic)]
    public async Task An_online_schema_change_ends_as_one_alter(string tool, ShardMode mode)
    {
        using ChangeScene scene = await ChangeScene.StartAsync(fixture.Server, mode);
        await fixture.Server.ExecuteAsync("FLUSH BINARY LOGS");

        Assert.Null(await scene.RunAsync([.. Half(tool, "t1", 0), "insert into t1 values (3, 'during')"]));
        Assert.Null(await scene.RunAsync(
            [.. Half(tool, "t1", 1), "insert into t1 values (4, 'ü', 'after')", .. Half(tool, "t2", 0)]));
        Assert.Null(await scene.RunAsync(
            ["insert into t2 values (5, 'old')", .. Half(tool, "t2", 1), "update t2 set note = 'x' where id = 2"]));

        string[] tables = mode is ShardMode.None ? ["t1", "t2"] : ["t"];
        string log = (await fixture.Server.QueryAsync("SHOW BINARY LOGS"))[^1][0]!;
        Assert.Equal(tables.Prepend("beat"), await scene.RowsAsync("SHOW TABLES FROM down"));
        Assert.Equal(await scene.RowsAsync(Both), await scene.RowsAsync(
            string.Join(" UNION ALL ", tables.Select(table => $"SELECT * FROM down.{table}"))));
        Assert.Equal(tables.Length, (await fixture.Server.QueryAsync($"SHOW BINLOG EVENTS IN '{log}'"))
            .Count(row => row[2] is "Query" && row[5]!.Contains("ALTER TABLE `down`", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Online_ddl_can_be_switched_on_at_the_cut_over()
    {
        using ChangeScene scene = await ChangeScene.StartAsync(fixture.Server, ShardMode.Pessimistic);
        scene.OnlineDdl = false;

        Assert.Equal("AO-DDL-5150", (await scene.RunAsync(Whole("pt-osc.txt", "t1")))?.Code);
        scene.OnlineDdl = true;
        Assert.Null(await scene.RunAsync(Whole("pt-osc.txt", "t2")));

        Assert.Equal(await scene.RowsAsync(Both), await scene.RowsAsync("SELECT * FROM down.t"));
    }

    [Fact]
    public async Task Statements_that_move_nothing_never_stop_a_task()
    {
        using ChangeScene scene = await ChangeScene.StartAsync(fixture.Server, ShardMode.Pessimistic);

        Assert.Null(await scene.RunAsync([.. SchemaServer.Lines("idle.txt"), "insert into t1 values (6, 'last')"]));

        Assert.Equal("1,ä 2,ö 5,FIRED 6,last", string.Join(' ', await scene.RowsAsync("SELECT * FROM down.t")));
    }

    [Fact]
    public async Task Rows_are_read_by_the_table_as_it_was_when_they_were_written()
    {
        using ChangeScene scene = await ChangeScene.StartAsync(fixture.Server, ShardMode.None);
        scene.OnlineDdl = false;

        Assert.Null(await scene.RunAsync(
        [
            .. Whole("gh-ost.txt", "t1"),
            "create table n (id int primary key, a varchar(9), b varchar(9))", "insert into n values (1, 'é', 'b')",
            "alter table n modify b varchar(9) after id", "insert into n values (2, 'b', 'é')",
            "alter database up charset cp1251", "create table c (id int primary key, a text)",
            "insert into c values (1, 'ж')", "rename table n to x, c to n, x to c", "insert into n values (2, 'я')",
            "set time_zone = '+05:00', sql_mode = 'ANSI_QUOTES'",
            "alter table n add at datetime(6) default now(6), add \"g\" int as (\"id\" + 1) stored",
            "create table s (primary key (id)) select id, a from n",
            "alter table t2 partition by hash (id) partitions 2", "insert into t2 values (3, 'stays')",
            "alter table t2 truncate partition p0",
        ]));

        await Assert.AllAsync(await scene.RowsAsync("SHOW TABLES FROM up"), async table =>
        {
            await using MySqlConnector.MySqlConnection on = await fixture.Server.OpenAsync();
            Assert.Equal(
                await Mirror.DescribeAsync(on, "up", table, true), await Mirror.DescribeAsync(on, "down", table, true));
        });
    }

    private static string[] Whole(string tool, string table) => [.. Half(tool, table, 0), .. Half(tool, table, 1)];

    /// <summary>What a tool does before it copies the rows, or from there on.</summary>
    private static string[] Half(string tool, string table, int half) => string.Join('\n', SchemaServer.Lines(tool))
        .Replace("{t}", table, StringComparison.Ordinal).Split("\n\n")[half].Split('\n');
}
