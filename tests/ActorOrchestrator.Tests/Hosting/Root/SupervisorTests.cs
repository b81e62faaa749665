using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Campaign.CampaignProtocol;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Hosting.Root;

/// <summary>
/// Goal: each failure of a child leads to a new tree, another leader or a new session.
/// Method: the root in virtual time; the test plays its children and its user.
/// </summary>
public sealed class SupervisorTests
{
    [Fact]
    public void A_resign_continues_when_the_owner_tree_crashes()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead();
        root.Tell(new Resign("test"));

        root.Crash(root.Tree());

        root.Campaign.Expect<GiveBack>();
    }

    [Fact]
    public void A_resign_continues_when_the_owner_tree_fails()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead();
        root.Tell(new Resign("test"));

        root.FailTree(TreeEnd.Restart);

        Assert.True(root.Campaign.Expect<GiveBack>().StayOut);
    }

    [Fact]
    public void A_leader_whose_tree_fails_stays_out_until_the_cooldown_ends()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead();
        root.FailTree(TreeEnd.Restart);
        Assert.True(root.Campaign.Expect<GiveBack>().StayOut);
        root.Tell(new GivenBack(TenureEnd.GivenBack), root.Campaign);

        root.Wait(Limits.TreeCooldown);

        root.Campaign.Expect<Rejoin>();
    }

    [Fact]
    public void A_leader_whose_reactor_finishes_resigns()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead();

        root.FinishTree(byReactor: true);

        root.Campaign.Expect<GiveBack>();
    }

    [Fact]
    public void A_failed_member_tree_ends_the_session()
    {
        var root = new RootStand(ReactorScope.Member);
        SessionStarted session = root.Register();

        root.FailTree(TreeEnd.Restart);

        Assert.False(session.Gate.IsOpen);
    }

    [Fact]
    public void A_reactor_that_must_stay_off_is_not_restarted()
    {
        var root = new RootStand(ReactorScope.Member);
        root.Register();

        root.FailTree(TreeEnd.StayOff);
        root.FinishTree();

        Assert.True(root.Status().Trees[0].IsOff);
    }

    [Fact]
    public void A_crashed_campaign_ends_the_session()
    {
        var root = new RootStand(ReactorScope.Owner);
        SessionStarted session = root.Register();

        root.Crash(root.Campaign);

        Assert.False(session.Gate.IsOpen);
    }

    [Fact]
    public void A_crashed_standalone_session_stops_its_trees()
    {
        var root = new RootStand(ReactorScope.Unfenced);
        root.OpenStandalone();

        root.Crash(root.Standalone);

        root.Tree().Expect<TreeProtocol.Stop>();
    }

    [Fact]
    public void A_fenced_standalone_tree_is_replaced_and_the_member_keeps_its_session()
    {
        var root = new RootStand(ReactorScope.Unfenced);
        root.OpenStandalone();

        root.Tell(new TreeProtocol.Fenced(FenceLoss.LeaseGone), root.Tree());

        root.Tree().Expect<TreeProtocol.Stop>();
        Assert.Equal(2, root.Started("session").Length);
    }

    [Fact]
    public void A_lost_key_that_the_campaign_never_reports_ends_the_session()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead().Gate.Close();
        root.Tell(new TreeProtocol.Fenced(FenceLoss.KeyGone), root.Tree());
        Assert.Single(root.Started("session"));

        root.Wait(Limits.FencedGrace);

        Assert.Equal(2, root.Started("session").Length);
    }
}
