using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: what a group does outside the store is done once if the group is committed, and never else.
/// Method: the loop of the state; the test is the transactions that settle the groups.
/// </summary>
public sealed class StateLoopThenTests
{
    private readonly StateStand _stand = new();
    private readonly List<string> _done = [];

    public StateLoopThenTests() => _stand.List(10);

    [Fact]
    public void Each_group_that_is_committed_does_what_follows_at_once()
    {
        _stand.Tick(TickResult.Commit(Group("a").Then(() => _done.Add("a again")), Group("b")));
        TxnProtocol.Commit commit = _stand.Txn.Expect<TxnProtocol.Commit>();
        _stand.Settle(commit with { Groups = commit.Groups[..1] }, barrier: 11);
        Assert.Equal(["a", "a again"], _done);

        _stand.Settle(commit with { Groups = commit.Groups[1..] }, barrier: 12);

        Assert.Equal(["a", "a again", "b"], _done);
    }

    [Fact]
    public void A_group_that_is_not_committed_does_nothing()
    {
        GroupOutcome[] outcomes =
        [
            new GroupOutcome.Aborted("APP-1", "somebody else has it"),
            new GroupOutcome.Abandoned("AO-TXN-3020", "too long"),
            new GroupOutcome.Undetermined("AO-TXN-3003", "nobody knows"),
            new GroupOutcome.Rejected("AO-TXN-3004", "too large"),
            new GroupOutcome.Unchanged(10),
        ];

        _stand.Tick(TickResult.Nothing);
        Assert.All(outcomes, outcome =>
        {
            _stand.Tree.Carrier.Tell(new Submit([Group("a")]), _stand.User);
            _stand.Settle(_stand.Txn.Expect<TxnProtocol.Commit>(), barrier: 10, outcome);
        });

        Assert.Equal(outcomes, _stand.User.TakeAll<Submitted>().Select(answer => answer.Groups.Single().Outcome));
        Assert.Empty(_done);
    }

    [Fact]
    public void Who_has_lost_the_tenure_does_nothing()
    {
        _stand.Tick(TickResult.Commit(Group("a")));
        _stand.Tree.Permit.Gate.Close();

        _stand.Settle(_stand.Txn.Expect<TxnProtocol.Commit>(), barrier: 11);

        Assert.Empty(_done);
    }

    [Fact]
    public void L11_What_throws_harms_no_other_group()
    {
        _stand.Tick(TickResult.Commit(
            StateStand.Group("bad").Then(() => throw new InvalidOperationException("no")), Group("a")));

        _stand.Settle(_stand.Txn.Expect<TxnProtocol.Commit>(), barrier: 11);

        Assert.Equal(["a"], _done);
        Assert.Single(_stand.Tree.Log.Of(2503));
    }

    private PatchGroup Group(string name) => StateStand.Group(name).Then(() => _done.Add(name));
}
