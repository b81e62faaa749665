using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Runtime;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Hosting.Root;

/// <summary>
/// Goal: subscribers are bounded, leave when they stop, and outlive the rebuild of a tree.
/// Method: the root, with a tree that the test plays.
/// </summary>
public sealed class SubscriptionsTests
{
    private readonly RootStand _stand = new(ReactorScope.Member);

    public SubscriptionsTests()
    {
        _stand.Register();
        Ready();
        _stand.Ask<Subscribed>(new Subscribe());
    }

    [Fact]
    public void A_subscriber_that_has_stopped_gets_no_snapshot()
    {
        _stand.Tell(new ChildEnded(Assert.Single(_stand.Carrier.Watched), null));
        Deliver(10);

        _stand.User.ExpectNothing();
    }

    [Fact]
    public void A_subscriber_beyond_the_limit_is_refused()
    {
        for (int others = 1; others < Limits.Waiting; others++)
        {
            _stand.Tell(new Subscribe(), new HandPeer("other"));
        }

        var last = new HandPeer("last");
        _stand.Tell(new Subscribe(), last);

        Assert.Equal("AO-ORC-0102", last.Expect<Refused>().Code);
    }

    [Fact]
    public void A_rebuilt_tree_is_asked_again_and_its_snapshot_counts_though_the_store_went_back()
    {
        Deliver(10);
        _stand.User.Expect<SnapshotIs>();
        _stand.Tell(new ReadyForSnapshot());
        Assert.Equal(10, _stand.Tree().TakeAll<StateProtocol.WantSnapshot>()[^1].Revision);

        _stand.Tell(new TreeProtocol.Happened([new OrchestratorEvent.TreeRestarted("a", "", "")]), _stand.Tree());
        _stand.User.Expect<SnapshotsPaused>();
        Ready();

        Assert.Equal(0, _stand.Tree().Expect<StateProtocol.WantSnapshot>().Revision);
        Deliver(7);
        Assert.Equal(7, _stand.User.Expect<SnapshotIs>().Snapshot.Revision);
    }

    private void Ready() => _stand.Tell(new TreeProtocol.TreeReady("a", 1), _stand.Tree());

    private void Deliver(long revision) =>
        _stand.Tell(new StateProtocol.NextSnapshot("a", App.At(revision)), _stand.Tree());
}
