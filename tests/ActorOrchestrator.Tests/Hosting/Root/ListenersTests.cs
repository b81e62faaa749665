using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Hosting.Root;

/// <summary>
/// Goal: the application's actors receive all events and are restarted independently.
/// Method: the root in virtual time; the test plays its children and its user.
/// </summary>
public sealed class ListenersTests
{
    [Fact]
    public void Every_actor_receives_an_event()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Register();

        root.Started("shell-x")[0].Expect<OrchestratorEvent.SessionStarted>();
        root.Started("shell-y")[0].Expect<OrchestratorEvent.SessionStarted>();
    }

    [Fact]
    public void Two_crashed_actors_each_restart_on_time()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Crash(root.Started("shell-x")[0]);
        root.Wait(Limits.RebuildFirst / 2);
        root.Crash(root.Started("shell-y")[0]);

        root.Wait(Limits.RebuildFirst / 2);
        Assert.Equal((2, 1), (root.Started("shell-x").Length, root.Started("shell-y").Length));
        root.Wait(Limits.RebuildFirst / 2);
        Assert.Equal(2, root.Started("shell-y").Length);
    }

    [Fact]
    public void An_actor_that_keeps_crashing_stays_off_and_is_reported()
    {
        var root = new RootStand(ReactorScope.Owner);
        for (int crash = 0; crash <= Limits.Rebuilds; crash++)
        {
            root.Crash(root.Started("shell-x")[^1]);
            root.Wait(Limits.RebuildLast);
        }

        Assert.Equal(Limits.Rebuilds + 1, root.Started("shell-x").Length);
        Assert.Equal("AO-TRE-2707", Assert.Single(root.Status().Troubles).Code);
    }
}
