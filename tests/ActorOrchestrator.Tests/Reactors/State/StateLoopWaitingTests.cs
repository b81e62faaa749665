using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: who waits for a revision gets it as soon as it is there, and no wait is endless (W9, W10, D10, section 9).
/// Method: the loop of the state, with a watch that delivers late, anew or never.
/// </summary>
public sealed class StateLoopWaitingTests
{
    private readonly StateStand _stand = new();

    public StateLoopWaitingTests()
    {
        _stand.List(10, App.Number("a", 1, 3), App.State(App.Numbers.At("bad").Key, "x", 4));
        _stand.Tree.Carrier.Parent.Expect<StateProtocol.Loaded>();
    }

    [Fact]
    public void A_base_is_sent_once_when_it_is_new_enough()
    {
        _stand.TickAndCommit("a");
        _stand.Tell(new TxnProtocol.AwaitBase(BaseWanted.From(12)));
        _stand.Change(App.Number("x", 1, 11));
        _stand.Txn.ExpectNothing();
        _stand.Change(App.Number("x", 2, 12));

        Assert.Equal(12, _stand.Txn.Expect<TxnProtocol.Base>().Snapshot.Revision);
        _stand.Change(App.Number("x", 3, 13));
        _stand.Txn.ExpectNothing();
    }

    [Fact]
    public void W9_While_all_keys_are_read_anew_nothing_is_decided()
    {
        TxnProtocol.Commit commit = _stand.TickAndCommit("a");
        _stand.Tell(new WatcherProtocol.ListBegan(ResyncReason.Compacted));
        _stand.Tell(new TxnProtocol.AwaitBase(BaseWanted.From(10)));
        _stand.Tell(new WatcherProtocol.ListPage([App.Number("b", 1, 15)]));
        _stand.Txn.ExpectNothing();

        _stand.Tell(new WatcherProtocol.ListCompleted(20));
        Snapshot at = _stand.Txn.Expect<TxnProtocol.Base>().Snapshot;
        Assert.Equal((20, 1), (at.Revision, at.Count));

        _stand.Settle(commit, barrier: 19);
        Assert.Equal(3, _stand.Tick(TickResult.Nothing).Snapshot.Changes.Count); // Two are gone, one is new.
        Assert.Contains(
            _stand.Tree.Root.TakeAll<TreeProtocol.Happened>().SelectMany(told => told.Events),
            told => told is OrchestratorEvent.Resynced { Revision: 20, Changes: 3 });
    }

    [Fact]
    public void W9_What_is_decided_meanwhile_is_evaluated_when_all_keys_are_there()
    {
        _stand.Tree.Carrier.Tell(new Resync(), _stand.User);
        _stand.Tell(new WatcherProtocol.ListBegan(ResyncReason.Requested));
        Assert.Null(_stand.TickAndCommit("a").Base);
        _stand.Tell(new TxnProtocol.AwaitBase(BaseWanted.From(0)));
        _stand.Txn.ExpectNothing();
        _stand.Tell(new WatcherProtocol.ListCompleted(20));

        Assert.Equal(20, _stand.Txn.Expect<TxnProtocol.Base>().Snapshot.Revision);
        Assert.Equal(new Resynced(20, 2), _stand.User.Expect<Resynced>());
    }

    [Fact]
    public void W10_A_revision_that_does_not_come_is_pursued()
    {
        _stand.Settle(_stand.TickAndCommit("a"), barrier: 12);

        _stand.Wait(0.999);
        _stand.Watcher.ExpectNothing();
        _stand.Wait(0.001);
        Assert.False(_stand.Watcher.Expect<WatcherProtocol.Probe>().Reconnect);
        _stand.Wait(9);
        Assert.True(_stand.Watcher.Expect<WatcherProtocol.Probe>().Reconnect);
        _stand.Wait(20);
        Assert.Equal(ResyncReason.Silent, _stand.Watcher.Expect<WatcherProtocol.Resync>().Reason);

        // Progress that can be trusted is enough.
        _stand.Tell(new WatcherProtocol.Advanced(12, IsSure: false));
        Assert.Equal(WaitReason.Barrier, _stand.Ask<Explanation>(new Explain()).Reason);
        _stand.Tell(new WatcherProtocol.Advanced(12, IsSure: true));
        Assert.Equal(WaitReason.NotDue, _stand.Ask<Explanation>(new Explain()).Reason);
        _stand.Wait(100);
        _stand.Watcher.ExpectNothing();
    }

    [Fact]
    public void W10_A_change_that_nobody_has_promised_is_not_pursued()
    {
        _stand.TickAndCommit("a");
        _stand.Tell(new TxnProtocol.AwaitBase(BaseWanted.After(10)));
        _stand.Wait(100);

        _stand.Watcher.ExpectNothing();
    }

    [Fact]
    public void W13_Only_a_batch_that_asks_for_it_is_acknowledged()
    {
        _stand.Change(App.Number("a", 2, 11));
        _stand.Tell(new WatcherProtocol.Changed(12, []) { WantsReceipt = true });

        _stand.Watcher.Expect<WatcherProtocol.Applied>();
        _stand.Watcher.ExpectNothing();
    }

    [Fact]
    public void A_value_that_a_tick_could_not_read_is_set_aside_until_it_changes()
    {
        // S17.
        ReactorProtocol.Tick first = _stand.Reactor.Expect<ReactorProtocol.Tick>();
        Assert.Equal(["a"], first.Snapshot.All(App.Numbers).Select(one => one.Key));
        _stand.Tell(new ReactorProtocol.Ticked(1, TickResult.Nothing, TimeSpan.Zero, default));
        Assert.Equal("AO-STA-2401", _stand.Ask<QuarantineIs>(new GetQuarantine()).Keys.Single().Code);

        _stand.Change(App.Number("a", 2, 11));
        Assert.Single(_stand.Tick(TickResult.Nothing).Snapshot.Quarantine);
        _stand.Change(App.Number("bad", 2, 12));
        _stand.Wait(1);
        Assert.Empty(_stand.Tick(TickResult.Nothing).Snapshot.Quarantine);
    }

    [Fact]
    public void D10_A_member_that_stays_away_causes_a_tick_when_it_is_gone()
    {
        string info = """{"id":"m","addr":"","version":"","incarnation":"","started":"2000-01-01T00:00:00+00:00"}""";
        _stand.Tick(TickResult.Nothing);
        _stand.Change(App.State("/app/__ao__/member/m", info, 11));
        Assert.Single(_stand.Tick(TickResult.Nothing).Snapshot.Members);
        _stand.Tell(new WatcherProtocol.Changed(12, [new FeedChange(EtcdKey.Of("/app/__ao__/member/m"), null, 12)]));
        _stand.Wait(1);
        Assert.True(_stand.Tick(TickResult.Nothing).Snapshot.Members.Single().IsLeaving);

        _stand.Wait(3.9);
        _stand.Reactor.ExpectNothing();
        _stand.Wait(0.1);
        Assert.Empty(_stand.Tick(TickResult.Nothing).Snapshot.Members);
    }

    [Fact]
    public void A_snapshot_is_waited_for_up_to_five_seconds()
    {
        Assert.Equal(10, _stand.Ask<SnapshotIs>(new GetSnapshot()).Snapshot.Revision);
        _stand.Tree.Carrier.Tell(new GetSnapshot(AtLeast: 11), _stand.User);
        _stand.Tree.Carrier.Tell(new GetSnapshot(AtLeast: 12), _stand.User);
        _stand.Change(App.Number("a", 2, 11));
        Assert.Equal(11, _stand.User.Expect<SnapshotIs>().Snapshot.Revision);
        _stand.User.ExpectNothing();
        _stand.Wait(5);

        Assert.Equal("AO-ORC-0106", _stand.User.Expect<Refused>().Code);
    }
}
