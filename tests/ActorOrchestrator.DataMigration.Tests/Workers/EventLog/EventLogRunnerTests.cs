using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using static ActorOrchestrator.DataMigration.Tests.Workers.EventLog.RunnerRig;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>
/// Goal: a source without sharding, from its files to the downstream.
/// Method: lines in memory, and the rows that come of them.
/// </summary>
public sealed class EventLogRunnerTests
{
    [Fact]
    public async Task Rows_arrive_with_all_their_digits()
    {
        var rig = new RunnerRig();
        rig.Schema("shard_1.n", "(id BIGINT PRIMARY KEY, d DECIMAL(40,20), b BLOB, f TINYINT DEFAULT 7, t VARCHAR(9))");
        rig.Log(
            "{'op':'insert','table':'shard_1.n','row':{'ID':9007199254740993,'d':0.10000000000000000001,'f':true}}",
            "{'op':'insert','table':'`shard_1`.`n`','row':{'id':2,'b':{'$b64':'AA=='},'t':'\\u0061\\n'}}");

        Assert.IsType<StepOutcome.Idle>(await WorkAsync(rig.Runner()));

        Assert.Equal(
            ["2,null,{$b64:AA==},7,a\\u000a", "9007199254740993,0.10000000000000000001,null,1,null"],
            await rig.RowsAsync("shard_1.n"));
    }

    [Fact]
    public async Task Rows_change_move_and_go()
    {
        var rig = new RunnerRig();
        rig.Log(
            Insert("shard_1.other", 1, "x"), Insert("shard_1.other", 2, "y"), Insert("shard_1.other", 10, "z"),
            "{'op':'update','table':'shard_1.other','key':{'id':2},'row':{'id':3}}",
            "{'op':'update','table':'shard_1.other','key':{'id':10},'row':{'a':'w'}}",
            "{'op':'delete','table':'shard_1.other','key':{'id':1}}");

        await WorkAsync(rig.Runner());

        Assert.Equal(["3,y", "10,w"], await rig.RowsAsync("shard_1.other"));
    }

    [Fact]
    public async Task A_row_that_takes_the_key_of_another_table_is_counted()
    {
        var rig = new RunnerRig();
        rig.Log(Insert("shard_1.t_1", 1, "x"), Insert("shard_1.t_2", 1, "y"), Insert("shard_1.t_2", 1, "z"));

        await WorkAsync(rig.Runner());

        DownstreamTable table = (await rig.Memory.ReadAsync(default)).Tables[new TableName("db", "t")];
        Assert.Equal(1, table.Collisions);
        Assert.Equal(new RowOrigin("s1", new TableName("shard_1", "t_2")), table.Rows.Values.Single().Origin);
    }

    [Fact]
    public async Task W10_A_DDL_may_be_repeated_and_a_different_one_may_not()
    {
        var rig = new RunnerRig();
        rig.Log(
            Insert("shard_1.t_1", 1, "x"),
            Ddl("ALTER TABLE t_1 ADD COLUMN c INT DEFAULT 5"), Ddl("ALTER TABLE t_2 ADD COLUMN c INT DEFAULT 5"),
            Ddl("ALTER TABLE t_1 DROP COLUMN a, RENAME COLUMN c TO d"));

        await WorkAsync(rig.Runner());
        string[] history = await rig.HistoryAsync();
        string[] rows = await rig.RowsAsync();
        rig.Log(Ddl("ALTER TABLE t_2 ADD COLUMN d VARCHAR(3)"));
        var failed = Assert.IsType<StepOutcome.Failed>(await WorkAsync(rig.Runner()));

        Assert.Equal(["1,5"], rows);
        Assert.Equal(
            ["Executed", "AlreadyApplied", "Executed", "Executed"], history.Select(line => line.Split(' ')[0]));
        Assert.Equal("AO-WRK-4234", failed.Code);
    }

    [Fact]
    public async Task A_table_is_created_truncated_and_dropped_by_its_log()
    {
        var rig = new RunnerRig();
        rig.Log(
            Ddl("CREATE TABLE n LIKE t_1"), Insert("shard_1.n", 1, "x"), Ddl("TRUNCATE TABLE n"),
            Insert("shard_1.n", 2, "y"), Ddl("DROP TABLE other"));

        await WorkAsync(rig.Runner());

        Assert.Equal(["2,y"], await rig.RowsAsync("shard_1.n"));
        Assert.DoesNotContain(new TableName("shard_1", "other"), (await rig.Memory.ReadAsync(default)).Tables.Keys);
    }

    [Theory]
    [InlineData("{'op':'insert','table':'shard_1.t_1','row':{'id':1,'x':2}}", "AO-WRK-4216")]
    [InlineData("{'op':'insert','table':'shard_1.t_1','row':{'a':'2'}}", "AO-WRK-4216")]
    [InlineData("{'op':'insert','table':'shard_1.t_1','row':{'id':null}}", "AO-WRK-4216")]
    [InlineData("{'op':'update','table':'shard_1.t_1','key':{'a':'1'},'row':{'a':'2'}}", "AO-WRK-4216")]
    [InlineData("{'op':'update','table':'shard_1.t_1','key':{},'row':{'a':'2'}}", "AO-WRK-4216")]
    [InlineData("{'op':'insert','table':'shard_1.unknown','row':{'id':1}}", "AO-WRK-4215")]
    [InlineData("{'op':'ddl','schema':'shard_1','sql':'RENAME TABLE t_1 TO t_3'}", "AO-WRK-4217")]
    [InlineData("{'op':'ddl','schema':'shard_1','sql':'CREATE TABLE n (id INT)'}", "AO-WRK-4218")]
    [InlineData("{'op':'ddl','schema':'shard_1','sql':'INSERT INTO t_1 VALUES (1)'}", "AO-DDL-5203")]
    [InlineData("{'op':'upsert'}", "AO-WRK-4212")]
    public async Task What_does_not_fit_stops_the_subtask_and_what_was_before_arrives(string line, string code)
    {
        var rig = new RunnerRig();
        rig.Log(Insert("shard_1.t_1", 7, "x"), line);

        var failed = Assert.IsType<StepOutcome.Failed>(await WorkAsync(rig.Runner()));

        Assert.Equal((code, false), (failed.Code, failed.IsPassing));
        Assert.Equal(["7,x"], await rig.RowsAsync());
    }

    [Fact]
    public async Task An_operator_can_replace_each_statement_that_a_failure_names()
    {
        var rig = new RunnerRig();
        rig.Log(
            Insert("shard_1.t_1", 1, "x"), Ddl("INSERT INTO t_1 VALUES (1)"), Ddl("ALTER TABLE t_1 NONSENSE"),
            Ddl("ALTER TABLE t_1 MODIFY COLUMN a INT"));
        foreach (string instead in (string[])["", "ALTER TABLE t_1 ADD COLUMN n INT", ""])
        {
            var failed = Assert.IsType<StepOutcome.Failed>(await WorkAsync(rig.Runner()));
            Assert.Contains(failed.Statement, failed.Message, StringComparison.Ordinal);
            rig.Replaced = rig.Replaced.Add(failed.Statement, instead);
        }

        Assert.IsType<StepOutcome.Idle>(await WorkAsync(rig.Runner()));
        Assert.Equal(["1,x,null"], await rig.RowsAsync());
    }

    [Fact]
    public async Task A_source_without_files_is_tried_again_until_there_are_some()
    {
        var rig = new RunnerRig();
        rig.Config = rig.Config with { From = new Upstream("s2") };
        SubtaskRunner runner = rig.Runner();
        var failed = Assert.IsType<StepOutcome.Failed>(await runner.OpenAsync(default));
        Assert.Equal(("AO-WRK-4211", true), (failed.Code, failed.IsPassing));

        rig.Files.Append("s2/log/1.jsonl", "{\"op\":\"heartbeat\",\"ts\":5}\n");
        Assert.IsType<StepOutcome.Advanced>(await runner.StepAsync(default));
        Assert.Equal(5, runner.Status.LastEventAt);
    }

    [Fact]
    public async Task A_new_life_of_a_task_begins_at_the_beginning()
    {
        var rig = new RunnerRig();
        rig.Log(Insert("shard_1.t_1", 1, "x"));
        await WorkAsync(rig.Runner());

        rig.Config = rig.Config with { Life = 2 };
        SubtaskRunner second = rig.Runner();
        await WorkAsync(second);
        SubtaskRunner third = rig.Runner();
        await WorkAsync(third);

        Assert.Equal((1, 1), (second.Status.Events, third.Status.Events));
    }
}
