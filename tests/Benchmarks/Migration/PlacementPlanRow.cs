using ActorOrchestrator;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.Scheduling.Placing;
using ActorOrchestrator.Testing;
using Benchmarks.Core;

namespace Benchmarks.Migration;

/// <summary>The plan of a migration cluster in which nobody serves anything yet, in processor time.</summary>
internal static class PlacementPlanRow
{
    private const int Sources = 10_000;
    private const int Workers = 1_000;
    private const int Capacity = Sources / Workers;
    private const int PatchesPerGroup = 1_000;

    private static readonly DmKeys Keys = DmKeys.Of("default");

    public static async IAsyncEnumerable<Figure> RunAsync(int seed)
    {
        (string What, int LastBound, int Loading)[] clusters =
            [("no affinity", 0, 0), ("30 % last, 5 % load", 30, 5)];
        foreach ((string what, int lastBound, int loading) in clusters)
        {
            Snapshot snapshot = Cluster(lastBound, loading);
            double[] milliseconds = await Rounds.MediansAsync(9, () => Task.FromResult(Plan(snapshot)))
                .ConfigureAwait(false);
            yield return new Figure($"what the store says, {what}", milliseconds[0], "ms");
            yield return new Figure($"plan, {what}", milliseconds[1], "ms").AtMost(200);
        }
    }

    private static double[] Plan(Snapshot snapshot)
    {
        TimeSpan began = Figure.Cpu;
        var view = SchedulerView.Of(Keys, snapshot);
        TimeSpan seen = Figure.Cpu;
        var board = new PlacementBoard(view, new MigrationOptions(), DateTimeOffset.UnixEpoch);
        int placed = Placement.Plan(board, Sources).Count;
        return placed == Sources
            ? [(seen - began).TotalMilliseconds, (Figure.Cpu - seen).TotalMilliseconds]
            : throw new InvalidOperationException($"Only {placed} sources are placed.");
    }

    private static Snapshot Cluster(int lastBound, int loading)
    {
        var puts = new List<Func<PatchGroup, PatchGroup>>();
        for (int i = 0; i < Workers; i++)
        {
            string worker = $"w{i:D4}";
            Put(Keys.Workers, worker, new WorkerRecord(worker, "", Capacity));
            Put(Keys.Alive, worker, new AliveRecord(worker, 0, "1"));
            Put(Keys.LastBounds, worker, new LastBoundRecord
            {
                Sources = [.. Enumerable.Range(i * Capacity, Capacity * lastBound / 100).Select(Source)],
            });
        }

        for (int i = 0; i < Sources; i++)
        {
            Put(Keys.Sources, Source(i), new SourceConfig(Source(i)));
            if (i * 7919 % 100 < loading)
            {
                Put(Keys.Subtasks, new SubtaskId(Source(i), "task"), new("task", Source(i)));
                Put(Keys.LoadTasks, new ShardId("task", Source(i)), new LoadRecord($"w{i * 31 % Workers:D4}"));
            }
        }

        var tester = new ReactorTester(new Writer(puts), Keys.Root, reactor => reactor.Advanced.MaxOps = 10_000);
        tester.Tick();
        return tester.Snapshot;

        static string Source(int index) => $"s{index:D5}";

        void Put<TId, T>(KeyFamily<TId, T> family, TId id, T value)
            where TId : notnull, ISpanParsable<TId> =>
            puts.Add(group => group.Mutate(family, id, _ => Patch.Set(value)));
    }

    private sealed class Writer(List<Func<PatchGroup, PatchGroup>> puts) : IReactor
    {
        // Signs of life end with leases, so that their absence needs a hold.
        public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Commit(
        [
            .. puts.Chunk(PatchesPerGroup).Select((some, index) => some.Aggregate(
                PatchGroup.Named($"{index}").With(Isolation.WriteSet, AbsenceGuard.Hold), (group, put) => put(group))),
        ]);
    }
}
