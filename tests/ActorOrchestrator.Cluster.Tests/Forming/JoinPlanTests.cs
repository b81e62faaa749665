using ActorOrchestrator.Cluster.Forming;

namespace ActorOrchestrator.Cluster.Tests.Forming;

/// <summary>Goal: a node founds only where no other may be a member. Method: tables; the node is a#1.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class JoinPlanTests
{
    [Theory]
    [InlineData(null, "", true, "Found")]
    [InlineData("b#2", "", true, "Found")]
    [InlineData(null, "", false, "Wait")]
    [InlineData("b#2", "b#2", true, "Probe")]
    [InlineData(null, "b#2", true, "Probe")]
    [InlineData("b#2", "unreadable", true, "Probe")]
    [InlineData("a#7", "a#7", true, "Forget")]
    [InlineData("b#2", "a#7 b#2", false, "Forget")]
    [InlineData("a#1", "a#1", true, "JoinSelf")]
    [InlineData("b#2", "a#1 b#2", true, "Join")]
    [InlineData("b#2", "a#1", true, "Join")]
    public void The_next_step_follows_from_the_list(string? id, string listed, bool mayFound, string step) =>
        Assert.Equal(step, JoinPlan.Of(RosterOf(id, listed), new NodeId("a", 1), mayFound).GetType().Name);

    [Fact]
    public void A_removed_node_is_gone_at_once_and_a_stranger_only_after_the_whole_patience()
    {
        var strangers = new Strangers(TimeSpan.FromSeconds(10));
        Roster roster = RosterOf("a#1", "a#1 b#2 c#3 d#4 unreadable");
        HashSet<NodeId> members = [new("a", 1)];
        string Gone(int second) =>
            string.Join(' ', strangers.Gone(roster, members, TimeSpan.FromSeconds(second)).Select(entry => entry.Key));
        strangers.Removed(new NodeId("b", 2));
        strangers.Removed(new NodeId("c", 9));

        Assert.Equal("b#2", Gone(100));
        members.Add(new NodeId("d", 4));
        Assert.Equal(["b#2", "b#2 c#3"], [Gone(109), Gone(110)]);
    }

    private static Roster RosterOf(string? id, string listed) => new(
        id,
        1,
        [
            .. listed.Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select((node, at) => new RosterEntry(node, NodeId.Parse(node), at + 1)),
        ]);
}
