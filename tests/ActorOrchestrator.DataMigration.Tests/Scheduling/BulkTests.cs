using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using Google.Protobuf;

namespace ActorOrchestrator.DataMigration.Tests.Scheduling;

/// <summary>
/// Goal: many sources move at once in transactions that the store takes, and a cluster at rest costs nothing.
/// Method: the real master on a store in memory, with the limits of production.
/// </summary>
public sealed class BulkTests
{
    private const int Workers = 60;
    private const int Sources = 100;

    [Theory]
    [InlineData(0)]
    [InlineData(16)]
    public void A20_Whatever_was_missed_is_made_up_for_in_one_tick(int movesPerMinuteMax)
    {
        SchedulingBench bench = Served(new MigrationOptions { MovesPerMinuteMax = movesPerMinuteMax });
        Assert.All(bench.View.Sources, source => Assert.NotNull(source.Bound));
        long before = bench.Tester.Snapshot.All(bench.Keys.Journal).Count();

        // Nobody has seen when each of them went and came: the state is all that counts.
        for (int i = 0; i < Workers; i++)
        {
            bench.Lose(Worker(i));
            if (i % 6 > 0)
            {
                bench.Beat(Worker(i));
            }
        }

        Assert.All(bench.Tester.Tick().Groups, group => Assert.IsType<GroupOutcome.Committed>(group.Outcome));

        SchedulerView view = bench.View;
        Assert.Equal(Sources, bench.Tester.Snapshot.All(bench.Keys.Bounds).Count());
        Assert.All(view.Sources, source => Assert.NotNull(source.Bound));
        Assert.All(view.Workers, worker => Assert.True(worker.Used <= worker.Capacity));
        Assert.Equal(10, view.Workers.Count(worker => worker is { IsOnline: false, Losses.Length: 1 }));
        Assert.InRange(bench.Tester.Snapshot.All(bench.Keys.Journal).Count() - before, 1, 4);
    }

    [Fact]
    public void A_tick_in_which_nothing_about_scheduling_has_changed_costs_next_to_nothing()
    {
        SchedulingBench bench = Served(new MigrationOptions());
        bench.Lose(Worker(0));
        bench.Tester.Tick();
        long busy = bench.Allocated;
        bench.Settle();

        // A collection that another test causes can add some KiB to the count of one tick, but not of all.
        long idle = Enumerable.Range(1, 5).Min(task =>
        {
            bench.Tester.Put(
                bench.Keys.Reports, new ReportId("w00", new SubtaskId("s000", $"task{task}")),
                new ReportRecord("w00", 1, Stage.Running));
            bench.Tester.Tick();
            return bench.Allocated;
        });

        Assert.True(idle * 20 < busy, $"{idle} of {busy} bytes.");
    }

    [Fact]
    public void What_nobody_can_read_stops_nothing_else()
    {
        var bench = new SchedulingBench();
        var garbage = ByteString.CopyFromUtf8("{");
        bench.Tester.Put(bench.Keys.LastBounds.At("w1").Key, garbage);
        bench.Tester.Put(bench.Keys.Health.At("w1").Key, garbage);
        bench.Tester.Put(bench.Keys.Bounds.At(new BoundId("w1", "s1")).Key, garbage);
        bench.Tester.Put(bench.Keys.Sources.At("s0").Key, garbage);
        bench.AddSources("s1", "s2", "s3");
        bench.Start("w1", capacity: 2);
        bench.Start("w2");

        Assert.Equal(("w1", "w1", "w2"), (bench.WorkerOf("s1"), bench.WorkerOf("s2"), bench.WorkerOf("s3")));
        bench.Lose("w1");
        bench.Settle();
        Assert.Equal("", bench.WorkerOf("s1"));
    }

    private static SchedulingBench Served(MigrationOptions options)
    {
        var bench = new SchedulingBench(options);
        for (int i = 0; i < Workers; i++)
        {
            bench.Tester.Put(bench.Keys.Workers, Worker(i), new WorkerRecord(Worker(i), "", Capacity: 2));
            bench.Beat(Worker(i));
        }

        for (int i = 0; i < Sources; i++)
        {
            bench.Tester.Put(bench.Keys.Sources, $"s{i:D3}", new SourceConfig($"s{i:D3}"));
        }

        bench.Settle();
        return bench;
    }

    private static string Worker(int index) => $"w{index:D2}";
}
