using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Reactors.Txn.TxnProtocol;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: a group that wants to be tried later waits, stops nobody but its own name, and not for ever (S8, P4).
/// Method: groups that wait for a key; the watch and the time move when the test says so.
/// </summary>
public sealed class CommitLoopWaitingTests
{
    private readonly CommitStand _stand = new();
    private int _runs;

    [Fact]
    public void S8_Others_overtake_a_group_that_waits_and_a_change_wakes_it()
    {
        _stand.Commit(When("waits", "go"), Set("other"));
        _stand.Apply();
        Assert.Equal(["other"], _stand.Settled.Select(one => one.Name));

        _stand.Put("/app/n/go", "1");
        _stand.Watch();
        _stand.Apply();

        Assert.Equal(["other", "waits"], _stand.Settled.Select(one => one.Name));
        Assert.Equal(2, _runs);
    }

    [Fact]
    public void Who_waits_is_not_asked_again_on_the_same_base_at_once()
    {
        _stand.Commit(When("waits", "go"));
        Assert.False(_stand.Wanted!.IsOwed); // Nobody has promised a change: the watch is not to be blamed.

        _stand.Watch();
        Assert.Equal(1, _runs);
        _stand.Wait(Limits.RetryLaterPause);
        _stand.Watch();
        Assert.Equal(2, _runs);
    }

    [Fact]
    public void S8_Who_comes_later_does_not_wait_for_who_waits()
    {
        _stand.Commit(When("waits", "go"));
        _stand.Commit(Set("other"));
        _stand.Watch();

        Assert.NotNull(_stand.Waiting);
    }

    [Fact]
    public void P4_A_group_is_never_overtaken_by_one_of_its_own_name()
    {
        _stand.Commit(When("same", "go"));
        _stand.Commit(Set("same"));
        Assert.Null(_stand.Waiting);

        // L12: nor is the first one asked again and again because the second one is pending.
        for (int i = 0; i < 5; i++)
        {
            _stand.Watch();
        }

        Assert.InRange(_runs, 1, 2);
        _stand.Put("/app/n/go", "1");
        _stand.Watch();
        _stand.Apply();
        Assert.Equal([1, 2], _stand.Settled.Select(one => one.Origin));
    }

    [Fact]
    public void A_group_that_waits_too_long_is_abandoned()
    {
        _stand.Commit(When("waits", "go"));
        for (int i = 0; i < 100; i++)
        {
            Assert.Empty(_stand.Settled);
            _stand.Wait(Limits.RetryLaterPause);
            _stand.Watch();
        }

        var abandoned = Assert.IsType<GroupOutcome.Abandoned>(Assert.Single(_stand.Settled).Outcome);
        Assert.Equal("AO-TXN-3020", abandoned.Code);
        Assert.Contains("there is no go", abandoned.Reason);
    }

    [Fact]
    public void The_time_that_a_group_may_wait_begins_anew_when_it_has_been_ready()
    {
        _stand.Commit(When("waits", "go"));
        _stand.Wait(TimeSpan.FromSeconds(9));
        _stand.Put("/app/n/go", "1");
        _stand.Watch();
        Assert.NotNull(_stand.Waiting);
        _stand.Delete("/app/n/go");
        _stand.Apply();
        _stand.Watch();
        _stand.Wait(TimeSpan.FromSeconds(9));
        _stand.Watch();
        Assert.Empty(_stand.Settled);

        _stand.Wait(TimeSpan.FromSeconds(1));
        _stand.Watch();
        Assert.IsType<GroupOutcome.Abandoned>(Assert.Single(_stand.Settled).Outcome);
    }

    [Fact]
    public void F1_Finish_commits_what_is_pending_through_a_conflict_and_then_closes()
    {
        _stand.Commit(Set("a"));
        _stand.Tell(new Finish());
        _stand.Put("/app/n/a", "5");
        _stand.Apply();
        Assert.False(_stand.IsClosed);
        _stand.Watch();
        _stand.Apply();

        Assert.IsType<GroupOutcome.Committed>(Assert.Single(_stand.Settled).Outcome);
        Assert.True(_stand.IsClosed);
        _stand.Commit(Set("late"));
        Assert.Equal("AO-TXN-3007", Assert.IsType<GroupOutcome.Abandoned>(_stand.Settled[1].Outcome).Code);
    }

    [Fact]
    public void F1_Finish_of_an_idle_loop_closes_at_once()
    {
        _stand.Tell(new Finish());

        Assert.True(_stand.IsClosed);
    }

    [Fact]
    public void F2_Who_is_given_up_while_he_waits_is_abandoned()
    {
        _stand.Commit(When("waits", "go"));
        _stand.Tell(new GiveUp("AO-TXN-3016"));

        Assert.Equal("AO-TXN-3016", Assert.IsType<GroupOutcome.Abandoned>(Assert.Single(_stand.Settled).Outcome).Code);
        Assert.True(_stand.IsClosed);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void F2_What_is_under_way_when_the_rest_is_given_up_is_told_as_it_ends(bool isCommitted)
    {
        _stand.Commit(Set("flies"));
        _stand.Commit(Set("waits"));
        _stand.Tell(new GiveUp("AO-TXN-3016"));
        Assert.False(_stand.IsClosed);
        if (!isCommitted)
        {
            _stand.Put("/app/n/flies", "5");
        }

        _stand.Apply();

        Assert.Equal(isCommitted, _stand.Settled[0].Outcome is GroupOutcome.Committed);
        Assert.IsType<GroupOutcome.Abandoned>(_stand.Settled[1].Outcome);
        Assert.True(_stand.IsClosed);
        Assert.Null(_stand.Waiting);
    }

    private static PatchGroup Set(string id) =>
        PatchGroup.Named(id).Mutate(App.Numbers, id, old => Patch.Set(old.OrElse(0) + 1));

    private PatchGroup When(string name, string id) => PatchGroup.Named(name)
        .Require(App.Numbers, id, found =>
        {
            _runs++;
            return found is Lookup<long>.Found ? Requirement.Met : Requirement.Retry($"there is no {id}");
        })
        .Mutate(App.Numbers, name, old => Patch.Set(old.OrElse(0) + 1));
}
