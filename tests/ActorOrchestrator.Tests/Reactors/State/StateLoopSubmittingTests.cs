using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: submissions are committed like a tick's groups, delay no tick that was due before them, and are all answered
/// (T7, F1, section 9).
/// Method: the loop of the state; the test is watcher, reactor, transactions and user.
/// </summary>
public sealed class StateLoopSubmittingTests
{
    private readonly StateStand _stand = new();

    public StateLoopSubmittingTests()
    {
        _stand.List(10);
        _stand.Tree.Carrier.Parent.Expect<StateProtocol.Loaded>();
    }

    [Fact]
    public void A_submission_is_answered_when_all_its_groups_have_settled()
    {
        _stand.Tick(TickResult.Nothing);
        Submit("a", "b");
        TxnProtocol.Commit commit = _stand.Txn.Expect<TxnProtocol.Commit>();
        _stand.Settle(commit with { Groups = commit.Groups[..1] }, barrier: 11);
        _stand.User.ExpectNothing();
        _stand.Settle(commit with { Groups = commit.Groups[1..] }, barrier: 12);

        Assert.Equal(["a", "b"], _stand.User.Expect<Submitted>().Groups.Select(group => group.Name));
    }

    [Fact]
    public void T5_A_bad_group_is_answered_without_being_committed()
    {
        _stand.Tick(TickResult.Nothing);

        var answer = _stand.Ask<Submitted>(new Submit([PatchGroup.Named("empty"), null!]));

        Assert.All(answer.Groups, group => Assert.IsType<GroupOutcome.Rejected>(group.Outcome));
        Assert.Empty(_stand.Ask<Submitted>(new Submit([])).Groups);
        _stand.Txn.ExpectNothing();
    }

    [Fact]
    public void T7_A_tick_that_is_due_comes_before_what_is_submitted_then()
    {
        _stand.Tick(TickResult.Nothing);
        Submit("before");
        TxnProtocol.Commit before = _stand.Txn.Expect<TxnProtocol.Commit>();
        _stand.Change(App.Number("x", 1, 11)); // Now a tick is due.
        Submit("after");
        _stand.Txn.ExpectNothing();

        _stand.Settle(before, barrier: 11);
        _stand.Txn.ExpectNothing();
        _stand.Tick(TickResult.Nothing);

        Assert.Equal("after", _stand.Txn.Expect<TxnProtocol.Commit>().Groups.Single().Name);
    }

    [Fact]
    public void T7_What_made_way_for_a_tick_goes_on_when_the_tick_does_not_come()
    {
        _stand.Tick(TickResult.Nothing);
        Assert.False(_stand.Ask<Paused>(new PauseTicks()).Already);
        Submit("before");
        TxnProtocol.Commit before = _stand.Txn.Expect<TxnProtocol.Commit>();
        _stand.Change(App.Number("x", 1, 11));
        Submit("after");
        _stand.Settle(before, barrier: 11);

        Assert.Equal("after", _stand.Txn.Expect<TxnProtocol.Commit>().Groups.Single().Name);
        _stand.User.Expect<Submitted>();
        Assert.Equal(WaitReason.PendingGroups, _stand.Ask<TreeStatus>(new StateProtocol.GetTreeStatus()).Waits);
    }

    [Fact]
    public void A_tick_that_its_rate_limit_holds_back_holds_no_submission_back()
    {
        StateStand stand = RateLimited();
        stand.Tree.Carrier.Tell(new Submit([StateStand.Group("first")]), stand.User);
        stand.Change(App.Number("x", 1, 11));

        stand.Tree.Carrier.Tell(new Submit([StateStand.Group("second")]), stand.User);

        Assert.Equal(2, stand.Txn.TakeAll<TxnProtocol.Commit>().Length);
    }

    [Fact]
    public void T7_Submissions_that_always_come_before_the_watch_do_not_starve_the_tick()
    {
        StateStand stand = RateLimited();
        stand.Tree.Carrier.Tell(new Submit([StateStand.Group("first")]), stand.User);
        stand.Change(App.Number("x", 1, 11));
        stand.Wait(2);
        stand.Settle(stand.Txn.Expect<TxnProtocol.Commit>(), barrier: 12);

        stand.Tree.Carrier.Tell(new Submit([StateStand.Group("second")]), stand.User);
        stand.Txn.ExpectNothing();
        stand.Change(App.Number("first", 1, 12));
        stand.Tick(TickResult.Nothing);

        Assert.Equal("second", stand.Txn.Expect<TxnProtocol.Commit>().Groups.Single().Name);
    }

    [Fact]
    public void T7_A_reactor_with_a_backlog_takes_turns_with_submissions()
    {
        var stand = new StateStand(options =>
            (options.TickInterval, options.Advanced.TickBurst) = (TimeSpan.FromSeconds(2), 1));
        stand.List(10);
        stand.Tree.Carrier.Tell(new Submit([StateStand.Group("first")]), stand.User);
        stand.Tick(new TickResult.Continue([]) { HasBacklog = true });

        stand.Tree.Carrier.Tell(new Submit([StateStand.Group("second")]), stand.User);

        Assert.Equal("first", Assert.Single(stand.Txn.TakeAll<TxnProtocol.Commit>()).Groups.Single().Name);
    }

    [Fact]
    public void A_member_that_drains_commits_what_is_submitted_until_its_reactor_has_finished()
    {
        _stand.Tick(TickResult.Nothing);
        _stand.Tell(new StateProtocol.HandOver(TicksOn: true));
        Submit("position");
        _stand.Tick(TickResult.Finish());

        _stand.Settle(_stand.Txn.Expect<TxnProtocol.Commit>(), barrier: 11);

        Assert.IsType<GroupOutcome.Committed>(_stand.User.Expect<Submitted>().Groups.Single().Outcome);
        _stand.Txn.Expect<TxnProtocol.Finish>();
        Assert.Equal("AO-ORC-0103", _stand.Ask<Refused>(new Submit([StateStand.Group("later")])).Code);
    }

    [Fact]
    public void A_leader_that_resigns_commits_what_it_has_held_back_and_the_tick_that_is_running()
    {
        Submit("held");

        _stand.Tell(new StateProtocol.HandOver(TicksOn: false));
        Assert.Equal("held", _stand.Txn.Expect<TxnProtocol.Commit>().Groups.Single().Name);
        _stand.Txn.ExpectNothing();
        _stand.Tick(TickResult.Commit(StateStand.Group("running")));

        Assert.Equal("running", _stand.Txn.Expect<TxnProtocol.Commit>().Groups.Single().Name);
        _stand.Txn.Expect<TxnProtocol.Finish>();
        _stand.User.ExpectNothing();
    }

    [Fact]
    public void F1_A_reactor_that_finishes_commits_its_last_groups_and_refuses_what_has_not_begun()
    {
        // S7.
        Submit("late");
        _stand.Tick(TickResult.Finish(StateStand.Group("last")));
        TxnProtocol.Commit last = _stand.Txn.Expect<TxnProtocol.Commit>();
        Assert.Equal("AO-ORC-0101", _stand.User.Expect<Refused>().Code);
        Assert.Equal("AO-ORC-0103", _stand.Ask<Refused>(new Submit([StateStand.Group("later")])).Code);
        Assert.Equal("AO-ORC-0103", _stand.Ask<Refused>(new SendInput("later")).Code);
        _stand.Txn.ExpectNothing();

        _stand.Settle(last, barrier: 11);
        _stand.Txn.Expect<TxnProtocol.Finish>();
        _stand.Tree.Carrier.Parent.Expect<StateProtocol.LastGroups>();
        _stand.Tree.Carrier.Parent.ExpectNothing();
        _stand.Tell(new TxnProtocol.Closed());

        Assert.Equal(1, _stand.Tree.Carrier.Parent.Expect<StateProtocol.Done>().Report.Committed);
        _stand.Reactor.ExpectNothing();
    }

    [Fact]
    public void A_member_that_drains_ticks_on_until_its_reactor_finishes()
    {
        _stand.Tick(TickResult.Nothing);
        _stand.Tell(new StateProtocol.HandOver(TicksOn: true));
        Assert.True(_stand.Tick(TickResult.Finish()).Context.Draining);

        _stand.Txn.Expect<TxnProtocol.Finish>();
    }

    [Fact]
    public void Who_winds_down_at_once_ticks_no_more()
    {
        _stand.Tick(TickResult.Nothing);
        _stand.Tell(new StateProtocol.HandOver(TicksOn: false));
        _stand.Txn.Expect<TxnProtocol.Finish>();
        _stand.Change(App.Number("a", 1, 11));

        _stand.Reactor.ExpectNothing();
        Assert.Equal("AO-ORC-0103", _stand.Ask<Refused>(new TickNow()).Code);
    }

    [Fact]
    public void A_group_that_would_fail_again_is_answered_without_evaluation()
    {
        TxnProtocol.Commit commit = _stand.TickAndCommit("bad");
        _stand.Settle(commit, barrier: 10, new GroupOutcome.Rejected("AO-TXN-3005", "too large"), quarantined: "bad");

        var again = _stand.Ask<Submitted>(new Submit([StateStand.Group("bad")]));
        Assert.Equal("AO-TXN-3015", ((GroupOutcome.Rejected)again.Groups.Single().Outcome).Code);
        Assert.Equal("bad", _stand.Ask<QuarantineIs>(new GetQuarantine()).Groups.Single().Name);
        Assert.Equal(1, _stand.Ask<Released>(new ReleaseQuarantine("bad")).Count);

        Submit("bad");
        _stand.Txn.Expect<TxnProtocol.Commit>();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_group_that_was_set_aside_is_tried_again_after_a_change_of_its_key_or_a_pause(bool changes)
    {
        TxnProtocol.Commit commit = _stand.TickAndCommit("bad");
        _stand.Settle(commit, barrier: 10, new GroupOutcome.Aborted("AO-TXN-3021", "no"), quarantined: "bad");
        if (changes)
        {
            _stand.Change(App.Number("bad", 1, 11));
            _stand.Tick(TickResult.Nothing);
        }
        else
        {
            _stand.Wait(1);
        }

        Submit("bad");
        Assert.Equal(changes ? 0 : 1, _stand.Ask<QuarantineIs>(new GetQuarantine()).Groups.Length);
        _stand.Settle(_stand.Txn.Expect<TxnProtocol.Commit>(), barrier: 12);
        _stand.User.Expect<Submitted>();

        Assert.Empty(_stand.Ask<QuarantineIs>(new GetQuarantine()).Groups); // It is forgiven.
    }

    [Fact]
    public void L12_Too_much_at_once_is_refused()
    {
        _stand.Tick(TickResult.Nothing);
        ImmutableArray<PatchGroup> most =
            [.. Enumerable.Range(0, Limits.GroupsPerSubmission).Select(i => StateStand.Group($"{i}"))];

        Assert.Equal("AO-ORC-0102", _stand.Ask<Refused>(new Submit(most.Add(StateStand.Group("x")))).Code);
        for (int i = 0; i < Limits.PendingGroups / Limits.GroupsPerSubmission; i++)
        {
            Tell(new Submit(most));
        }

        _stand.User.ExpectNothing();
        Assert.Equal("AO-ORC-0102", _stand.Ask<Refused>(new Submit([StateStand.Group("x")])).Code);
    }

    [Fact]
    public void L10_When_the_tree_ends_nobody_is_left_waiting()
    {
        _stand.Tick(TickResult.Nothing);
        Submit("under way");
        _stand.Change(App.Number("x", 1, 11));
        Submit("held");
        Tell(new GetSnapshot(AtLeast: 99));
        Tell(new Resync());

        _stand.Loop.End();

        var answer = _stand.User.Expect<Submitted>();
        Assert.Equal("AO-TXN-3017", ((GroupOutcome.Undetermined)answer.Groups.Single().Outcome).Code);
        Assert.Equal(
            ["AO-ORC-0101", "AO-ORC-0106", "AO-ORC-0106"],
            _stand.User.TakeAll<Refused>().Select(refused => refused.Code));
    }

    private static StateStand RateLimited()
    {
        var stand = new StateStand(options =>
            (options.TickInterval, options.Advanced.TickBurst) = (TimeSpan.FromSeconds(2), 1));
        stand.List(10);
        stand.Tick(TickResult.Nothing);
        return stand;
    }

    private void Submit(params IEnumerable<string> names) => Tell(new Submit([.. names.Select(StateStand.Group)]));

    private void Tell(ILocalMessage command) => _stand.Tree.Carrier.Tell(command, _stand.User);
}
