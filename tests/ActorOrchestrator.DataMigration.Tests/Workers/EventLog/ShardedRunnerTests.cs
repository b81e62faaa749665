using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using static ActorOrchestrator.DataMigration.Tests.Workers.EventLog.RunnerRig;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>
/// Goal: two shards in one source pass DDLs as their lock says, and nothing is lost, doubled or on the wrong side.
/// Method: the test answers in the place of the master.
/// </summary>
public sealed class ShardedRunnerTests
{
    private const string AddB = "ALTER TABLE `db`.`t` ADD COLUMN `b` INT DEFAULT 0";

    [Fact]
    public async Task W7_Pessimistic_tables_wait_for_each_other_and_only_what_was_ignored_is_read_again()
    {
        var rig = new RunnerRig(ShardMode.Pessimistic);
        rig.Log(
            Insert("shard_1.t_1", 1, "x"), Ddl("ALTER TABLE t_1 ADD COLUMN b INT DEFAULT 0"),
            "{'op':'insert','table':'shard_1.t_1','row':{'id':2,'a':'new','b':2}}", Insert("shard_1.t_2", 3, "old"),
            Insert("shard_1.other", 1, "o"), Ddl("ALTER TABLE t_2 ADD COLUMN b INT DEFAULT 0"),
            "{'op':'insert','table':'shard_1.t_2','row':{'id':4,'b':4}}");
        SubtaskRunner runner = rig.Runner();

        Assert.IsType<StepOutcome.Waiting>(await WorkAsync(runner));
        DdlWait wait = runner.Status.Ddl!;
        string[] before = await rig.RowsAsync();
        long rows = runner.Status.Rows;
        await runner.AnswerAsync(new DdlAnswer.Execute(wait.Position, wait.Ddls, 7), default);
        long operation = runner.Status.Ddl!.Operation;
        await runner.AnswerAsync(new DdlAnswer.Proceed(wait.Position), default);
        Assert.IsType<StepOutcome.Idle>(await WorkAsync(runner));

        Assert.Equal((new TableName("db", "t"), new TableName("shard_1", "t_2")), (wait.Target, wait.Table));
        Assert.Equal(0, wait.Operation);
        Assert.Equal(AddB, Assert.Single(wait.Ddls));
        Assert.Equal(["1,x", "3,old"], before);
        Assert.Equal(7, operation);
        Assert.Equal(["1,x,0", "2,new,2", "3,old,0", "4,null,4"], await rig.RowsAsync());
        Assert.Equal([$"Executed {AddB}"], await rig.HistoryAsync());
        Assert.Equal((3, 5), (rows, runner.Status.Rows));
        Assert.Empty(runner.Status.Parked);
    }

    [Theory]
    [InlineData(ShardMode.Pessimistic, false)]
    [InlineData(ShardMode.Optimistic, false)]
    [InlineData(ShardMode.Optimistic, true)]
    public async Task W9_What_was_carried_out_before_a_crash_is_still_to_be_acknowledged(ShardMode mode, bool isParked)
    {
        var rig = new RunnerRig(mode);
        rig.Log(Ddl("ALTER TABLE other ADD COLUMN b INT"), Insert("shard_1.t_1", 1, "behind"));
        SubtaskRunner first = rig.Runner();
        await WorkAsync(first);
        DdlWait wait = first.Status.Ddl!;
        DdlAnswer answer = isParked
            ? new DdlAnswer.Park(wait.Position, 7)
            : new DdlAnswer.Execute(wait.Position, wait.Ddls, 7);
        await first.AnswerAsync(answer, default);

        SubtaskRunner second = rig.Runner(epoch: 2);
        Assert.IsType<StepOutcome.Waiting>(await second.OpenAsync(default));
        DdlWait again = second.Status.Ddl!;
        Assert.IsType<StepOutcome.Waiting>(await second.StepAsync(default));
        await second.AnswerAsync(new DdlAnswer.Execute(wait.Position, wait.Ddls, 8), default);
        await second.AnswerAsync(new DdlAnswer.Proceed(wait.Position), default);
        Assert.IsType<StepOutcome.Idle>(await WorkAsync(second));

        Assert.Equal((wait.Position, 7L), (again.Position, again.Operation));
        Assert.Equal(isParked ? 0 : 1, (await rig.HistoryAsync()).Length);
        Assert.Equal(["1,behind"], await rig.RowsAsync());
    }

    [Fact]
    public async Task Rounds_of_a_pessimistic_group_may_overlap()
    {
        var rig = new RunnerRig(ShardMode.Pessimistic);
        rig.Log(
            Ddl("ALTER TABLE t_1 ADD COLUMN b INT"), Ddl("ALTER TABLE t_1 ADD COLUMN c INT"),
            "{'op':'insert','table':'shard_1.t_1','row':{'id':1,'b':1,'c':1}}",
            Ddl("ALTER TABLE t_2 ADD COLUMN b INT"), "{'op':'insert','table':'shard_1.t_2','row':{'id':2,'b':2}}",
            Ddl("ALTER TABLE t_2 ADD COLUMN c INT"), "{'op':'insert','table':'shard_1.t_2','row':{'id':3,'c':3}}");

        Assert.IsType<StepOutcome.Idle>(await rig.WorkAndAnswerAsync(rig.Runner()));

        Assert.Equal(["1,null,1,1", "2,null,2,null", "3,null,null,3"], await rig.RowsAsync());
        Assert.Equal(2, (await rig.HistoryAsync()).Length);
    }

    [Fact]
    public async Task A_source_that_skips_changes_its_schemas_alone()
    {
        var rig = new RunnerRig(ShardMode.Pessimistic);
        rig.Log(Ddl("ALTER TABLE t_1 ADD COLUMN b INT DEFAULT 0"), Ddl("ALTER TABLE t_2 ADD COLUMN b INT DEFAULT 0"));
        SubtaskRunner runner = rig.Runner();
        await WorkAsync(runner);
        string position = runner.Status.Ddl!.Position;

        await runner.AnswerAsync(new DdlAnswer.Skip("000001.jsonl:1", 7), default);
        long ignored = runner.Status.Ddl!.Operation;
        await runner.AnswerAsync(new DdlAnswer.Skip(position, 7), default);

        Assert.Equal(0, ignored);
        Assert.Equal([$"Skipped {AddB}"], await rig.HistoryAsync());
        Assert.All(
            runner.Status.Tables.Where(table => table.Value.Target.Table is "t"),
            table => Assert.Contains("`b` INT DEFAULT 0", table.Value.Schema, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("ALTER TABLE t_2 ADD COLUMN c INT", "AO-DDL-5008")]
    [InlineData("CREATE TABLE t_3 (id INT PRIMARY KEY)", "AO-DDL-5009")]
    [InlineData("DROP TABLE t_2, other", "AO-DDL-5011")]
    [InlineData("RENAME TABLE t_2 TO t_4", "AO-DDL-5011")]
    public async Task What_a_round_cannot_hold_stops_the_subtask(string sql, string code)
    {
        var rig = new RunnerRig(ShardMode.Pessimistic);
        rig.Log(Ddl("ALTER TABLE t_1 ADD COLUMN b INT"), Ddl(sql));

        Assert.Equal(code, Assert.IsType<StepOutcome.Failed>(await WorkAsync(rig.Runner())).Code);
    }

    [Fact]
    public async Task A_dropped_table_holds_nobody_up_and_leaves_its_rows()
    {
        var rig = new RunnerRig(ShardMode.Pessimistic);
        rig.Config = rig.Config with { OwnSettings = new SubtaskSettings { FollowShards = false } };
        rig.Log(
            Insert("shard_1.t_2", 5, "kept"), Ddl("ALTER TABLE t_1 ADD COLUMN b INT"), Insert("shard_1.t_2", 6, "late"),
            Ddl("DROP TABLE t_2"), "{'op':'insert','table':'shard_1.t_1','row':{'id':1,'b':1}}",
            Ddl("CREATE TABLE t_2 (id INT PRIMARY KEY, a VARCHAR(20), b INT)"), Insert("shard_1.t_2", 7, "again"));

        Assert.IsType<StepOutcome.Idle>(await rig.WorkAndAnswerAsync(rig.Runner()));

        Assert.Equal(["1,null,1", "5,kept,null", "6,late,null", "7,again,null"], await rig.RowsAsync());
    }

    [Fact]
    public async Task An_optimistic_table_is_left_before_its_DDL_and_comes_back_to_it()
    {
        var rig = new RunnerRig(ShardMode.Optimistic);
        rig.Log(
            Ddl("ALTER TABLE t_1 RENAME COLUMN a TO n"), "{'op':'insert','table':'shard_1.t_1','row':{'id':1,'n':'x'}}",
            Insert("shard_1.t_2", 2, "y"), Ddl("ALTER TABLE t_2 RENAME COLUMN a TO n"),
            "{'op':'insert','table':'shard_1.t_2','row':{'id':3,'n':'z'}}");
        SubtaskRunner runner = rig.Runner();

        await WorkAsync(runner);
        DdlWait first = runner.Status.Ddl!;
        await runner.AnswerAsync(new DdlAnswer.Park(first.Position, 7), default);
        await runner.AnswerAsync(new DdlAnswer.Proceed(first.Position), default);
        await WorkAsync(runner);
        DdlWait second = runner.Status.Ddl!;
        TableName parked = Assert.Single(runner.Status.Parked.Keys);
        await runner.AnswerAsync(new DdlAnswer.Execute(second.Position, second.Ddls, 9), default);
        await runner.AnswerAsync(new DdlAnswer.Unpark(parked), default);
        await runner.AnswerAsync(new DdlAnswer.Proceed(second.Position), default);
        await WorkAsync(runner);
        DdlWait again = runner.Status.Ddl!;
        await runner.AnswerAsync(new DdlAnswer.Execute(again.Position, again.Ddls, 11), default);
        await runner.AnswerAsync(new DdlAnswer.Proceed(again.Position), default);
        Assert.IsType<StepOutcome.Idle>(await WorkAsync(runner));

        Assert.Equal((first.Position, first.Before, first.After[0]), (again.Position, again.Before, again.After[0]));
        Assert.Equal((new TableName("shard_1", "t_1"), new TableName("shard_1", "t_2")), (parked, second.Table));
        Assert.Equal(["1,x", "2,y", "3,z"], await rig.RowsAsync());
        Assert.Equal(["Executed", "AlreadyApplied"], (await rig.HistoryAsync()).Select(line => line.Split(' ')[0]));
    }

    [Fact]
    public async Task Optimistic_rows_bring_the_defaults_of_their_own_shard()
    {
        var rig = new RunnerRig(ShardMode.Optimistic);
        rig.Log(
            Ddl("ALTER TABLE t_1 ADD COLUMN c INT DEFAULT 5"), Insert("shard_1.t_1", 1, "x"),
            Insert("shard_1.t_2", 2, "y"), Ddl("ALTER TABLE t_2 ADD COLUMN c INT"), Insert("shard_1.t_2", 3, "z"),
            Ddl("ALTER TABLE t_1 DROP COLUMN c"), Insert("shard_1.t_1", 4, "w"));
        SubtaskRunner runner = rig.Runner();
        await WorkAsync(runner);
        foreach (int executed in (int[])[1, 0, 0])
        {
            DdlWait wait = runner.Status.Ddl!;
            await runner.AnswerAsync(new DdlAnswer.Execute(wait.Position, [.. wait.Ddls.Take(executed)], 7), default);
            await runner.AnswerAsync(new DdlAnswer.Proceed(wait.Position), default);
            await WorkAsync(runner);
        }

        Assert.Equal(["1,x,5", "2,y,5", "3,z,null", "4,w,5"], await rig.RowsAsync());
    }
}
