using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using static ActorOrchestrator.DataMigration.Tests.Workers.EventLog.RunnerRig;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>
/// Goal: a corrected file holds for all that comes, without a new life of its task; what was moved stays.
/// Method: a runner with the wrong file, and a second one with the right file on the same checkpoint.
/// </summary>
public sealed class CorrectedTaskTests
{
    [Theory]
    [InlineData(ShardMode.None)]
    [InlineData(ShardMode.Pessimistic)]
    [InlineData(ShardMode.Optimistic)]
    public async Task Rows_go_where_the_corrected_route_leads(ShardMode mode)
    {
        var rig = new RunnerRig(mode);
        rig.Config = rig.Config with { Routes = [new RouteRule("shard_*", "t_*", "db", "wrong")] };
        rig.Log(
            Insert("shard_1.t_1", 1, "old"), Ddl("ALTER TABLE t_1 ADD COLUMN b INT"),
            Ddl("ALTER TABLE t_2 ADD COLUMN b INT"));
        await rig.WorkAndAnswerAsync(rig.Runner());

        rig.Config = rig.Config with { Routes = Merge };
        rig.AcceptEarlierRows();
        rig.Log(
            "{'op':'update','table':'shard_1.t_1','key':{'id':1},'row':{'a':'stays where it is'}}",
            "{'op':'insert','table':'shard_1.t_1','row':{'id':2,'a':'new','b':3}}", Insert("shard_1.t_2", 4, "x"));
        Assert.IsType<StepOutcome.Idle>(await rig.WorkAndAnswerAsync(rig.Runner(epoch: 2)));

        Assert.Equal(["1,old,null"], await rig.RowsAsync("db.wrong"));
        Assert.Equal(["2,new,3", "4,x,null"], await rig.RowsAsync());
    }

    [Fact]
    public async Task A_table_that_is_admitted_later_stops_every_runner_until_it_is_excluded_again()
    {
        var rig = new RunnerRig();
        var without = new BlockAllowList { IgnoreTables = [new TableRule("*", "other")] };
        rig.Config = rig.Config with { Filter = without };
        rig.Log(Insert("shard_1.other", 1, "x"), Insert("shard_1.t_1", 1, "x"));
        Assert.Empty(await StopsAsync(rig, epoch: 1));

        rig.Config = rig.Config with { Filter = new BlockAllowList() };
        string warning = Assert.Single(await StopsAsync(rig, epoch: 2));
        rig.Log(Insert("shard_1.other", 2, "y"));

        Assert.Contains("earlier rows of `shard_1`.`other`. ", warning, StringComparison.Ordinal);
        Assert.Equal(warning, Assert.Single(await StopsAsync(rig, epoch: 3)));
        Assert.Equal(warning, Assert.Single(await StopsAsync(rig, epoch: 4)));
        rig.Config = rig.Config with { Filter = without };
        Assert.Empty(await StopsAsync(rig, epoch: 5));
    }

    [Fact]
    public async Task A_table_with_another_route_stops_the_task_until_that_is_accepted()
    {
        var rig = new RunnerRig();
        rig.Log(Insert("shard_1.other", 1, "x"));
        await WorkAsync(rig.Runner());

        rig.Config = rig.Config with { Routes = [.. Merge, new RouteRule("shard_1", "other", "db", "elsewhere")] };

        Assert.Contains("`other`", Assert.Single(await StopsAsync(rig, epoch: 2)), StringComparison.Ordinal);
        rig.AcceptEarlierRows();
        Assert.Empty(await StopsAsync(rig, epoch: 3));
    }

    [Fact]
    public async Task A_shard_that_waits_for_a_lock_of_the_wrong_target_comes_to_its_DDL_again()
    {
        var rig = new RunnerRig(ShardMode.Pessimistic);
        rig.Config = rig.Config with { Routes = [new RouteRule("shard_*", "t_*", "db", "wrong")] };
        rig.Log(
            Ddl("ALTER TABLE t_1 ADD COLUMN b INT"), "{'op':'insert','table':'shard_1.t_1','row':{'id':1,'b':1}}",
            Insert("shard_1.t_2", 2, "y"));
        Assert.IsType<StepOutcome.Idle>(await WorkAsync(rig.Runner()));

        rig.Config = rig.Config with { Routes = Merge };
        rig.AcceptEarlierRows();
        rig.Log(Ddl("ALTER TABLE t_2 ADD COLUMN b INT"));
        Assert.IsType<StepOutcome.Idle>(await rig.WorkAndAnswerAsync(rig.Runner(epoch: 2)));

        Assert.Equal(["1,null,1"], await rig.RowsAsync());
        Assert.Equal(["2,y"], await rig.RowsAsync("db.wrong"));
        Assert.Equal(["Executed ALTER TABLE `db`.`t` ADD COLUMN `b` INT"], await rig.HistoryAsync());
    }

    [Fact]
    public async Task A_table_that_was_left_out_begins_with_the_schema_that_it_has_by_now()
    {
        var rig = new RunnerRig();
        rig.Config = rig.Config with { Filter = new BlockAllowList { IgnoreTables = [new TableRule("*", "other")] } };
        rig.Log(
            Insert("shard_1.other", 1, "x"), Ddl("ALTER TABLE other ADD COLUMN d DECIMAL(9,4), DROP COLUMN a"),
            Ddl("ALTER TABLE t_1 NONSENSE"));
        var failed = Assert.IsType<StepOutcome.Failed>(await WorkAsync(rig.Runner()));
        rig.Replaced = rig.Replaced.Add(failed.Statement, "");

        rig.Config = rig.Config with { Filter = new BlockAllowList() };
        rig.AcceptEarlierRows();
        rig.Log(
            "{'op':'begin'}", Insert("shard_1.t_1", 7, "x"),
            "{'op':'insert','table':'shard_1.other','row':{'id':2,'d':1.2345}}", "{'op':'commit'}");
        SubtaskRunner runner = rig.Runner();
        Assert.IsType<StepOutcome.Idle>(await WorkAsync(runner));

        Assert.Equal(["2,1.2345"], await rig.RowsAsync("shard_1.other"));
        Assert.Equal(["7,x"], await rig.RowsAsync());
        Assert.Contains(new TableName("shard_1", "other"), runner.Status.Tables.Keys);
    }

    [Fact]
    public async Task A_table_that_is_left_out_from_now_on_keeps_its_rows()
    {
        var rig = new RunnerRig();
        rig.Log(Insert("shard_1.other", 1, "x"));
        await WorkAsync(rig.Runner());

        rig.Config = rig.Config with { Filter = new BlockAllowList { DoTables = [new TableRule("*", "t_*")] } };
        rig.Log(Insert("shard_1.other", 2, "y"), Insert("shard_1.t_1", 3, "z"));
        Assert.IsType<StepOutcome.Idle>(await WorkAsync(rig.Runner()));

        Assert.Equal(["1,x"], await rig.RowsAsync("shard_1.other"));
        Assert.Equal(["3,z"], await rig.RowsAsync());
    }

    [Fact]
    public async Task A_schema_that_is_put_beside_the_log_lets_the_subtask_go_on()
    {
        var rig = new RunnerRig();
        rig.Log("{'op':'insert','table':'shard_1.n','row':{'id':1}}");
        SubtaskRunner runner = rig.Runner();
        Assert.Equal("AO-WRK-4215", Assert.IsType<StepOutcome.Failed>(await WorkAsync(runner)).Code);

        rig.Schema("shard_1.n", "(id INT PRIMARY KEY)");

        Assert.IsType<StepOutcome.Idle>(await WorkAsync(runner));
        Assert.Equal(["1"], await rig.RowsAsync("shard_1.n"));
    }

    [Theory]
    [InlineData("(id NONSENSE PRIMARY KEY)", "AO-DDL-5203")]
    [InlineData("(id INT PRIMARY KEY); DROP TABLE t", "AO-DDL-5204")]
    public async Task A_file_beside_the_log_is_named_and_can_be_corrected(string columns, string code)
    {
        var rig = new RunnerRig();
        rig.Schema("shard_1.n", columns);
        SubtaskRunner runner = rig.Runner();

        var failed = Assert.IsType<StepOutcome.Failed>(await WorkAsync(runner));
        Assert.Equal((code, ""), (failed.Code, failed.Statement));
        Assert.StartsWith("shard_1.n.sql: ", failed.Message, StringComparison.Ordinal);

        rig.Schema("shard_1.n", "(id INT PRIMARY KEY)");
        Assert.IsType<StepOutcome.Idle>(await WorkAsync(runner));
    }

    [Fact]
    public async Task A_dump_is_repaired_at_its_source()
    {
        var rig = new RunnerRig(task: TaskMode.Full) { Folder = "own" };
        rig.Files.Append("s1/dump/1.jsonl", "{\"table\":\"shard_1.t_1\",\"row\":{\"id\":1}}\n{\"table\":\n");
        SubtaskRunner runner = rig.Runner();

        var failed = Assert.IsType<StepOutcome.Failed>(await WorkAsync(runner));
        Assert.StartsWith("s1/dump/1.jsonl, line 2,", failed.Message, StringComparison.Ordinal);
        rig.Files.Write("s1/dump/1.jsonl", 39, "{\"table\":\"shard_1.t_1\",\"row\":{\"id\":2}}"u8);

        Assert.IsType<StepOutcome.Finished>(await WorkAsync(runner));
        Assert.Equal(["1,null", "2,null"], await rig.RowsAsync());
    }

    [Fact]
    public async Task A_task_can_begin_within_the_log()
    {
        var rig = new RunnerRig();
        rig.Log(Insert("shard_1.t_1", 1, "x"), Ddl("ALTER TABLE t_1 ADD COLUMN b INT"));
        rig.Config = rig.Config with { Start = $"000001.jsonl:{rig.Files.Length("s1/log/000001.jsonl")}" };
        rig.Log("{'op':'insert','table':'shard_1.t_1','row':{'id':2,'b':2}}");

        Assert.IsType<StepOutcome.Idle>(await WorkAsync(rig.Runner()));

        Assert.Equal(["2,null,2"], await rig.RowsAsync());
    }

    [Theory]
    [InlineData(ShardMode.None, true)]
    [InlineData(ShardMode.Optimistic, false)]
    public void Routes_of_shards_change_only_when_their_locks_are_gone(ShardMode mode, bool isUpdatable)
    {
        var rig = new RunnerRig(mode);

        string? why = UpdateRules.WhyNot(rig.Config, rig.Config with { Routes = [] });

        Assert.Equal(isUpdatable, why is null);
        Assert.DoesNotContain("--remove-meta", why ?? "", StringComparison.Ordinal);
    }

    private static async Task<ImmutableArray<string>> StopsAsync(RunnerRig rig, long epoch)
    {
        await using SubtaskRunner runner = rig.Runner(epoch);
        return await WorkAsync(runner) is StepOutcome.Failed failed ? [failed.Message] : [];
    }
}
