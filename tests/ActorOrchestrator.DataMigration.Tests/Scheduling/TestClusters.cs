using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Scheduling;

/// <summary>Clusters whose sources nobody serves yet. The same random numbers make the same cluster.</summary>
internal static class TestClusters
{
    // A group takes a thousand patches at most.
    private const int PerGroup = 900;

    private static readonly DmKeys Keys = DmKeys.Of("default");

    /// <param name="random">What chooses.</param>
    /// <param name="workers">How many workers, all of them online.</param>
    /// <param name="capacity">Of each, at most.</param>
    /// <param name="sources">How many sources: with weights, pins and an earlier life.</param>
    public static Snapshot Of(Random random, int workers, int capacity, int sources)
    {
        var puts = new List<Func<PatchGroup, PatchGroup>>();
        for (int i = 0; i < workers; i++)
        {
            string name = $"w{i:D4}";
            Put(Keys.Workers, name, new WorkerRecord(name, "", random.Next(1, capacity)));
            Put(Keys.Alive, name, new AliveRecord(name, 0, "1"));
            if (random.Next(3) == 0)
            {
                Put(Keys.LastBounds, name, new LastBoundRecord { Sources = [Source(), Source()] });
                Put(Keys.Health, name, new HealthRecord { Losses = [random.Next(2) == 0 ? 0 : -3_600_000] });
            }

            if (random.Next(5) == 0)
            {
                Put(Keys.RelayWorkers, name, new RelayRecord(Source()));
            }
        }

        for (int i = 0; i < sources; i++)
        {
            Put(Keys.Sources, $"s{i:D5}", new SourceConfig($"s{i:D5}")
            {
                Placement = new SourcePlacement(
                    random.Next(1, 3), random.Next(9) == 0 ? $"w{random.Next(workers):D4}" : "")
                {
                    Avoid = random.Next(4) == 0 ? ["w0002"] : [],
                },
            });
        }

        var tester = new ReactorTester(new Writer(puts), Keys.Root, reactor => reactor.Advanced.MaxOps = 10_000);
        Assert.All(tester.Tick().Groups, group => Assert.IsType<GroupOutcome.Committed>(group.Outcome));
        return tester.Snapshot;

        string Source() => $"s{random.Next(sources):D5}";

        void Put<T>(KeyFamily<string, T> family, string id, T value) =>
            puts.Add(group => group.Mutate(family, id, _ => Patch.Set(value)));
    }

    private sealed class Writer(List<Func<PatchGroup, PatchGroup>> puts) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Commit(
        [
            .. puts.Chunk(PerGroup).Select((some, index) =>
                some.Aggregate(Group($"{index}"), (group, put) => put(group))),
        ]);

        // Signs of life end with leases.
        private static PatchGroup Group(string name) =>
            PatchGroup.Named(name).With(Isolation.WriteSet, AbsenceGuard.Hold);
    }
}
