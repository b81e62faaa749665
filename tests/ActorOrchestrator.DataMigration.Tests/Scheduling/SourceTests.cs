using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using static ActorOrchestrator.DataMigration.MigrationCommand;

namespace ActorOrchestrator.DataMigration.Tests.Scheduling;

/// <summary>
/// Goal: sources and workers come, go and find each other as chapter 14 says.
/// Method: the real master on a store in memory; each scenario also with another leader at every step (A12).
/// </summary>
public sealed class SourceTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A2_A3_A_source_waits_for_a_worker_and_gets_the_first(bool isRestless)
    {
        var bench = new SchedulingBench(isRestless);
        AnswerRecord added = bench.Ask(new AddSource(new SourceConfig("s1")));

        Assert.Equal(("", "No worker is online: the source is waiting for one."), (added.Code, added.Details.Single()));
        Assert.Equal("There is no worker.", bench.Explain("s1").Reason);
        Assert.Equal("AO-SCH-4007", bench.Ask(new AddSource(new SourceConfig("s1"))).Code);
        Assert.Equal("AO-SCH-4008", bench.Ask(new UpdateSource(new SourceConfig("s2"))).Code);
        Assert.Equal("", bench.Ask(new AddWorker("w1", "w1:1")).Code);
        Assert.Equal("", bench.Ask(new AddWorker("w1", "w1:1")).Code);
        Assert.Equal("", bench.Ask(new AddWorker("w1", "w1:2")).Code);
        Assert.True(bench.Tester.Get(bench.Keys.Workers, "w1") is Lookup<WorkerRecord>.Found { Value.Address: "w1:2" });
        Assert.Equal((WorkerStage.Offline, ""), (bench.StageOf("w1"), bench.WorkerOf("s1")));
        Assert.IsType<Lookup<StageRecord>.Absent>(bench.Tester.Get(bench.Keys.RelayStages, "s1"));

        bench.Beat("w1");
        bench.Tester.Tick();
        Assert.Equal("AO-SCH-4003", bench.Ask(new AddWorker("w1", "w1:3")).Code);

        Assert.Equal("w1", bench.WorkerOf("s1"));
        Assert.Equal("s1", bench.View.Worker("w1")!.Last.Single());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A7_A8_What_a_lost_worker_served_goes_elsewhere_and_does_not_come_back(bool isRestless)
    {
        var bench = new SchedulingBench(isRestless);
        bench.AddSources("s1");
        bench.Start("w1");
        bench.StartTask("task1", "s1");

        bench.Lose("w1");
        bench.Settle();
        Assert.Equal((WorkerStage.Offline, ""), (bench.StageOf("w1"), bench.WorkerOf("s1")));
        Assert.Equal(Stage.Running, bench.Expected("s1", "task1"));

        bench.Beat("w1");
        bench.Settle();
        bench.Start("w2");
        bench.Lose("w1");
        bench.Settle();
        Assert.Equal("w2", bench.WorkerOf("s1"));

        bench.Beat("w1");
        bench.Settle();
        Assert.Equal((WorkerStage.Free, "w2"), (bench.StageOf("w1"), bench.WorkerOf("s1")));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A9_A_source_with_subtasks_stays(bool isRestless)
    {
        var bench = new SchedulingBench(isRestless);
        bench.AddSources("s2");
        bench.Start("w2");
        bench.StartTask("task1", "s2");

        Assert.Equal("AO-SCH-4010", bench.Ask(new RemoveSource("s2")).Code);
        Assert.Equal("w2", bench.WorkerOf("s2"));

        Assert.Equal("", bench.Ask(new StopTask("task1")).Code);
        Assert.Equal("", bench.Ask(new RemoveSource("s2")).Code);
        Assert.Equal(WorkerStage.Free, bench.StageOf("w2"));
        Assert.Empty(bench.View.Worker("w2")!.Last);
        Assert.Equal("AO-SCH-4008", bench.Ask(new RemoveSource("s2")).Code);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A10_Workers_are_named_and_removed_only_if_they_are_free(bool isRestless)
    {
        var bench = new SchedulingBench(isRestless);
        bench.AddSources("s1");
        bench.Start("w1");

        Assert.Equal("AO-SCH-4033", bench.Ask(new AddSource(new SourceConfig("s2"), "w1")).Code);
        Assert.Null(bench.View.Source("s2"));
        Assert.Equal("AO-SCH-4004", bench.Ask(new AddSource(new SourceConfig("s2"), "w2")).Code);

        bench.Start("w2");
        Assert.Equal("", bench.AskOnly(new AddSource(new SourceConfig("s2"), "w2")).Code);
        Assert.Equal("w2", bench.WorkerOf("s2"));

        Assert.Equal("AO-SCH-4005", bench.Ask(new RemoveWorker("w2")).Code);
        bench.Lose("w2");
        bench.Settle();
        Assert.Equal("", bench.Ask(new RemoveWorker("w2")).Code);
        Assert.Equal("AO-SCH-4004", bench.Ask(new RemoveWorker("w2")).Code);
        Assert.Equal("AO-SCH-4016", bench.Ask(new StopTask("task9")).Code);
    }

    [Fact]
    public void A11_Who_died_while_nobody_led_serves_nothing()
    {
        var bench = new SchedulingBench();
        bench.AddSources("s1");
        bench.Start("w1");
        bench.Start("w2");

        bench.Lose("w1");
        bench.ChangeLeader();
        bench.Tester.Tick();

        Assert.Equal("w2", bench.WorkerOf("s1"));
        Assert.Single(bench.Tester.Snapshot.All(bench.Keys.Bounds));
    }

    [Fact]
    public void A13_A_worker_gets_what_it_had_before()
    {
        var bench = new SchedulingBench();
        bench.AddSources("s1", "s2");
        bench.Start("w1");
        bench.Start("w2");
        bench.Lose("w1");
        bench.Lose("w2");
        bench.Settle();

        bench.Beat("w1");
        bench.Settle();
        Assert.Equal("w1", bench.WorkerOf("s1"));

        bench.Start("w3");
        Assert.Equal("w3", bench.WorkerOf("s2"));

        bench.Beat("w2");
        bench.Settle();
        Assert.Equal(WorkerStage.Free, bench.StageOf("w2"));

        bench.Start("w0");
        bench.Lose("w3");
        bench.Settle();
        Assert.Equal("w2", bench.WorkerOf("s2"));

        bench.Tester.Put(bench.Keys.LastBounds, "w0", new LastBoundRecord { Sources = ["gone"] });
        bench.AddSources("s3");
        Assert.Equal("w0", bench.WorkerOf("s3"));
    }

    [Fact]
    public void A18_Bounds_without_a_source_are_deleted()
    {
        var bench = new SchedulingBench();
        bench.Start("w1");
        bench.Tester.Put(bench.Keys.Bounds, new BoundId("w1", "s1"), new BoundRecord("s1", "w1", 1));

        bench.ChangeLeader();
        bench.Settle();

        Assert.Empty(bench.Tester.Snapshot.All(bench.Keys.Bounds));
        Assert.Equal(WorkerStage.Free, bench.StageOf("w1"));
    }

    [Fact]
    public void A_new_leader_repeats_each_bound_once_and_moves_none()
    {
        var bench = new SchedulingBench();
        bench.AddSources("s1", "s2");
        bench.Start("w1");
        bench.Start("w2");
        KeyState before = BoundOf("w1", "s1");
        bench.Settle();
        Assert.Same(before, BoundOf("w1", "s1"));

        bench.ChangeLeader();
        bench.Settle();

        KeyState after = BoundOf("w1", "s1");
        Assert.Equal((before.Version + 1, before.Value), (after.Version, after.Value));

        bench.Beat("w1");
        bench.Settle();
        Assert.Equal((before.Version + 2, before.Value), (BoundOf("w1", "s1").Version, BoundOf("w1", "s1").Value));

        KeyState BoundOf(string worker, string source) =>
            bench.Tester.Snapshot.Find(bench.Keys.Bounds.At(new BoundId(worker, source)).Key)!;
    }
}
