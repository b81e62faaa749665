using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers.Running;
using static ActorOrchestrator.DataMigration.Tests.Workers.EventLog.RunnerRig;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>
/// Goal: how much is written at once (W11), and the way from a dump to the log.
/// Method: batches as the downstream gets them, and one step after the other.
/// </summary>
public sealed class RunnerPaceTests
{
    [Fact]
    public async Task W11_Batches_are_small_and_never_cross_a_DDL()
    {
        (RunnerRig rig, List<DownstreamBatch> batches) = Recorded();
        rig.Log([.. Enumerable.Range(0, 2500).Select(i => Insert("shard_1.t_1", i, "x"))]);
        rig.Log(Ddl("ALTER TABLE t_1 ADD COLUMN b INT"), Insert("shard_1.t_1", 9000, "y"));

        await WorkAsync(rig.Runner());

        Assert.Equal([0, 1000, 1000, 500, 0, 1], batches.Select(batch => batch.Rows.Length));
        Assert.Equal([3, 0, 0, 0, 1, 0], batches.Select(batch => batch.Ddls.Length));
    }

    [Fact]
    public async Task W11_Checkpoints_come_with_time_and_with_events_although_no_row_does()
    {
        (RunnerRig rig, List<DownstreamBatch> batches) = Recorded();
        rig.Log([.. Enumerable.Repeat("{'op':'heartbeat','ts':1}", 25_000)]);
        SubtaskRunner runner = rig.Runner();
        await runner.OpenAsync(default);

        for (int step = 0; step < 12; step++)
        {
            await runner.StepAsync(default);
        }

        int byEvents = batches.Count;
        rig.Time.Advance(TimeSpan.FromSeconds(1));
        await runner.StepAsync(default);

        Assert.Equal((2, 3), (byEvents, batches.Count));
    }

    [Fact]
    public async Task Rows_of_a_transaction_become_visible_together_even_when_it_pauses()
    {
        (RunnerRig rig, List<DownstreamBatch> batches) = Recorded();
        rig.Log(Insert("shard_1.t_1", 1, "before"), "{'op':'begin'}");
        rig.Log([.. Enumerable.Range(10, 1500).Select(i => Insert("shard_1.t_1", i, "x"))]);
        SubtaskRunner runner = rig.Runner();
        await WorkAsync(runner);
        await runner.FlushAsync(default);
        string[] open = await rig.RowsAsync();

        rig.Log(Insert("shard_1.t_2", 2, "last"), "{'op':'commit'}");
        await WorkAsync(rig.Runner(epoch: 2));

        Assert.Equal(["1,before"], open);
        Assert.Equal(1502, (await rig.RowsAsync()).Length);
        Assert.Equal(1501, batches.Max(batch => batch.Rows.Length));
    }

    [Theory]
    [InlineData("")]
    [InlineData("worker")]
    public async Task A_dump_is_copied_loaded_and_followed_from_its_position(string folder)
    {
        var rig = new RunnerRig(task: TaskMode.All) { Folder = folder };
        rig.Log(Insert("shard_1.t_1", 1, "in the dump"), Insert("shard_1.t_1", 2, "behind"));
        rig.Files.Append("s1/dump/t_1.jsonl", "{\"table\":\"shard_1.t_1\",\"row\":{\"id\":1,\"a\":\"dumped\"}}\n");
        rig.Files.Append("s1/dump/position", "000001.jsonl:71\n");
        SubtaskRunner runner = rig.Runner();
        var seen = new List<string>();
        for (StepOutcome outcome = await runner.OpenAsync(default); outcome is StepOutcome.Advanced;)
        {
            seen.Add($"{runner.Status.Unit} {runner.Status.HasDump}");
            outcome = await runner.StepAsync(default);
        }

        Assert.Equal(
            folder is "" ? ["load False", "sync False"] : ["dump False", "load True", "sync False"], seen.Distinct());
        Assert.Equal(["1,dumped", "2,behind"], await rig.RowsAsync());
        Assert.Empty(rig.Files.List("worker/dump"));
    }

    [Fact]
    public async Task A_full_task_ends_with_the_dump_and_stays_ended()
    {
        var rig = new RunnerRig(task: TaskMode.Full);
        rig.Log(Insert("shard_1.t_1", 1, "not moved"));
        rig.Files.Append("s1/dump/t_1.jsonl", "{\"table\":\"shard_1.t_1\",\"row\":{\"id\":7}}\n");

        Assert.IsType<StepOutcome.Finished>(await WorkAsync(rig.Runner()));
        Assert.IsType<StepOutcome.Finished>(await WorkAsync(rig.Runner()));

        Assert.Equal(["7,null"], await rig.RowsAsync());
    }

    private static (RunnerRig Rig, List<DownstreamBatch> Batches) Recorded()
    {
        var rig = new RunnerRig();
        var batches = new List<DownstreamBatch>();
        rig.Downstream = new Recorder(rig.Memory, batches);
        return (rig, batches);
    }

    private sealed class Recorder(IDownstream inner, List<DownstreamBatch> batches) : IDownstream
    {
        public ValueTask<DownstreamState> ReadAsync(CancellationToken stop) => inner.ReadAsync(stop);

        public ValueTask<DownstreamState> CommitAsync(DownstreamBatch batch, CancellationToken stop)
        {
            batches.Add(batch);
            return inner.CommitAsync(batch, stop);
        }
    }
}
