using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Merging;

/// <summary>
/// Goal: no source adds a unique key to a merged table while another drops it without a lock.
/// Method: the shards have the key under different names, so the one that drops it waits for nobody.
/// </summary>
public sealed class LoneKeyDropTests
{
    private static readonly DmKeys Keys = DmKeys.Of("default");
    private static readonly TableName Merged = new("db", "t");
    private static readonly TableName Upstream = new("up", "t");

    [Fact]
    public void The_merged_table_is_not_settled_when_the_shard_may_drop_its_key()
    {
        var source = new Source();
        var tester = new ReactorTester(source, Keys.Root);
        foreach (string name in (string[])["a", "b"])
        {
            var shard = new ShardId("task", name);
            tester.Put(Keys.ShardSources, shard, new ShardSourceRecord(1) { Targets = [Merged] });
            tester.Put(Keys.ShardTables, TableKeeping.IdOf(shard, Upstream), new(Merged, TableWithKey(name)));
        }

        tester.Tick();
        Assert.Equal((0, true), (source.Answers.Length, source.IsSettled));

        tester.Tick();
        Assert.IsType<DdlAnswer.Behind>(Assert.Single(source.Answers));
        Assert.False(source.IsSettled);
    }

    private static string TableWithKey(string name) =>
        $"CREATE TABLE `t` (`id` int NOT NULL, `a` int, PRIMARY KEY (`id`), UNIQUE KEY `of_{name}` (`a`))";

    private sealed class Source : IReactor
    {
        private static readonly DdlWait Drop = new("1:10", Merged, Upstream)
        {
            Ddls = ["ALTER TABLE `db`.`t` DROP INDEX `of_b`"],
            Before = TableWithKey("b"),
        };

        public ImmutableArray<DdlAnswer> Answers { get; private set; } = [];

        public bool IsSettled { get; private set; }

        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            var work = new WorkerTick(Keys, "w1", "1", snapshot, context, CrewStatus.None);
            var shard = new ShardId("task", "b");
            Answers = PessimistShard.Speak(work, shard, new() { Ddl = Drop });
            IsSettled = SettledShards.Of(Keys, snapshot, "task").ContainsKey(Merged);

            // A worker's own write needs its assignment, which this test lacks.
            var info = new PessimistInfo(Merged, Drop.Position) { Ddls = Drop.Ddls };
            PatchGroup told = PatchGroup.Named("info").Mutate(Keys.PessimistInfos, shard, _ => Patch.Set(info));
            return new TickResult.Continue(work.Groups.IsEmpty ? [] : [told]);
        }
    }
}
