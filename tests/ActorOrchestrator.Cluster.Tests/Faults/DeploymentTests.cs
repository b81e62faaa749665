namespace ActorOrchestrator.Cluster.Tests.Faults;

/// <summary>
/// Goal: a cluster with shards outlives what a Deployment does to it: no node returns at its address.
/// Method: processes that are stopped and killed.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class DeploymentTests : Scene
{
    [Fact]
    public async Task All_entities_answer_after_the_oldest_of_three_has_left_and_after_all_three_were_killed()
    {
        await using ToolProcess oldest = Start();
        await ShardedNode.JoinedAsync(oldest);
        await using ToolProcess second = Start(), third = Start();
        await Task.WhenAll(new[] { oldest, second, third }.Select(ShardedNode.AllAnswerAsync));

        oldest.Signal(Signals.Terminate);
        await oldest.EndAsync("the end of the oldest node");

        // A new node knows no shard's place, so it depends on what the next coordinator remembers.
        await using ToolProcess fourth = Start();
        await ShardedNode.AllAnswerAsync(fourth);

        await Task.WhenAll(second.KillAsync(), third.KillAsync(), fourth.KillAsync());

        await using ToolProcess fifth = Start(), sixth = Start(), seventh = Start();
        ToolProcess[] next = [fifth, sixth, seventh];
        await Task.WhenAll(next.Select(ShardedNode.AllAnswerAsync));
        Assert.Single(next, node => node.Output.Contains("Founding the cluster", StringComparison.Ordinal));
    }

    private ToolProcess Start() => ShardedNode.Start(Endpoint, members: 3, memberTtl: 10);
}

/// <summary>Goal: a node that was only frozen is no second cluster. Method: a process and SIGSTOP.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class FrozenNodeTests : Scene
{
    [Fact]
    public async Task A_node_that_was_frozen_beyond_its_member_ttl_ends_when_it_wakes_and_its_successor_stays()
    {
        await using ToolProcess frozen = ShardedNode.Start(Endpoint, members: 1, memberTtl: 8);
        await ShardedNode.JoinedAsync(frozen);
        frozen.Signal(Signals.Stop);
        await using ToolProcess next = ShardedNode.Start(Endpoint, members: 1, memberTtl: 8);
        await ShardedNode.JoinedAsync(next);
        KeyValue[] listed = await KeysAsync("/akka/cluster/");

        frozen.Signal(Signals.Continue);

        await frozen.EndAsync("the end of the frozen node");
        Assert.Contains("AO-CLU-0222", frozen.Output, StringComparison.Ordinal);
        Assert.Equal(listed, await KeysAsync("/akka/cluster/"));
        Assert.False(next.HasExited);
    }
}
