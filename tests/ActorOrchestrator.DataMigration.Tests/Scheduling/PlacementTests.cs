using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.Scheduling.Placing;
using static ActorOrchestrator.DataMigration.MigrationCommand;

namespace ActorOrchestrator.DataMigration.Tests.Scheduling;

/// <summary>
/// Goal: the plan is what one gets by taking the best pair again and again, only faster; and rules and damping hold.
/// Method: random clusters against that definition, taken literally; single rules on the real master.
/// </summary>
public sealed class PlacementTests
{
    private static readonly DmKeys Keys = DmKeys.Of("default");

    [Fact]
    public void A_plan_takes_the_best_pair_until_none_is_left()
    {
        Seeds.ForEach(60, seed =>
        {
            Snapshot snapshot = TestClusters.Of(new Random(seed), workers: 8, capacity: 4, sources: 24);

            string[] fast = [.. Placement.Plan(Board(snapshot), int.MaxValue).Select(TextOf)];

            PlacementBoard board = Board(snapshot);
            var slow = new List<string>();
            while (Best(board) is { } best)
            {
                board.Move(best.Source, best.Worker);
                slow.Add(TextOf(best));
            }

            Assert.NotEmpty(slow);
            Assert.True(
                slow.SequenceEqual(fast), $"Seed {seed}: {string.Join("; ", slow)} / {string.Join("; ", fast)}");
        });

        static string TextOf(Placed placed) => $"{placed.Source.Id} {placed.Worker.Name} {placed.Score}";
        static Placed? Best(PlacementBoard board) => (
            from source in board.View.Sources
            where board.At[source.Index] is null
            from worker in board.View.Workers
            where board.WhyNot(source, worker) is null
            let score = board.Score(source, worker)
            orderby score descending, worker.Index, source.Index
            select new Placed(source, worker, score)).FirstOrDefault();
    }

    [Fact]
    public void Rules_of_operators_hold_and_are_explained()
    {
        var bench = new SchedulingBench();
        bench.Ask(new AddWorker("w1", "w1:1") { Labels = Labels("zone", "a") });
        bench.Beat("w1");
        bench.Start("w2", capacity: 5);
        bench.AddSources("s1");

        Assert.Equal("AO-SCH-4008", bench.Ask(new SetPlacement("s9")).Code);
        Assert.Equal("AO-SCH-4004", bench.Ask(new SetPlacement("s1", Pin: "w9")).Code);
        Assert.Equal("AO-SCH-4038", bench.Ask(new SetPlacement("s1", Weight: 6)).Code);

        Add("s2", new SourcePlacement { Require = Labels("zone", "a") });
        Add("s3", new SourcePlacement { Avoid = ["w2"] });
        bench.Ask(new PlanWorker("w2", Cordon: true));
        bench.AddSources("s4");

        Assert.Equal(("w2", "w1", "", ""), (
            bench.WorkerOf("s1"), bench.WorkerOf("s2"), bench.WorkerOf("s3"), bench.WorkerOf("s4")));
        Assert.Equal("1 of 1 are in use, and the source needs 1.", Why("s3", "w1"));
        Assert.Equal("It is cordoned.", Why("s4", "w2"));

        bench.Ask(new PlanWorker("w2", Cordon: false));
        Assert.Equal("w2", bench.WorkerOf("s4"));
        Assert.Equal("The source avoids it.", Why("s3", "w2"));
        Assert.Equal("The source requires zone=a.", Why("s2", "w2"));

        void Add(string source, SourcePlacement place) =>
            Assert.Equal("", bench.Ask(new AddSource(new SourceConfig(source) { Placement = place })).Code);
        string Why(string source, string worker) => bench.Explain(source).Candidates
            .Single(other => other.Worker.Equals(worker, StringComparison.Ordinal)).Exclusion;
    }

    [Fact]
    public void A_wall_clock_that_is_put_back_does_not_make_a_source_wait_for_an_hour()
    {
        var bench = new SchedulingBench(new MigrationOptions { HoldForLast = TimeSpan.FromSeconds(30) });
        bench.AddSources("s1");
        bench.Start("w1");
        bench.Start("w2");
        bench.WallClockError = TimeSpan.FromHours(1);
        bench.Lose("w1");
        bench.Settle();
        Assert.Equal("", bench.WorkerOf("s1"));

        bench.WallClockError = TimeSpan.Zero;
        bench.Tester.Clock.Advance(TimeSpan.FromSeconds(30));
        bench.Settle();

        Assert.Equal("w2", bench.WorkerOf("s1"));
    }

    [Fact]
    public void A_source_waits_for_the_worker_that_it_has_lost()
    {
        var bench = new SchedulingBench(new MigrationOptions { HoldForLast = TimeSpan.FromSeconds(30) });
        bench.AddSources("s1");
        bench.Start("w1");
        bench.Start("w2");

        bench.Lose("w1");
        bench.Settle();
        Assert.Equal("", bench.WorkerOf("s1"));
        Assert.Equal(
            "The source waits for w1 until 00:00:30.",
            bench.Explain("s1").Candidates.Single(other => other.Worker is "w2").Exclusion);
        bench.Beat("w1");
        bench.Settle();
        Assert.Equal("w1", bench.WorkerOf("s1"));

        bench.Lose("w1");
        bench.Settle();
        bench.Tester.Clock.Advance(TimeSpan.FromSeconds(30));
        bench.Settle();
        Assert.Equal("w2", bench.WorkerOf("s1"));
    }

    [Fact]
    public void A_source_rests_when_it_was_moved_too_often_and_a_worker_that_is_lost_too_often_comes_last()
    {
        var bench = new SchedulingBench(new MigrationOptions { MovesPerMinuteMax = 2, FlapLosses = 2 });
        bench.Start("w1");
        bench.AddSources("s1");
        foreach (int _ in new[] { 1, 2 })
        {
            bench.Lose("w1");
            bench.Settle();
            bench.Beat("w1");
            bench.Settle();
        }

        Assert.Equal("", bench.WorkerOf("s1"));
        Assert.Equal(
            "The source was moved too often; it cannot move again until 00:01:00.",
            bench.Explain("s1").Candidates.Single().Exclusion);

        bench.Start("w2");
        bench.AddSources("s2");
        Assert.Equal("w2", bench.WorkerOf("s2"));
        bench.Tester.Clock.Advance(TimeSpan.FromMinutes(1));
        bench.Settle();
        Assert.Equal("w1", bench.WorkerOf("s1"));
    }

    private static ImmutableSortedDictionary<string, string> Labels(string name, string value) =>
        ImmutableSortedDictionary<string, string>.Empty.Add(name, value);

    private static PlacementBoard Board(Snapshot snapshot) =>
        new(SchedulerView.Of(Keys, snapshot), new MigrationOptions { FlapLosses = 1 }, DateTimeOffset.UnixEpoch);
}
