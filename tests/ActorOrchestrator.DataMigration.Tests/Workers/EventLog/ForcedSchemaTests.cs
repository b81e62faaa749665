using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using static ActorOrchestrator.DataMigration.Tests.Workers.EventLog.RunnerRig;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>
/// Goal: what an operator says that a table looks like counts from the next event on, once, and changes nothing that is
/// downstream.
/// Method: a table whose DDL was skipped, so that its rows do not fit any more; and a failure at each batch.
/// </summary>
public sealed class ForcedSchemaTests
{
    private static readonly TableName Table = new("shard_1", "t_1");

    [Fact]
    public async Task A_forced_schema_changes_nothing_downstream()
    {
        RunnerRig rig = await StuckAsync();
        string before = await rig.PictureAsync();

        rig.Forced = [Forced("(id INT PRIMARY KEY, a VARCHAR(20), b INT)", 5)];
        SubtaskRunner runner = rig.Runner();
        await runner.OpenAsync(default);

        Assert.Equal(before, await rig.PictureAsync());
        Assert.Equal(5, Assert.Single(runner.Status.Forced));
        Assert.Contains("`b` INT", runner.Status.Tables[Table].Schema, StringComparison.Ordinal);
    }

    [Fact]
    public async Task W8_A_crash_at_any_batch_neither_loses_nor_repeats_a_forced_schema()
    {
        int batches = await RunAsync(_ => Fault.None, isNewRunner: false);
        Assert.InRange(batches, 3, 20);

        for (int run = 0; run < 4 * batches; run++)
        {
            int at = 1 + (run / 4);
            Fault fault = run % 2 is 0 ? Fault.Before : Fault.After;
            await RunAsync(batch => batch == at ? fault : Fault.None, isNewRunner: run % 4 < 2);
        }
    }

    [Theory]
    [InlineData("t_2")]
    [InlineData("t_9")]
    public async Task A_table_that_was_dropped_or_never_known_can_be_given_a_schema(string table)
    {
        var rig = new RunnerRig(ShardMode.Optimistic);
        rig.Config = rig.Config with { OwnSettings = new SubtaskSettings { FollowShards = false } };
        rig.Log(Ddl("ALTER TABLE t_1 RENAME COLUMN a TO n"), Ddl("DROP TABLE t_2"), Insert($"shard_1.{table}", 1, "x"));
        StepOutcome stuck = await rig.WorkAndAnswerAsync(rig.Runner(), Park);
        Assert.Equal("AO-WRK-4215", Assert.IsType<StepOutcome.Failed>(stuck).Code);

        rig.Forced = [Forced("(id INT PRIMARY KEY, a VARCHAR(20))", 5) with { Table = new("shard_1", table) }];

        Assert.IsType<StepOutcome.Idle>(await rig.WorkAndAnswerAsync(rig.Runner(), Park));
        Assert.Equal(["1,x"], await rig.RowsAsync());

        // A table that waits has the cursor go back some day: the drop is remembered until then.
        static DdlAnswer Park(DdlWait wait) => wait.Operation > 0
            ? new DdlAnswer.Proceed(wait.Position)
            : new DdlAnswer.Park(wait.Position, 7);
    }

    [Fact]
    public async Task A_table_that_was_left_before_its_DDL_asks_again_with_its_forced_schema()
    {
        var rig = new RunnerRig(ShardMode.Optimistic);
        rig.Log(
            Ddl("ALTER TABLE t_1 RENAME COLUMN a TO n"), "{'op':'insert','table':'shard_1.t_1','row':{'id':1,'n':'x'}}",
            Insert("shard_1.t_2", 2, "y"));
        SubtaskRunner first = rig.Runner();
        await WorkAsync(first);
        string position = first.Status.Ddl!.Position;
        await first.AnswerAsync(new DdlAnswer.Park(position, 7), default);
        await first.AnswerAsync(new DdlAnswer.Proceed(position), default);
        Assert.IsType<StepOutcome.Idle>(await WorkAsync(first));

        rig.Forced = [Forced("(id INT PRIMARY KEY, a VARCHAR(7))", 5)];
        SubtaskRunner second = rig.Runner();
        Assert.IsType<StepOutcome.Waiting>(await WorkAsync(second));
        DdlWait again = second.Status.Ddl!;
        Assert.IsType<StepOutcome.Idle>(await rig.WorkAndAnswerAsync(second));

        Assert.Equal(position, again.Position);
        Assert.Contains("`a` VARCHAR(7)", again.Before, StringComparison.Ordinal);
        Assert.Equal(["1,x", "2,y"], await rig.RowsAsync());
        Assert.Empty(second.Status.Parked);
    }

    /// <summary>Sets a schema, and lets DDLs follow that build on it.</summary>
    /// <returns>How many batches that takes.</returns>
    private static async Task<int> RunAsync(Func<int, Fault> fault, bool isNewRunner)
    {
        RunnerRig rig = await StuckAsync();
        rig.Log(
            Ddl("ALTER TABLE t_1 ADD COLUMN c INT"),
            "{'op':'insert','table':'shard_1.t_1','row':{'id':2,'b':2,'c':2}}",
            Ddl("ALTER TABLE t_1 DROP COLUMN a"), "{'op':'insert','table':'shard_1.t_1','row':{'id':3,'b':3,'c':3}}");
        rig.Forced = [Forced("(id INT PRIMARY KEY, a VARCHAR(20), b INT)", 5)];
        var downstream = new FaultyDownstream(rig.Memory, fault);
        rig.Downstream = downstream;

        long epoch = 1;
        SubtaskRunner runner = rig.Runner(epoch);
        StepOutcome outcome;
        while ((outcome = await WorkAsync(runner)) is StepOutcome.Failed { IsPassing: true })
        {
            runner = isNewRunner ? rig.Runner(++epoch) : runner;
        }

        // The order may still be there when the next runner begins.
        rig.Downstream = rig.Memory;
        rig.Log("{'op':'insert','table':'shard_1.t_1','row':{'id':4,'b':4,'c':4}}");
        StepOutcome later = await WorkAsync(rig.Runner(++epoch));

        Assert.Equal(("", ""), (ProblemOf(outcome), ProblemOf(later)));
        Assert.Equal(["1,1,null", "2,2,2", "3,3,3", "4,4,4"], await rig.RowsAsync());
        return downstream.Batches;
    }

    /// <summary>A subtask that does not know a column of t_1: its DDL was skipped, and t_2 has brought the column.
    /// </summary>
    private static async Task<RunnerRig> StuckAsync()
    {
        var rig = new RunnerRig();
        rig.Log(
            Ddl("ALTER TABLE t_2 ADD COLUMN b INT"), "{'op':'insert','table':'shard_1.t_1','row':{'id':1,'b':1}}");
        Assert.Equal("AO-WRK-4216", Assert.IsType<StepOutcome.Failed>(await WorkAsync(rig.Runner())).Code);
        return rig;
    }

    private static string ProblemOf(StepOutcome outcome) => outcome is StepOutcome.Idle ? "" : $"{outcome}";

    private static ForcedSchema Forced(string columns, long revision) =>
        new(Table, $"CREATE TABLE t_1 {columns}", revision);
}
