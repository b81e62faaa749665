using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: a tick comes when it is due and nothing is in the way, and sees all that the tree has committed (T1 to T6,
/// L3). Method: the loop of the state; the test is watcher, reactor and transactions.
/// </summary>
public sealed class StateLoopTickingTests
{
    private readonly StateStand _stand = new();

    [Fact]
    public void T1_The_first_tick_is_immediate_after_load()
    {
        _stand.Tell(new WatcherProtocol.ListBegan(null));
        _stand.Tell(new WatcherProtocol.ListPage([App.Number("a", 1, 3)]));
        _stand.Reactor.ExpectNothing();
        _stand.Tell(new WatcherProtocol.ListCompleted(10));

        ReactorProtocol.Tick tick = _stand.Tick(TickResult.Nothing);

        Assert.Equal((10, 1), (tick.Snapshot.Revision, tick.Context.Tick));
        Assert.True(tick.Context.Reasons.HasFlag(TickReasons.First));
        Assert.Equal(TreeStand.Fence, tick.Context.Fence);
        Assert.Equal(10, _stand.Tree.Carrier.Parent.Expect<StateProtocol.Loaded>().Revision);
        _stand.Wait(100);
        _stand.Reactor.ExpectNothing();
    }

    [Fact]
    public void L3_No_tick_before_the_watch_has_delivered_the_trees_own_write()
    {
        // S3.
        _stand.List(10);
        TxnProtocol.Commit commit = _stand.TickAndCommit("a");
        _stand.Change(App.Number("x", 1, 11));
        Assert.Equal(WaitReason.PendingGroups, _stand.Ask<Explanation>(new Explain()).Reason);

        _stand.Settle(commit, barrier: 12);
        Explanation why = _stand.Ask<Explanation>(new Explain());
        Assert.Equal(WaitReason.Barrier, why.Reason);
        Assert.Contains("revision 12", why.Text);
        _stand.Reactor.ExpectNothing();

        _stand.Change(App.Number("a", 1, 12));
        ReactorProtocol.Tick tick = _stand.Tick(TickResult.Nothing);
        Assert.Equal(1, tick.Snapshot.Get(App.Numbers, "a").OrElse(0));
        Assert.Equal(["a"], tick.Context.Settled.Select(group => group.Name));
        _stand.Change(App.Number("a", 2, 13));
        _stand.Wait(1);
        Assert.Empty(_stand.Tick(TickResult.Nothing).Context.Settled);
    }

    [Fact]
    public void T2_What_comes_meanwhile_is_in_the_next_tick()
    {
        _stand.List(10);
        _stand.Tick(TickResult.Nothing);
        _stand.Change(App.Number("a", 1, 11));
        _stand.Tick(TickResult.Nothing);
        _stand.Change(App.Number("a", 2, 12));
        _stand.Change(App.Number("a", 3, 13));
        _stand.Reactor.ExpectNothing();
        Assert.Equal(WaitReason.RateLimited, _stand.Ask<Explanation>(new Explain()).Reason);

        _stand.Wait(0.05);

        KeyChange change = Assert.Single(_stand.Tick(TickResult.Nothing).Snapshot.Changes);
        Assert.Equal((11, 13), (change.Before!.ModRevision, change.After!.ModRevision));
    }

    [Fact]
    public void T1_Inputs_a_wish_and_a_command_are_reasons_to_tick()
    {
        _stand.List(10);
        _stand.Tick(new TickResult.Continue([]) { RequeueAfter = TimeSpan.FromSeconds(3) });
        _stand.Wait(2.9);
        _stand.Reactor.ExpectNothing();
        _stand.Wait(0.1);
        Assert.Equal(TickReasons.Requeue, _stand.Tick(TickResult.Nothing).Context.Reasons);

        _stand.Ask<InputAccepted>(new SendInput("hello"));
        ReactorProtocol.Tick tick = _stand.Tick(TickResult.Nothing);
        Assert.Equal((TickReasons.Input, "hello"), (tick.Context.Reasons, tick.Context.Inputs.Single()));

        Assert.Equal(4, _stand.Ask<TickStarted>(new TickNow()).Tick); // T2: it passes the bucket.
        Assert.Equal(TickReasons.Requested, _stand.Tick(TickResult.Nothing).Context.Reasons);
    }

    [Fact]
    public void A_wish_for_the_end_of_time_is_one_for_tomorrow()
    {
        _stand.List(10);
        _stand.Tick(new TickResult.Continue([]) { RequeueAfter = TimeSpan.MaxValue });
        _stand.Wait(24 * 60 * 60);

        _stand.Tick(TickResult.Nothing);
    }

    [Fact]
    public void T6_Effects_happen_once_after_every_group_has_settled()
    {
        int told = 0;
        _stand.List(10);
        _stand.Tick(new TickResult.Continue([StateStand.Group("a"), StateStand.Group("b")])
        {
            Effects = [new Effect(() => throw new InvalidOperationException("no")), new Effect(() => told++)],
        });
        TxnProtocol.Commit commit = _stand.Txn.Expect<TxnProtocol.Commit>();
        _stand.Settle(commit with { Groups = commit.Groups[..1] }, barrier: 10);
        Assert.Equal(0, told);

        _stand.Settle(commit with { Groups = commit.Groups[1..] }, barrier: 10);

        Assert.Equal(1, told); // L11: the one that throws harms nobody.
        Assert.Single(_stand.Tree.Log.Of(2503));
    }

    [Fact]
    public void T6_Behind_a_closed_gate_there_are_no_effects()
    {
        int told = 0;
        _stand.List(10);
        _stand.Tick(new TickResult.Continue([StateStand.Group("a")]) { Effects = [new Effect(() => told++)] });
        _stand.Tree.Permit.Gate.Close();

        _stand.Settle(_stand.Txn.Expect<TxnProtocol.Commit>(), barrier: 10, new GroupOutcome.Abandoned("", ""));

        Assert.Equal(0, told);
    }

    [Fact]
    public void A_reactor_that_fails_is_called_later_and_later()
    {
        _stand.List(10);
        foreach (int pause in new[] { 1, 2, 4, 8, 16, 32, 60, 60, 60 })
        {
            Fault();
            _stand.Wait(pause - 0.001);
            _stand.Reactor.ExpectNothing();
            _stand.Wait(0.001);
        }

        _stand.Tick(TickResult.Nothing);
        _stand.Ask<TickStarted>(new TickNow());
        Fault();
        _stand.Wait(1);
        _stand.Change(App.Number("a", 1, 11));
        _stand.Tick(TickResult.Nothing); // It is forgiven after a good one.
    }

    [Fact]
    public void A_tick_that_has_decided_nothing_is_followed_by_one_that_is_told_the_same()
    {
        _stand.List(10, App.Number("a", 1, 3));
        Fault();
        _stand.Wait(1);
        Assert.True(Assert.Single(_stand.Tick(TickResult.Nothing).Snapshot.Changes).IsInitial);

        _stand.Ask<InputAccepted>(new SendInput("poison"));
        Fault();
        _stand.Change(App.Number("a", 3, 12), App.Number("b", 1, 12));
        _stand.Ask<InputAccepted>(new SendInput("hi"));
        _stand.Wait(1);
        _stand.Tick(new TickResult.Faulted("APP-1", "not now"));
        _stand.Change(App.Number("a", 4, 13));
        _stand.Wait(2);

        ReactorProtocol.Tick tick = _stand.Tick(TickResult.Nothing);
        Assert.Equal([3, null], tick.Snapshot.Changes.Select(change => change.Before?.ModRevision));

        // An input that is there when the reactor throws may be why: it is not given again.
        Assert.Equal(["hi"], tick.Context.Inputs.AsEnumerable());
    }

    [Fact]
    public void Outcomes_are_told_to_the_next_tick_that_decides()
    {
        _stand.List(10);
        _stand.Settle(_stand.TickAndCommit("a"), barrier: 10);
        _stand.Change(App.Number("a", 1, 11));
        Fault();
        _stand.Wait(1);

        Assert.Equal(["a"], _stand.Tick(TickResult.Nothing).Context.Settled.Select(group => group.Name));
    }

    [Fact]
    public void A_reactor_that_goes_on_failing_is_given_up_if_the_options_say_so()
    {
        var stand = new StateStand(
            options => (options.Advanced.ReactorFault, options.Advanced.ReactorFaultsMax) = (ReactorFault.Resign, 3));
        stand.List(10);
        stand.Tree.Carrier.Parent.Expect<StateProtocol.Loaded>();
        for (int i = 0; i < 3; i++)
        {
            stand.Tree.Carrier.Parent.ExpectNothing();
            stand.Tick(new TickResult.Faulted("APP-1", "no"));
            stand.Wait(60);
        }

        Assert.Equal(
            new StateProtocol.ReactorGivenUp(ReactorFault.Resign, "APP-1", "no"),
            stand.Tree.Carrier.Parent.Expect<StateProtocol.ReactorGivenUp>());
        stand.Tick(new TickResult.Faulted("APP-1", "no"));
        stand.Tree.Carrier.Parent.ExpectNothing(); // It is told once.
    }

    [Fact]
    public void Events_are_applied_while_a_tick_runs()
    {
        _stand.List(10);
        _stand.Wait(30);
        _stand.Change(App.Number("a", 1, 11));

        TreeStatus status = _stand.Ask<TreeStatus>(new StateProtocol.GetTreeStatus());

        Assert.Equal((11, WaitReason.TickRunning), (status.Revision, status.Waits));
    }

    [Fact]
    public void A_tick_that_leaves_a_backlog_is_followed_at_once_whatever_the_rate()
    {
        var stand = new StateStand(options => options.TickInterval = TimeSpan.FromMinutes(1));
        stand.List(10);
        for (int tick = 0; tick < 20; tick++)
        {
            stand.Tick(new TickResult.Continue([]) { HasBacklog = true });
        }

        stand.Tick(new TickResult.Continue([]) { RequeueAfter = TimeSpan.FromMilliseconds(1) });
        stand.Wait(1);

        stand.Reactor.ExpectNothing();
    }

    private void Fault()
    {
        long tick = _stand.Reactor.Expect<ReactorProtocol.Tick>().Context.Tick;
        _stand.Tell(new ReactorProtocol.TickFaulted(tick, "AO-REA-2502", "no"));
    }
}
