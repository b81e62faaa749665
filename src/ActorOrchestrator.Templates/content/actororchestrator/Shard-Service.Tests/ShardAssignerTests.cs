using ActorOrchestrator;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Testing.Clusters;

namespace Shard_Service.Tests;

public sealed class ShardAssignerTests
{
    [Fact]
    public void Members_get_equally_many_shards()
    {
        var tester = new ReactorTester(new ShardAssigner(), ShardAssigner.Prefix);
        tester.Join("ann");
        tester.Join("bob");

        // A value that cannot be read must not stop the others.
        tester.Put(ShardAssigner.Owners.At(3).Key, Google.Protobuf.ByteString.CopyFrom(0xE9));
        tester.Tick();

        Assert.Equal(3, tester.Snapshot.All(ShardAssigner.Owners).Count(shard => shard.Value == "ann"));
        Assert.Equal(3, tester.Snapshot.All(ShardAssigner.Owners).Count(shard => shard.Value == "bob"));
    }

    [Fact]
    public async Task Others_get_the_shards_of_a_member_that_dies()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(
            members: 3, configure: options => options.AddReactor<ShardAssigner>(ShardAssigner.Prefix));
        TestMember leader = await cluster.LeaderAsync();
        await cluster.RunUntilAsync(() => Owners(cluster).Contains(leader.Name));

        await cluster.KillAsync(leader);

        await cluster.RunUntilAsync(() => !Owners(cluster).Contains(leader.Name));
    }

    private static string[] Owners(TestCluster cluster) => [.. Enumerable.Range(0, ShardAssigner.ShardCount)
        .Select(shard => cluster.Get(ShardAssigner.Owners, shard).OrElse(""))];
}
