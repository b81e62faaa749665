using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Merging;

/// <summary>
/// Goal: two pessimistic sources do not wait for each other in different locks.
/// Method: a reactor writes both infos in one transaction, as a worker with two sources can.
/// </summary>
public sealed class DeadlockTests
{
    private static readonly DmKeys Keys = DmKeys.Of("default");

    private static readonly Dictionary<ShardId, DdlWait> Waits = new()
    {
        [new("task", "s1")] = new("1:10", new("db", "t"), new("up", "t")) { Ddls = ["ALTER"] },
        [new("task", "s2")] = new("1:10", new("db", "u"), new("up", "u")) { Ddls = ["ALTER"] },
    };

    [Fact]
    public void One_of_two_sources_gives_way_if_they_have_asked_at_the_same_revision()
    {
        var sources = new Sources();
        var tester = new ReactorTester(sources, Keys.Root);
        foreach (ShardId shard in Waits.Keys)
        {
            var marker = new ShardSourceRecord(2) { Targets = [.. Waits.Values.Select(wait => wait.Target)] };
            tester.Put(Keys.ShardSources, shard, marker);
        }

        tester.Tick();
        tester.Tick();

        Assert.IsType<DdlAnswer.Yield>(Assert.Single(sources.Answers));
    }

    private sealed class Sources : IReactor
    {
        public ImmutableArray<DdlAnswer> Answers { get; private set; } = [];

        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            var work = new WorkerTick(Keys, "w1", "1", snapshot, context, CrewStatus.None);
            Answers =
            [
                .. Waits.SelectMany(wait => PessimistShard.Speak(work, wait.Key, new() { Ddl = wait.Value })),
            ];
            PatchGroup infos = Waits.Aggregate(PatchGroup.Named("infos"), (group, wait) => group.Mutate(
                Keys.PessimistInfos, wait.Key,
                _ => Patch.Set(new PessimistInfo(wait.Value.Target, wait.Value.Position) { Ddls = wait.Value.Ddls })));
            return new TickResult.Continue([infos]);
        }
    }
}
