using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using static ActorOrchestrator.DataMigration.Tests.Workers.EventLog.RunnerRig;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>
/// Goal: whatever fails and whenever, the downstream is what a run without failures makes of the log (W8, W9).
/// Method: one log with all that is difficult, and a failure at each batch and at each look at a file.
/// </summary>
public sealed class RunnerCrashTests
{
    private static readonly string[] Lines =
    [
        Insert("shard_1.t_1", 1, "x"), Insert("shard_1.other", 1, "o"),
        Ddl("ALTER TABLE t_1 ADD COLUMN b INT DEFAULT 0"),
        "{'op':'begin'}", "{'op':'insert','table':'shard_1.t_1','row':{'id':3,'b':3}}", Insert("shard_1.t_2", 2, "y"),
        "{'op':'commit'}", Ddl("ALTER TABLE t_2 ADD COLUMN b INT DEFAULT 0"), Ddl("ALTER TABLE t_2 DROP COLUMN a"),
        "{'op':'update','table':'shard_1.t_1','key':{'id':3},'row':{'b':33}}",
        Ddl("ALTER TABLE other ADD COLUMN z INT"),
        "{'op':'insert','table':'shard_1.t_2','row':{'id':4,'b':4}}", Ddl("ALTER TABLE t_1 DROP COLUMN a"),
        "{'op':'delete','table':'shard_1.t_2','key':{'id':2}}", "{'op':'insert','table':'shard_1.t_1','row':{'id':5}}",
    ];

    [Theory]
    [InlineData(ShardMode.None)]
    [InlineData(ShardMode.Pessimistic)]
    [InlineData(ShardMode.Optimistic)]
    public async Task W9_A_crash_at_any_batch_neither_loses_nor_repeats_anything(ShardMode mode)
    {
        (string expected, int batches) = await RunAsync(mode, _ => Fault.None, isNewRunner: false);
        Assert.InRange(batches, 5, 50);

        for (int run = 0; run < 4 * batches; run++)
        {
            int at = 1 + (run / 4);
            (Fault fault, bool isNew) = (run % 2 is 0 ? Fault.Before : Fault.After, run % 4 < 2);
            (string actual, _) = await RunAsync(mode, batch => batch == at ? fault : Fault.None, isNew);
            Assert.True(
                expected.Equals(actual, StringComparison.Ordinal),
                $"{fault} batch {at}, new runner {isNew}:\n{expected}\n\n{actual}");
        }
    }

    [Theory]
    [InlineData(TaskMode.Incremental, "")]
    [InlineData(TaskMode.All, "")]
    [InlineData(TaskMode.All, "worker")]
    public async Task W8_A_failure_at_any_look_at_a_file_changes_nothing(TaskMode task, string folder)
    {
        (string expected, int calls) = await RunAsync(0);
        Assert.InRange(calls, 5, 200);

        for (int at = 1; at <= calls; at++)
        {
            (string actual, _) = await RunAsync(at);
            Assert.True(expected.Equals(actual, StringComparison.Ordinal), $"Call {at}:\n{expected}\n\n{actual}");
        }

        async Task<(string Picture, int Calls)> RunAsync(int failAt)
        {
            var rig = new RunnerRig(ShardMode.Pessimistic, task) { Folder = folder };
            rig.Log(Lines);
            rig.Files.Append("s1/dump/a.jsonl", "{\"table\":\"shard_1.t_2\",\"row\":{\"id\":9,\"a\":\"dumped\"}}\n");
            var files = new FaultyFiles(rig.Files, failAt);
            rig.Reading = files;
            await RunToEndAsync(rig, isNewRunner: true);
            return (await rig.PictureAsync(), files.Calls);
        }
    }

    [Fact]
    public async Task W6_A_runner_that_was_frozen_is_refused_and_harms_nobody()
    {
        var rig = new RunnerRig();
        rig.Log(Insert("shard_1.t_1", 1, "x"));
        SubtaskRunner frozen = rig.Runner(epoch: 1);
        await WorkAsync(frozen);
        SubtaskRunner next = rig.Runner(epoch: 2);
        await next.OpenAsync(default);
        await rig.Runner(epoch: 3).FlushAsync(default);

        rig.Log(Insert("shard_1.t_1", 2, "y"));
        var refused = Assert.IsType<StepOutcome.Failed>(await WorkAsync(frozen));
        var again = Assert.IsType<StepOutcome.Failed>(await WorkAsync(frozen));
        await WorkAsync(next);

        Assert.Equal(("AO-WRK-4231", "AO-WRK-4231", false), (refused.Code, again.Code, refused.IsPassing));
        Assert.Equal(["1,x", "2,y"], await rig.RowsAsync());
    }

    private static async Task<(string Picture, int Batches)> RunAsync(
        ShardMode mode, Func<int, Fault> fault, bool isNewRunner)
    {
        var rig = new RunnerRig(mode);
        rig.Log(Lines);
        var downstream = new FaultyDownstream(rig.Memory, fault);
        rig.Downstream = downstream;
        await RunToEndAsync(rig, isNewRunner);
        return (await rig.PictureAsync(), downstream.Batches);
    }

    private static async Task RunToEndAsync(RunnerRig rig, bool isNewRunner)
    {
        long epoch = 1;
        SubtaskRunner runner = rig.Runner(epoch);
        StepOutcome outcome;
        while ((outcome = await rig.WorkAndAnswerAsync(runner)) is StepOutcome.Failed { IsPassing: true })
        {
            runner = isNewRunner ? rig.Runner(++epoch) : runner;
        }

        Assert.IsType<StepOutcome.Idle>(outcome);
    }
}
