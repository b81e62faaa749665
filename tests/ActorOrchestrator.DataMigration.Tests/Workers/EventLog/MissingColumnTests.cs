using ActorOrchestrator.DataMigration.Workers;
using static ActorOrchestrator.DataMigration.Tests.Workers.EventLog.RunnerRig;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>
/// Goal: a column that a row does not name gets what MySQL gives it, or nothing changes at all.
/// Method: a column is added between two rows; the values are those of MySQL 8.4.
/// </summary>
public sealed class MissingColumnTests
{
    private const long Time = 1_700_000_000_999;

    [Theory]
    [InlineData("JSON NOT NULL DEFAULT ('[]')", "[]", "[]")]
    [InlineData("JSON DEFAULT (JSON_OBJECT())", "{}", "{}")]
    [InlineData("JSON NOT NULL", "null", "")]
    [InlineData("INT DEFAULT (id + 1)", "2", "3")]
    [InlineData("DATE DEFAULT ('2024-1-2')", "2024-01-02", "2024-01-02")]
    [InlineData("DATETIME DEFAULT NOW()", "2023-11-14 22:13:20", "2023-11-14 22:13:20")]
    [InlineData("DATETIME(1) DEFAULT NOW(1)", "2023-11-14 22:13:20.9", "2023-11-14 22:13:20.9")]
    [InlineData("TIMESTAMP NOT NULL", "0000-00-00 00:00:00", "0000-00-00 00:00:00")]
    [InlineData("INT GENERATED ALWAYS AS (a * 10 + id) STORED", "71", "82")]
    [InlineData("TINYINT AS (id BETWEEN 2 AND 3)", "0", "1")]
    [InlineData("VARCHAR(9) AS (a)", "7", "8")]
    [InlineData("INT AS (a * a) NOT NULL", "49", "64")]
    [InlineData("ENUM('x','y') NOT NULL", "x", "")]
    public async Task A_column_has_what_MySQL_gives_it(string type, string before, string behind)
    {
        var rig = new RunnerRig();
        rig.Schema("shard_1.n", "(id INT PRIMARY KEY, a INT)");
        rig.Log(Row(1, 7), $"{{'ts':{Time},'op':'ddl','schema':'shard_1','sql':'ALTER TABLE n ADD c {Quote(type)}'}}");
        Assert.IsType<StepOutcome.Idle>(await WorkAsync(rig.Runner()));
        Assert.Equal($"1,7,{before}", Assert.Single(await rig.RowsAsync("shard_1.n")));

        rig.Log(Row(2, 8));
        StepOutcome outcome = await WorkAsync(rig.Runner());

        // Without a default a new row has to bring the column.
        Assert.Equal(behind is "" ? "AO-WRK-4216" : null, (outcome as StepOutcome.Failed)?.Code);
        string[] rows = await rig.RowsAsync("shard_1.n");
        Assert.Equal(behind is "" ? 1 : 2, rows.Length);
        Assert.EndsWith($",{(behind is "" ? before : behind)}", rows[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_line_without_a_time_does_not_get_1970_for_the_current_time()
    {
        var rig = new RunnerRig();
        rig.Schema("shard_1.n", "(id INT PRIMARY KEY, at DATETIME DEFAULT CURRENT_TIMESTAMP)");
        rig.Log("{'table':'shard_1.n','row':{'id':1,'at':'2024-01-02'}}", "{'table':'shard_1.n','row':{'id':2}}");

        var failed = Assert.IsType<StepOutcome.Failed>(await WorkAsync(rig.Runner()));

        Assert.Equal("AO-WRK-4216", failed.Code);
        Assert.Contains("no time (\"ts\")", failed.Message, StringComparison.Ordinal);
        Assert.Equal(["1,2024-01-02 00:00:00"], await rig.RowsAsync("shard_1.n"));
    }

    [Theory]
    [InlineData("DATETIME DEFAULT CURRENT_TIMESTAMP")]
    [InlineData("VARCHAR(40) DEFAULT (UUID())")]
    [InlineData("VARCHAR(40) AS (CONCAT(id, a))")]
    [InlineData("DOUBLE AS (a / 3)")]
    [InlineData("INT AS (s = 1)")]
    [InlineData("INT AS (d + 1)")]
    [InlineData("INT NOT NULL AS (a + NULL)")]
    [InlineData("TINYINT AS (a * 1000)")]
    [InlineData("INT AUTO_INCREMENT UNIQUE")]
    public async Task What_cannot_be_worked_out_is_refused_before_anything_changes(string type)
    {
        var rig = new RunnerRig();
        rig.Schema("shard_1.n", "(id INT PRIMARY KEY, a INT, s CHAR(1) DEFAULT '1', d DOUBLE DEFAULT 1)");
        rig.Log(Row(1, 7));
        await WorkAsync(rig.Runner());
        string before = await rig.PictureAsync();
        rig.Log(Ddl($"ALTER TABLE n ADD c {Quote(type)}"));

        var failed = Assert.IsType<StepOutcome.Failed>(await WorkAsync(rig.Runner()));

        Assert.Equal("AO-DDL-5203", failed.Code);
        Assert.NotEmpty(failed.Statement);
        Assert.Equal(before, await rig.PictureAsync());
    }

    [Fact]
    public async Task Expressions_come_to_what_MySQL_makes_of_them()
    {
        var rig = new RunnerRig();
        rig.Schema("shard_1.n", "(id INT PRIMARY KEY, a INT)");
        rig.Log("{'op':'insert','table':'shard_1.n','row':{'id':1}}", Row(2, 5), Ddl(
            "ALTER TABLE n ADD g INT AS (a + 1), ADD h INT AS (a IS NULL), ADD i TINYINT AS (a > 3 AND id > 1), "
            + "ADD j INT AS (a % 3), ADD k INT AS (-a), ADD l INT AS (a DIV 2), ADD m DECIMAL(6,3) AS (a * 1.5), "
            + "ADD n VARCHAR(9) AS (a * 1.5), ADD o BIGINT AS (a = 5 OR NULL), ADD p INT AS (a IN (5, 6)), "
            + "ADD r INT AS (NOT a), ADD s INT AS (a <=> NULL), ADD v INT AS (a BETWEEN 1 AND 9)"));

        Assert.IsType<StepOutcome.Idle>(await WorkAsync(rig.Runner()));

        Assert.Equal(
            [
                "1,null,null,1,0,null,null,null,null,null,null,null,null,1,null",
                "2,5,6,0,1,2,-5,2,7.500,7.5,1,1,0,0,1",
            ],
            await rig.RowsAsync("shard_1.n"));
    }

    [Fact]
    public async Task A_row_may_bring_what_cannot_be_worked_out_and_has_to()
    {
        var rig = new RunnerRig();
        rig.Schema("shard_1.n", "(id INT PRIMARY KEY, a INT, c VARCHAR(9) AS (CONCAT(id, a)))");
        rig.Log(
            "{'op':'insert','table':'shard_1.n','row':{'id':1,'a':2,'c':'12'}}",
            "{'op':'update','table':'shard_1.n','key':{'id':1},'row':{'a':3,'c':'13'}}", Row(2, 8));

        var failed = Assert.IsType<StepOutcome.Failed>(await WorkAsync(rig.Runner()));

        Assert.Equal("AO-WRK-4216", failed.Code);
        Assert.Equal(["1,3,13"], await rig.RowsAsync("shard_1.n"));
    }

    [Fact]
    public async Task A_generated_column_follows_the_columns_that_it_is_made_of()
    {
        var rig = new RunnerRig();
        rig.Schema("shard_1.n", "(id INT PRIMARY KEY, a DECIMAL(5,2), g DECIMAL(5,2) AS (a + 1), h INT AS (g * 2))");
        rig.Log(Row(1, 7), "{'op':'update','table':'shard_1.n','key':{'id':1},'row':{'a':8.4}}");
        Assert.IsType<StepOutcome.Idle>(await WorkAsync(rig.Runner()));
        string[] changed = await rig.RowsAsync("shard_1.n");
        rig.Log(Ddl("ALTER TABLE n MODIFY a INT, MODIFY h INT AS (g * 3)"));
        Assert.IsType<StepOutcome.Idle>(await WorkAsync(rig.Runner()));

        Assert.Equal(["1,8.40,9.40,19"], changed);
        Assert.Equal(["1,8,9.00,27"], await rig.RowsAsync("shard_1.n"));
    }

    private static string Row(int id, int a) =>
        $"{{'ts':{Time},'op':'insert','table':'shard_1.n','row':{{'id':{id},'a':{a}}}}}";

    /// <summary>A quote of a text in the statement, which lines have as one of JSON.</summary>
    private static string Quote(string sql) => sql.Replace("'", "\\u0027", StringComparison.Ordinal);
}
