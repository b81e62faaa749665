using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Tests.Hosting.Root;

/// <summary>
/// Goal: a lost session is replaced at a bounded pace, and a stopped one is ignored.
/// Method: the root in virtual time; the test plays its children and its user.
/// </summary>
public sealed class SessionsTests
{
    [Fact]
    public void A_lost_session_has_its_gate_closed_and_is_replaced()
    {
        var root = new RootStand(ReactorScope.Member);
        SessionStarted first = root.Register();

        root.LoseSession();

        Assert.False(first.Gate.IsOpen);
        Assert.Equal(2, root.Started("session").Length);
    }

    [Fact]
    public void After_a_burst_of_losses_the_next_session_waits()
    {
        var root = new RootStand(ReactorScope.Member);
        root.LoseSession();
        root.LoseSession();
        Assert.Equal(2, root.Started("session").Length);

        root.Wait(root.Setting.Options.Advanced.RestartInterval);

        Assert.Equal(3, root.Started("session").Length);
    }

    [Fact]
    public void The_start_of_a_stopped_session_is_ignored()
    {
        var root = new RootStand(ReactorScope.Owner);
        HandPeer old = root.Session;
        root.LoseSession();

        root.Tell(root.NewSession(), old);

        Assert.Equal(OrchestratorPhase.Restarting, root.Status().Phase);
    }

    [Fact]
    public void A_lost_standalone_session_is_replaced_alone()
    {
        var root = new RootStand(ReactorScope.Unfenced);
        HandPeer old = root.Standalone;

        root.Tell(new SessionLost("AO-SES-1501", "expired"), old);

        Assert.NotSame(old, root.Standalone);
        Assert.Same(old, Assert.Single(root.Carrier.Stopped));
    }

    [Fact]
    public void A_crashed_standalone_session_is_reopened_after_a_pause()
    {
        var root = new RootStand(ReactorScope.Unfenced);
        HandPeer old = root.Standalone;
        root.Crash(old);
        Assert.Same(old, root.Standalone);

        root.Wait(Limits.RebuildFirst);

        Assert.NotSame(old, root.Standalone);
    }
}
