using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Reactors.Txn.TxnProtocol;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: what became of a transaction without an answer is found out, not guessed and not repeated (8.6, L6).
/// Method: each way in which it can have ended, with the store's real answers to who asks.
/// </summary>
public sealed class CommitLoopResolvingTests
{
    private readonly CommitStand _stand = new();

    [Fact]
    public void Applied_The_marker_says_so()
    {
        _stand.Commit(Add());
        _stand.Lose(isApplied: true);
        TxnRequest question = _stand.Apply();

        Assert.Equal("resolve:inc.1.1", Assert.Single(question.Success).RequestPut.Value.ToStringUtf8());
        Assert.Equal(new GroupOutcome.Committed(3, Attempts: 1), Outcome());
        Assert.Equal((3, "1"), (_stand.Barrier, _stand.ValueOf("/app/n/a")));
    }

    [Fact]
    public void Not_applied_Who_asks_takes_the_marker_and_the_lost_one_is_void_however_late_it_comes()
    {
        _stand.Commit(Add());
        TxnRequest lost = _stand.Lose(isApplied: false);
        _stand.Apply();
        Assert.Equal((3, true), (_stand.Wanted!.AtLeast, _stand.Wanted.IsOwed));

        Assert.False(_stand.ApplyLate(lost).Succeeded);
        _stand.Watch();
        _stand.Apply();

        Assert.Equal(new GroupOutcome.Committed(4, Attempts: 2), Outcome());
        Assert.Equal("1", _stand.ValueOf("/app/n/a"));
    }

    [Fact]
    public void A_transaction_that_is_not_applied_again_and_again_is_retried_after_a_pause()
    {
        _stand.Commit(Add());
        _stand.Lose(isApplied: false);
        _stand.Apply();
        _stand.Watch();
        _stand.Lose(isApplied: false);
        _stand.Apply();

        Assert.Null(_stand.Wanted);
        _stand.Wait(TimeSpan.FromSeconds(1));
        _stand.Watch();
        _stand.Apply();
        Assert.Equal(3, Assert.IsType<GroupOutcome.Committed>(Outcome()).Attempts);
    }

    [Fact]
    public void The_question_itself_is_lost_and_had_won()
    {
        _stand.Commit(Add());
        _stand.Lose(isApplied: false);
        _stand.Lose(isApplied: true);
        _stand.Wait(TimeSpan.FromSeconds(1));
        _stand.Apply();
        _stand.Watch();
        _stand.Apply();

        Assert.Equal(2, Assert.IsType<GroupOutcome.Committed>(Outcome()).Attempts);
        Assert.Equal("1", _stand.ValueOf("/app/n/a"));
    }

    [Fact]
    public void Applied_and_the_lease_gone_The_watch_has_seen_the_marker()
    {
        _stand.Commit(Add());
        _stand.Lose(isApplied: true);
        _stand.Store.Revoke(TreeStand.Fence.LeaseId);
        _stand.Apply();
        Assert.Empty(_stand.Settled);
        _stand.Watch();

        Assert.Equal(new GroupOutcome.Committed(3, Attempts: 1), Outcome());
    }

    [Fact]
    public void Not_applied_and_the_lease_gone_The_watch_has_seen_no_marker()
    {
        _stand.Commit(Add());
        _stand.Lose(isApplied: false);
        _stand.Store.Revoke(TreeStand.Fence.LeaseId);
        _stand.Apply();
        _stand.Watch(); // Not applied; so it is evaluated again.
        _stand.Watch();
        _stand.Apply();

        Assert.Equal("AO-TXN-3007", Assert.IsType<GroupOutcome.Abandoned>(Outcome()).Code);
        Assert.Equal("(absent)", _stand.ValueOf("/app/n/a"));
    }

    [Fact]
    public void The_history_is_gone_as_well_Nobody_can_tell()
    {
        _stand.Commit(Add());
        _stand.Lose(isApplied: true);
        _stand.Store.Revoke(TreeStand.Fence.LeaseId);
        _stand.Apply();
        _stand.Relist();
        _stand.Watch();

        Assert.Equal("AO-TXN-3003", Assert.IsType<GroupOutcome.Undetermined>(Outcome()).Code);
        Assert.Single(_stand.Settled);
    }

    [Fact]
    public void Applied_and_the_marker_overwritten_by_another_incarnation()
    {
        _stand.Commit(Add());
        _stand.Lose(isApplied: true);
        _stand.Put(_stand.Tree.Marker.ToString(), "other.1.1");
        _stand.Apply();
        _stand.Watch();

        Assert.Equal(new GroupOutcome.Committed(3, Attempts: 1), Outcome());
    }

    [Fact]
    public void L8_Behind_a_closed_gate_it_is_only_looked_until_nothing_can_be_applied_any_more()
    {
        _stand.Commit(Add());
        _stand.Tree.Permit.Gate.Close();
        TxnRequest lost = _stand.Lose(isApplied: false);
        foreach (int _ in Enumerable.Range(0, 3))
        {
            TxnRequest question = _stand.Apply();
            Assert.All(question.Success.Concat(question.Failure), op => Assert.NotNull(op.RequestRange));
            Assert.Empty(_stand.Settled);
            _stand.Wait(TimeSpan.FromSeconds(1));
        }

        _stand.ApplyLate(lost);
        _stand.Apply();

        Assert.Equal(new GroupOutcome.Committed(3, Attempts: 1), Outcome());
    }

    [Fact]
    public void L8_Behind_a_closed_gate_the_end_of_the_fence_proves_that_it_was_not_applied()
    {
        _stand.Commit(Add("first"));
        _stand.Apply(); // There is a marker now.
        _stand.Watch();
        _stand.Commit(Add());
        _stand.Tree.Permit.Gate.Close();
        _stand.Lose(isApplied: false);
        _stand.Delete(TreeStand.Fence.Key.ToString());
        _stand.Apply();

        Assert.Equal("AO-TXN-3007", Assert.IsType<GroupOutcome.Abandoned>(_stand.Settled[1].Outcome).Code);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Who_is_given_up_meanwhile_is_told_what_has_become_of_him(bool isApplied)
    {
        _stand.Commit(Add());
        _stand.Lose(isApplied);
        _stand.Tell(new GiveUp("AO-TXN-3016"));
        Assert.False(_stand.IsClosed);
        _stand.Apply();

        Assert.Equal(isApplied, Outcome() is GroupOutcome.Committed);
        Assert.Equal(!isApplied, Outcome() is GroupOutcome.Abandoned);
        Assert.True(_stand.IsClosed);
    }

    [Fact]
    public void An_answer_that_comes_too_late_is_lost()
    {
        _stand.Commit(Add());
        Assert.NotNull(_stand.Waiting);
        _stand.Wait(_stand.Spec.Timeout);

        Assert.StartsWith("resolve:", Assert.Single(_stand.Waiting!.Success).RequestPut.Value.ToStringUtf8());
    }

    private static PatchGroup Add(string name = "a") =>
        PatchGroup.Named(name).Mutate(App.Numbers, name, old => Patch.Set(old.OrElse(0) + 1));

    private GroupOutcome Outcome() => Assert.Single(_stand.Settled).Outcome;
}
