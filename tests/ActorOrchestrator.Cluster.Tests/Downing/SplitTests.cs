using ActorOrchestrator.Cluster.Downing;

namespace ActorOrchestrator.Cluster.Tests.Downing;

/// <summary>
/// Goal: a node downs only losers, and none that the winner has missed can win a second time.
/// Method: tables. Node a has the view; "b!" is unreachable, "b:Leaving" has a status, "b?" lacks the role.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class SplitTests
{
    [Theory]
    [InlineData("a b c!", false)]
    [InlineData("a b! c!", true)]
    [InlineData("a b!", false)]
    [InlineData("b! a", true)]
    [InlineData("a b!? c!?", false)]
    [InlineData("a b!:Joining c!:Gone", false)]
    [InlineData("a? b!?", false)]
    public void The_smaller_side_is_counted_as_Akka_counts_it(string members, bool isMinority) =>
        Assert.Equal(isMinority, Of(members).IsMinority);

    [Theory]
    [InlineData("a b", false)]
    [InlineData("a b!:Gone", false)]
    [InlineData("a:Gone b!", false)]
    [InlineData("a b!:Joining", true)]
    public void A_verdict_is_needed_for_members_that_Akka_does_not_remove_by_itself(string members, bool isNeeded) =>
        Assert.Equal(isNeeded, Of(members).NeedsVerdict);

    [Theory]
    [InlineData("a b c!", "c", "c")]
    [InlineData("a b c!", "", "")]
    [InlineData("a b c", "c", "c")]
    [InlineData("a b c! d! e!", "a b", "a b")]
    [InlineData("a b! c", "a b", "a b")]
    [InlineData("a b:Joining c!", "a", "a b")]
    [InlineData("a:Joining b! c!", "b", "a b")]
    [InlineData("a:Joining b!:Gone c!", "b", "")]
    [InlineData("a:Leaving b c!", "b", "a b")]
    public void A_node_downs_those_listed_and_if_it_has_lost_those_that_the_winner_may_not_know(
        string members, string losers, string downed) => Assert.Equal(
        downed,
        string.Join(' ', Of(members).ToDown(losers.Split(' ').Select(Node).ToHashSet()).Select(node => node.Address)));

    [Theory]
    [InlineData("a:Leaving b!", true)]
    [InlineData("a:Leaving b c!", false)]
    public void A_side_gives_up_if_all_its_nodes_are_leaving(string members, bool givesUp) =>
        Assert.Equal(givesUp, Of(members).IsLeaving);

    private static NodeId Node(string name) => new(name, 1);

    private static Split Of(string members) => new(
        Node("a"),
        [
            .. members.Split(' ').Select(member => new SplitMember(
                Node(member[..1]),
                member.Split(':') is [_, var stage] ? Enum.Parse<Stage>(stage) : Stage.Up,
                IsReachable: !member.Contains('!', StringComparison.Ordinal),
                HasRole: !member.Contains('?', StringComparison.Ordinal))),
        ]);
}
