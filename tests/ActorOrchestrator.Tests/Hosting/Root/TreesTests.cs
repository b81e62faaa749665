using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Tests.Hosting.Root;

/// <summary>
/// Goal: a tree runs exactly while its reactor may write.
/// Method: the root in virtual time; the test plays its children and its user.
/// </summary>
public sealed class TreesTests
{
    [Fact]
    public void A_follower_runs_only_member_trees()
    {
        var root = new RootStand(ReactorScope.Owner, ReactorScope.Member);
        root.Register();

        Assert.Empty(root.Started("tree-a"));
        Assert.Single(root.Started("tree-b"));
    }

    [Fact]
    public void An_owner_tree_writes_through_the_gate_of_its_tenure()
    {
        var root = new RootStand(ReactorScope.Owner);
        Leading tenure = root.Lead();

        Assert.Same(tenure.Gate, Assert.IsType<TreeSpec>(root.Carrier.Children[^1].Spec).State.Permit.Gate);
    }

    [Fact]
    public void A_tree_is_told_to_stop_only_once()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead();

        root.Tell(new Retired(KeyStays: false), root.Campaign);
        root.LoseSession();

        Assert.Equal("AO-TXN-3007", root.Tree().Expect<TreeProtocol.Stop>().Code);
        root.Tree().ExpectNothing();
    }

    [Fact]
    public void Two_crashed_trees_each_restart_on_time()
    {
        var root = new RootStand(ReactorScope.Member, ReactorScope.Member);
        root.Register();
        root.Crash(root.Tree("a"));
        root.Wait(Limits.RebuildLast / 2);
        root.Crash(root.Tree("b"));

        root.Wait(Limits.RebuildLast / 2);
        Assert.Equal((2, 1), (root.Started("tree-a").Length, root.Started("tree-b").Length));
        root.Wait(Limits.RebuildLast / 2);
        Assert.Equal(2, root.Started("tree-b").Length);
    }
}
