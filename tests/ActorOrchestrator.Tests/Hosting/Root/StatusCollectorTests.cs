using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Hosting.Root;

/// <summary>
/// Goal: a status request is answered with fresh replies, even if a tree hangs.
/// Method: the root in virtual time; the test plays its children and its user.
/// </summary>
public sealed class StatusCollectorTests
{
    [Fact]
    public void Concurrent_requests_share_one_question_to_the_tree()
    {
        var root = new RootStand(ReactorScope.Member);
        root.Register();
        root.Tell(new GetStatus());
        root.Tell(new GetStatus());

        root.Tell(new TreeStatus("a", ReactorScope.Member, TreePhase.Ready), root.Tree());

        Assert.Single(root.Tree().TakeAll<StateProtocol.GetTreeStatus>());
        Assert.Equal(2, root.User.TakeAll<OrchestratorStatus>().Length);
    }

    [Fact]
    public void A_tree_that_stops_replying_is_reported_as_silent()
    {
        var root = new RootStand(ReactorScope.Member);
        root.Register();
        root.Tell(new TreeStatus("a", ReactorScope.Member, TreePhase.Ready), root.Tree());
        root.Tell(new GetStatus());

        root.Wait(TimeSpan.FromSeconds(1));

        Assert.True(root.User.Expect<OrchestratorStatus>().Trees[0].IsSilent);
    }

    [Fact]
    public void A_crashed_tree_is_reported_with_the_age_of_its_failure()
    {
        var root = new RootStand(ReactorScope.Member);
        root.Register();
        root.Crash(root.Tree());

        root.Wait(TimeSpan.FromSeconds(3));

        Trouble trouble = Assert.Single(root.Status().Trees[0].Troubles);
        Assert.Equal(("AO-TRE-2702", TimeSpan.FromSeconds(3)), (trouble.Code, trouble.Since));
    }
}
