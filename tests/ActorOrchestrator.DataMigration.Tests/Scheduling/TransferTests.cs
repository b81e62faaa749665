using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.Scheduling.Commands;
using ActorOrchestrator.DataMigration.Scheduling.Placing;
using static ActorOrchestrator.DataMigration.MigrationCommand;

namespace ActorOrchestrator.DataMigration.Tests.Scheduling;

/// <summary>
/// Goal: a source that is moved by order either arrives with its tasks running, or nothing has happened (S12).
/// Method: the real master on a store in memory; the test reports what workers would, or does not.
/// </summary>
public sealed class TransferTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A14_A_source_goes_to_a_worker_with_room(bool isRestless)
    {
        var bench = new SchedulingBench(isRestless);
        bench.AddSources("s1", "s2", "s3");
        bench.Start("w1");
        bench.Start("w2");
        bench.Ask(new AddWorker("w0", "w0:1"));
        bench.Ask(new SetPlacement("s3", Pin: "w0"));

        Assert.Equal("AO-SCH-4008", bench.Ask(new TransferSource("s9", "w1")).Code);
        Assert.Equal("AO-SCH-4004", bench.Ask(new TransferSource("s1", "w9")).Code);
        Assert.Equal("", bench.Ask(new TransferSource("s1", "w1")).Code);
        Assert.Equal("AO-SCH-4006", bench.Ask(new TransferSource("s1", "w2")).Code);
        Assert.Equal("AO-SCH-4006", bench.Ask(new TransferSource("s1", "w0")).Code);

        bench.Start("w3");
        Assert.Equal("AO-SCH-4037", bench.Ask(new TransferSource("s3", "w3")).Code);
        Assert.Equal("", bench.AskOnly(new TransferSource("s1", "w3")).Code);
        Assert.Equal(("w3", WorkerStage.Free), (bench.WorkerOf("s1"), bench.StageOf("w1")));

        bench.Ask(new PlanWorker("w1", Cordon: true));
        Assert.Equal("AO-SCH-4039", bench.Ask(new TransferSource("s1", "w1")).Code);
    }

    [Fact]
    public void A15_Tasks_pause_while_their_source_moves()
    {
        SchedulingBench bench = Running("w1", "w2");
        Assert.Equal("AO-SCH-4036", bench.Ask(new TransferSource("s1", "w2")).Code);

        bench.Report("s1", "task1", Stage.Running, "load");
        AnswerRecord early = bench.Ask(new TransferSource("s1", "w2"));
        Assert.Equal(("AO-SCH-4019", "Task task1 is in unit load."), (early.Code, early.Details.Single()));
        Assert.Equal(Stage.Running, bench.Expected("s1", "task1"));

        bench.Report("s1", "task1", Stage.Running);
        string late = bench.Ask(new TransferSource("s1", "w2")).Operation;
        Assert.Equal(Stage.Paused, bench.Expected("s1", "task1"));
        bench.Tester.Clock.Advance(TimeSpan.FromSeconds(55));
        bench.Settle();
        Assert.Equal(("AO-SCH-4032", true), (bench.View.Operations[late].Code, bench.View.Operations[late].IsOver));
        Assert.Equal((Stage.Running, "w1"), (bench.Expected("s1", "task1"), bench.WorkerOf("s1")));

        string moved = bench.Ask(new TransferSource("s1", "w2")).Operation;
        bench.Report("s1", "task1", Stage.Paused);
        bench.Settle();
        Assert.Equal(("", true), (bench.View.Operations[moved].Code, bench.View.Operations[moved].IsOver));
        Assert.Equal((Stage.Running, "w2"), (bench.Expected("s1", "task1"), bench.WorkerOf("s1")));
    }

    [Fact]
    public void A_transfer_ends_where_it_began_if_its_leader_its_worker_or_its_patience_is_lost()
    {
        SchedulingBench bench = Running("w1", "w2");
        bench.AddSources("s2");
        bench.Report("s1", "task1", Stage.Running);
        Assert.Equal("w2", bench.WorkerOf("s2"));
        bench.Start("w3");

        bench.Ask(new TransferSource("s1", "w3"));
        bench.ChangeLeader();
        bench.Settle();
        Assert.Equal((Stage.Running, "w1"), (bench.Expected("s1", "task1"), bench.WorkerOf("s1")));

        string cancelled = bench.Ask(new TransferSource("s1", "w3")).Operation;
        Assert.Equal("AO-SCH-4042", bench.Ask(new CancelOperation("9")).Code);
        Assert.Equal("", bench.Ask(new CancelOperation(cancelled)).Code);
        Assert.Equal("AO-SCH-4043", bench.Ask(new CancelOperation(cancelled)).Code);
        Assert.Equal((Stage.Running, "w1"), (bench.Expected("s1", "task1"), bench.WorkerOf("s1")));

        bench.Ask(new TransferSource("s1", "w3"));
        bench.Lose("w2");
        bench.Settle();
        Assert.Equal("", bench.WorkerOf("s2"));
        bench.Lose("w1");
        bench.Settle();
        Assert.Equal(Stage.Running, bench.Expected("s1", "task1"));
        Assert.Equal("w3", bench.WorkerOf("s1") + bench.WorkerOf("s2"));
    }

    [Fact]
    public void A19_Two_workers_exchange_what_they_have()
    {
        var bench = new SchedulingBench();
        bench.AddSources("s1", "s2");
        bench.Start("w1");
        bench.Start("w2");
        bench.AddSources("s3");

        Assert.Equal(["s1 to w2", "s2 to w1"], Moves("w1", "s1", "w2", "s2"));
        Assert.Equal(["s1 to ", "s3 to w1"], Moves("w1", "s1", "", "s3"));
        Assert.Equal(["s3 to w1", "s1 to "], Moves("", "s3", "w1", "s1"));
        Assert.Equal("AO-SCH-4026", Transfers.Plan(bench.View, "w1", "s2", "w2", "s1").Refusal?.Code);
        Assert.Equal("AO-SCH-4004", Transfers.Plan(bench.View, "w9", "s2", "w2", "s1").Refusal?.Code);

        bench.Ask(new RemoveSource("s2"));
        bench.Ask(new RemoveSource("s3"));
        Assert.Equal(["s1 to w2"], Moves("w1", "s1", "w2", ""));

        bench.Ask(new AddSource(new SourceConfig("s4") { Placement = new SourcePlacement(Pin: "w1") }));
        bench.Ask(new StartRelay("s4") { Workers = ["w2"] });
        Assert.Equal("AO-SCH-4027", Transfers.Plan(bench.View, "w1", "s1", "w2", "").Refusal?.Code);

        string[] Moves(string leftWorker, string leftSource, string rightWorker, string rightSource)
        {
            Replacement plan = Transfers.Plan(bench.View, leftWorker, leftSource, rightWorker, rightSource);
            Assert.Null(plan.Refusal);
            return [.. plan.Moves.Select(move => $"{move.Source.Id} to {move.To?.Name}")];
        }
    }

    [Fact]
    public void A22_An_operation_keeps_others_from_its_tasks_only()
    {
        SchedulingBench bench = Running("w1", "w2");
        bench.AddSources("s2");
        bench.StartTask("task2", "s2");
        bench.Start("w3");
        bench.Report("s1", "task1", Stage.Running);
        bench.Ask(new TransferSource("s1", "w3"));

        Assert.Equal("AO-SCH-4024", bench.Ask(new SetTaskStage("task1", Stage.Paused)).Code);
        Assert.Equal("AO-SCH-4024", bench.Ask(new StopTask("task1")).Code);
        Assert.Equal("AO-SCH-4024", bench.Ask(new RemoveSource("s1")).Code);
        Assert.Equal("", bench.Ask(new SetTaskStage("task2", Stage.Paused)).Code);
        Assert.Equal("w1", bench.Explain("s1").Worker);
    }

    [Fact]
    public void A_worker_that_is_drained_gives_its_sources_away_one_by_one()
    {
        var bench = new SchedulingBench();
        bench.AddSources("s1", "s2", "s3");
        bench.Start("w1", capacity: 3);
        bench.Start("w2", capacity: 2);

        bench.Ask(new PlanWorker("w1", Cordon: false, Drain: true));

        Assert.Equal(["s3"], bench.View.Worker("w1")!.Sources.Select(source => source.Id));
        Assert.Equal("It is draining.", bench.Explain("s1").Candidates.Last().Exclusion);
        Assert.Equal(
            "2 of 2 are in use, and the source needs 1.",
            bench.Explain("s3").Candidates.Single(other => other.Worker is "w2").Exclusion);
    }

    [Fact]
    public void A_worker_that_is_drained_pauses_the_tasks_of_one_source_at_a_time()
    {
        var bench = new SchedulingBench();
        bench.AddSources("s1", "s2");
        bench.Start("w1", capacity: 2);
        bench.Start("w2", capacity: 2);
        bench.StartTask("task1", "s1", "s2");
        bench.Report("s1", "task1", Stage.Running);
        bench.Report("s2", "task1", Stage.Running);

        bench.Ask(new PlanWorker("w1", Cordon: false, Drain: true));

        Assert.Equal(
            (Stage.Paused, Stage.Running), (bench.Expected("s1", "task1"), bench.Expected("s2", "task1")));
    }

    [Fact]
    public void A_plan_makes_workers_equally_full()
    {
        var bench = new SchedulingBench();
        bench.AddSources("s1", "s2", "s3", "s4");
        bench.Start("w1", capacity: 4);
        bench.Start("w2", capacity: 4);
        var plan = RebalancePlan.Of(
            bench.Keys, bench.Tester.Snapshot, new MigrationOptions(), bench.Tester.Clock.GetUtcNow());

        Assert.Equal(["s1", "s2"], plan.Moves.Select(move => move.Source));
        string operation = bench.Ask(plan.Command).Operation;

        Assert.True(bench.View.Operations[operation].IsOver);
        Assert.Equal((2, 2), (bench.View.Worker("w1")!.Used, bench.View.Worker("w2")!.Used));
        bench.Lose("w2");
        Assert.Equal("AO-SCH-4041", bench.Ask(plan.Command).Code);
    }

    private static SchedulingBench Running(params string[] workers)
    {
        var bench = new SchedulingBench();
        bench.AddSources("s1");
        Assert.All(workers, worker => bench.Start(worker));
        bench.StartTask("task1", "s1");
        return bench;
    }
}
