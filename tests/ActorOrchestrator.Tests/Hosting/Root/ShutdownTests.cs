using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Campaign.CampaignProtocol;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Hosting.Root;

/// <summary>
/// Goal: a drain ends trees and leadership before the session, and is always answered.
/// Method: the root in virtual time; the test plays its children and its user.
/// </summary>
public sealed class ShutdownTests
{
    [Fact]
    public void The_session_is_closed_after_the_leadership_is_given_back()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead();
        root.Tell(new Drain());
        root.FinishTree();
        Assert.True(root.Campaign.Expect<GiveBack>().StayOut);
        root.Session.ExpectNothing();

        root.Tell(new GivenBack(TenureEnd.GivenBack), root.Campaign);

        root.Session.Expect<CloseSession>();
    }

    [Fact]
    public void The_answer_adds_up_the_reports_of_all_trees()
    {
        var root = new RootStand(ReactorScope.Member, ReactorScope.Member);
        root.Register();
        root.Tell(new Drain());

        root.FinishTree("a");
        root.FinishTree("b");
        root.Tell(new SessionClosed(), root.Session);

        Assert.Equal(2, root.User.Expect<Drained>().Report.Committed);
    }

    [Fact]
    public void A_drain_times_out_if_tree_and_session_hang()
    {
        var root = new RootStand(ReactorScope.Member);
        root.Register();
        root.Tell(new Drain(TimeSpan.FromSeconds(1)));

        root.Wait(TimeSpan.FromSeconds(1) + (2 * Limits.StopTimeout));

        root.User.Expect<DrainTimedOut>();
    }

    [Fact]
    public void A_tree_that_ends_because_its_time_is_over_has_not_drained_also_if_its_timer_was_early()
    {
        var root = new RootStand(ReactorScope.Member);
        root.Register();
        root.Tell(new Drain(TimeSpan.FromSeconds(1)));

        root.Wait(TimeSpan.FromMilliseconds(998));
        root.FinishTree(isCutOff: true);
        root.Tell(new SessionClosed(), root.Session);

        root.User.Expect<DrainTimedOut>();
    }

    [Fact]
    public void A_tree_that_crashes_in_the_drain_has_not_drained_and_who_asks_later_is_told_the_same()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead();
        root.Tell(new Drain());

        root.Crash(root.Tree());
        root.Tell(new GivenBack(TenureEnd.GivenBack), root.Campaign);
        root.Wait(Limits.StopTimeout);
        root.Tell(new Drain());

        root.User.Expect<DrainTimedOut>();
        root.User.Expect<DrainTimedOut>();
    }

    [Fact]
    public void A_leader_gets_its_resign_drain_also_above_the_drain_timeout()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Setting.Options.Advanced.ResignDrain = TimeSpan.FromMinutes(2);
        root.Lead();
        root.Tell(new Drain());

        root.Wait(TimeSpan.FromMinutes(1));

        Assert.DoesNotContain(root.Tree(), root.Carrier.Stopped);
    }

    [Fact]
    public void A_forced_drain_stops_the_trees_at_once()
    {
        var root = new RootStand(ReactorScope.Member);
        root.Register();

        root.Tell(new Drain(Force: true));

        Assert.Contains(root.Tree(), root.Carrier.Stopped);
    }

    [Fact]
    public void A_resign_that_a_forced_drain_cuts_short_is_answered()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead();
        root.Tell(new Resign("test"));

        root.Tell(new Drain(Force: true));
        root.Tell(new SessionClosed(), root.Session);

        root.User.Expect<ResignedByExpiry>();
    }

    [Fact]
    public void A_session_lost_during_a_drain_is_not_replaced()
    {
        var root = new RootStand(ReactorScope.Member);
        root.Tell(new Drain());

        root.LoseSession();

        root.User.Expect<Drained>();
        Assert.Single(root.Started("session"));
    }

    [Fact]
    public void A_drain_continues_when_a_standalone_tree_fails()
    {
        var root = new RootStand(ReactorScope.Unfenced);
        root.OpenStandalone();
        root.Tell(new Drain());

        root.FailTree(TreeEnd.Restart);

        root.Session.Expect<CloseSession>();
    }
}
