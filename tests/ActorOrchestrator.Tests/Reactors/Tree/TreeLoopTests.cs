using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Runtime;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Reactors.Tree.TreeProtocol;

namespace ActorOrchestrator.Tests.Reactors.Tree;

/// <summary>
/// Goal: the four of a tree begin together and end together, and what ends is reported once (section 3, F2).
/// Method: the loop of their parent; the test is the carrier that ends the four.
/// </summary>
public sealed class TreeLoopTests
{
    private static readonly FinishReport Report = new(3, 0, 0, 0, 0, 0);
    private readonly TreeStand _stand = new();

    public TreeLoopTests() => _stand.Carrier.Carry(_stand.Spec.Make(_stand.Carrier));

    private HandPeer Parent => _stand.Carrier.Parent;

    private HandPeer State => _stand.Carrier.Children.Last(child => child.Name is "state").Peer;

    [Fact]
    public void The_four_know_each_other()
    {
        Assert.Equal(["state", "txn", "reactor", "watcher"], _stand.Carrier.Children.Select(child => child.Name));
        Assert.Same(_stand.Carrier.Children[3].Peer, State.Expect<StateProtocol.Connect>().Watcher);
        _stand.Carrier.Tell(new StateProtocol.Loaded(10), State);
        Assert.Equal(new TreeReady("r", 10), Parent.Expect<TreeReady>());
    }

    [Fact]
    public void When_one_fails_all_four_are_built_anew_after_a_pause_under_the_same_gate()
    {
        End(new InvalidOperationException("no"));
        Assert.IsType<OrchestratorEvent.TreeRestarted>(Parent.Expect<Happened>().Events.Single());
        _stand.Time.Advance(TimeSpan.FromSeconds(0.79));
        Assert.Equal(4, _stand.Carrier.Children.Count);
        _stand.Time.Advance(TimeSpan.FromSeconds(0.42));

        Assert.Equal(8, _stand.Carrier.Children.Count);
        TxnSpec[] specs = [.. _stand.Carrier.Children.Select(child => child.Spec).OfType<TxnSpec>()];
        Assert.Equal(["1", "2"], specs.Select(spec => spec.TreeId)); // Their transactions can be told apart.
    }

    [Fact]
    public void Who_fails_too_often_is_given_up()
    {
        for (int i = 0; i < Limits.Rebuilds; i++)
        {
            End(new InvalidOperationException("no"));
            Parent.Expect<Happened>();
            _stand.Time.Advance(TimeSpan.FromSeconds(20));
        }

        End(new InvalidOperationException("no"));

        Assert.Equal(new TreeFailed("r", "AO-TRE-2702", "no", TreeEnd.Restart), Parent.Expect<TreeFailed>());
        _stand.Time.Advance(TimeSpan.FromHours(1));
        Assert.Equal(4 * (Limits.Rebuilds + 1), _stand.Carrier.Children.Count);
    }

    [Fact]
    public void W12_Another_store_ends_the_tree_at_once()
    {
        End(new StoreChangedException("AO-WAT-2005", "another one"));

        TreeFailed failed = Parent.Expect<TreeFailed>();
        Assert.Equal(("AO-WAT-2005", TreeEnd.StoreChanged), (failed.Code, failed.What));
    }

    [Fact]
    public void While_it_waits_to_be_built_anew_its_questions_are_answered()
    {
        End(new InvalidOperationException("no"));
        var user = new HandPeer("user");

        _stand.Carrier.Tell(new StateProtocol.GetTreeStatus(), user);
        _stand.Carrier.Tell(new OrchestratorProtocol.TickNow(), user);

        Assert.Equal(TreePhase.Failed, user.Expect<TreeStatus>().Phase);
        Assert.Equal("AO-ORC-0106", user.Expect<OrchestratorProtocol.Refused>().Code);
    }

    [Fact]
    public void F2_A_tree_that_finishes_is_reported_when_all_four_have_ended()
    {
        State.Expect<StateProtocol.Connect>();
        _stand.Carrier.Tell(new Finish(TimeSpan.FromSeconds(5), TicksOn: true));
        Assert.True(State.Expect<StateProtocol.HandOver>().TicksOn);
        _stand.Carrier.Tell(new StateProtocol.Done(Report), State);
        Assert.Equal(4, _stand.Carrier.Stopped.Count);
        _stand.Carrier.Tell(new StateProtocol.Done(FinishReport.None), State); // Once is enough.
        Parent.ExpectNothing();
        End(null);

        Assert.Equal(new TreeFinished("r", Report, ByReactor: false), Parent.Expect<TreeFinished>());
        _stand.Time.Advance(TimeSpan.FromHours(1));
        Parent.ExpectNothing();
    }

    [Fact]
    public void F2_At_the_deadline_the_rest_is_given_up_and_at_last_the_four_are_stopped()
    {
        State.Expect<StateProtocol.Connect>();
        _stand.Carrier.Tell(new Finish(TimeSpan.FromSeconds(7), TicksOn: false));
        State.Expect<StateProtocol.HandOver>();
        _stand.Time.Advance(TimeSpan.FromSeconds(7));
        Assert.Equal("AO-TXN-3016", State.Expect<TxnProtocol.GiveUp>().Code);
        Assert.Empty(_stand.Carrier.Stopped);
        _stand.Time.Advance(Limits.StopTimeout);

        Assert.Equal(4, _stand.Carrier.Stopped.Count);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_tree_says_that_its_deadline_or_a_crash_has_cut_it_off(bool byDeadline)
    {
        _stand.Carrier.Tell(new Finish(TimeSpan.FromSeconds(7), TicksOn: true));
        if (byDeadline)
        {
            _stand.Time.Advance(TimeSpan.FromSeconds(7));
            _stand.Carrier.Tell(new StateProtocol.Done(FinishReport.None), State);
        }

        End(byDeadline ? null : new InvalidOperationException("no"));

        Assert.True(Parent.Expect<TreeFinished>().IsCutOff);
    }

    [Fact]
    public void A_reactor_that_has_finished_by_itself_is_told_so()
    {
        _stand.Carrier.Tell(new StateProtocol.LastGroups(), State);
        _stand.Carrier.Tell(new StateProtocol.Done(Report), State);
        End(null);

        Assert.True(Parent.Expect<TreeFinished>().ByReactor);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_tree_that_waits_to_be_built_anew_ends_at_once(bool inOrder)
    {
        End(new InvalidOperationException("no"));
        Parent.Expect<Happened>();
        _stand.Carrier.Tell(inOrder ? new Finish(TimeSpan.FromSeconds(5), TicksOn: false) : new Stop("AO-TXN-3007"));

        Parent.Expect<TreeFinished>();
        _stand.Time.Advance(TimeSpan.FromHours(1));
        Assert.Equal(4, _stand.Carrier.Children.Count);
    }

    [Theory]
    [InlineData(ReactorFault.Resign, TreeEnd.Resign)]
    [InlineData(ReactorFault.StopTree, TreeEnd.StayOff)]
    internal void A_reactor_that_is_given_up_is_told_with_what_to_do(ReactorFault fault, TreeEnd end)
    {
        _stand.Carrier.Tell(new StateProtocol.ReactorGivenUp(fault, "X", "y"), State);

        Assert.Equal(new TreeFailed("r", "X", "y", end), Parent.Expect<TreeFailed>());
    }

    /// <summary>One of the four fails, and its carrier ends the others.</summary>
    private void End(Exception? cause)
    {
        foreach ((_, _, HandPeer peer) in _stand.Carrier.Children.TakeLast(4))
        {
            _stand.Carrier.Tell(new ChildEnded(peer, cause));
            cause = null;
        }
    }
}
