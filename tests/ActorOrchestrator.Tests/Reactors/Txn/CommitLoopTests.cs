using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: groups are committed in their order, each on a base that knows what was in the way before (8.1, C1 to C6, P4).
/// Method: the loop between a real store and a watch that delivers when the test says so.
/// </summary>
public sealed class CommitLoopTests
{
    private readonly CommitStand _stand = new(options => options.Advanced.MaxOps = 16);

    [Fact]
    public void A_committed_group_is_told_with_its_barrier()
    {
        _stand.Commit(Add("a"));
        _stand.Apply();

        Assert.Equal(new GroupOutcome.Committed(3, Attempts: 1), Outcome("a"));
        Assert.Equal((3, "1"), (_stand.Barrier, _stand.ValueOf("/app/n/a")));
        Assert.Null(_stand.Waiting);
        Assert.Null(_stand.Wanted);
    }

    [Fact]
    public void P2_A_group_without_writes_costs_no_request()
    {
        _stand.Commit(PatchGroup.Named("a").Mutate(App.Numbers, "a", _ => Patch.Delete));

        Assert.Equal(new GroupOutcome.Unchanged(2), Outcome("a"));
        Assert.Null(_stand.Waiting);
    }

    [Fact]
    public void C6_A_conflict_waits_for_a_base_that_has_seen_what_was_in_the_way()
    {
        _stand.Put("/app/n/a", "5");
        _stand.Put("/app/t/elsewhere", "x");
        _stand.Commit(Add("a"));
        _stand.Apply();

        // Not for the revision in the answer's header: that is of a key that need not be ours.
        Assert.Equal((3, 0), (Assert.Single(_stand.Wanted!.Seen).ModRevision, _stand.Wanted.AtLeast));
        Assert.Null(_stand.Waiting);
        _stand.Watch();
        _stand.Apply();

        Assert.Equal(2, Assert.IsType<GroupOutcome.Committed>(Outcome("a")).Attempts);
        Assert.Equal("6", _stand.ValueOf("/app/n/a"));
    }

    [Fact]
    public void W9_Without_a_base_a_group_waits_for_one()
    {
        _stand.Tell(new TxnProtocol.Commit(1, null, [Add("a")]));
        Assert.Null(_stand.Waiting);
        _stand.Watch();
        _stand.Apply();

        Assert.IsType<GroupOutcome.Committed>(Outcome("a"));
    }

    [Fact]
    public void C6_Who_loses_again_makes_room_for_a_moment()
    {
        _stand.Commit(Add("a"));
        foreach (int value in new[] { 5, 6 })
        {
            _stand.Put("/app/n/a", $"{value}");
            _stand.Apply();
            _stand.Watch();
        }

        Assert.Null(_stand.Waiting);
        _stand.Wait(TimeSpan.FromMilliseconds(9.9));
        Assert.Null(_stand.Wanted);
        _stand.Wait(TimeSpan.FromMilliseconds(10.1));
        _stand.Watch();
        _stand.Apply();

        Assert.Equal(3, Assert.IsType<GroupOutcome.Committed>(Outcome("a")).Attempts);
    }

    [Fact]
    public void C2_C4_What_does_not_fit_opens_the_next_transaction_which_needs_no_watch()
    {
        _stand.Put("/app/n/a", "1");
        _stand.Watch();
        _stand.Commit([.. Enumerable.Range(0, 20).Select(i => Add($"g{i:d2}", "a", $"k{i:d2}"))]);

        int requests = 0;
        while (_stand.Waiting is { } request)
        {
            Assert.InRange(request.Compare.Count, 3, 16);
            Assert.InRange(request.Success.Count, 3, 16);
            _stand.Apply();
            requests++;
        }

        Assert.Equal(2, requests);
        Assert.Equal("21", _stand.ValueOf("/app/n/a"));
        Assert.All(_stand.Settled, one => Assert.Equal(1, Assert.IsType<GroupOutcome.Committed>(one.Outcome).Attempts));
        Assert.Equal(_stand.Settled.Select(one => one.Name).Order(), _stand.Settled.Select(one => one.Name));
    }

    [Fact]
    public void C4_When_a_later_transaction_conflicts_those_before_it_are_done()
    {
        _stand.Commit([.. Enumerable.Range(0, 20).Select(i => Add($"g{i:d2}", "a", $"k{i:d2}"))]);
        _stand.Apply();
        int done = _stand.Settled.Count;
        _stand.Put("/app/n/a", "100");
        _stand.Apply();
        Assert.Equal(done, _stand.Settled.Count);

        _stand.Watch();
        while (_stand.Waiting is not null)
        {
            _stand.Apply();
        }

        Assert.Equal($"{100 + 20 - done}", _stand.ValueOf("/app/n/a"));
        Assert.Equal(20, _stand.Settled.Count);
    }

    [Fact]
    public void C3_A_group_that_cannot_fit_is_rejected_alone_without_a_request()
    {
        _stand.Commit(Add("a"), Add("large", [.. Enumerable.Range(0, 15).Select(i => $"x{i}")]), Add("b"));
        _stand.Apply();

        Assert.Equal("AO-TXN-3004", Assert.IsType<GroupOutcome.Rejected>(Outcome("large")).Code);
        Assert.Equal("large", _stand.Settled[1].Quarantine!.Name);
        Assert.IsType<GroupOutcome.Committed>(Outcome("a"));
        Assert.IsType<GroupOutcome.Committed>(Outcome("b"));
        Assert.Equal("(absent)", _stand.ValueOf("/app/n/x0"));
    }

    [Fact]
    public void C4_A_group_that_guards_a_whole_prefix_goes_alone_and_waits_for_the_watch()
    {
        PatchGroup all = PatchGroup.Named("all").With(Isolation.SerializablePrefix, AbsenceGuard.Epoch)
            .Mutate(App.Texts, "sum", (_, scope) => Patch.Set($"{scope.All(App.Numbers).Sum(one => one.Value)}"));
        _stand.Commit(Add("a"), all, Add("b"));
        _stand.Apply();
        Assert.Null(_stand.Waiting);

        _stand.Watch();
        Assert.Equal(2, _stand.Apply().Success.Count);
        Assert.Equal("1", _stand.ValueOf("/app/t/sum"));

        _stand.Watch();
        _stand.Apply();
        Assert.Equal(["a", "all", "b"], _stand.Settled.Select(one => one.Name));
    }

    [Fact]
    public void C4_A_new_key_below_a_guarded_prefix_is_a_conflict()
    {
        _stand.Commit(PatchGroup.Named("all").With(Isolation.SerializablePrefix, AbsenceGuard.Epoch)
            .Mutate(App.Texts, "count", (_, scope) => Patch.Set($"{scope.All(App.Numbers).Count()}")));
        _stand.Put("/app/n/new", "1");
        _stand.Apply();
        Assert.True(Assert.Single(_stand.Wanted!.Seen).Guard.IsRange);

        _stand.Watch();
        _stand.Apply();

        Assert.Equal("1", _stand.ValueOf("/app/t/count"));
    }

    [Fact]
    public void C5_A_prefix_in_which_nothing_was_put_is_not_in_the_way()
    {
        _stand.Put("/app/n/a", "1");
        _stand.Watch(); // So the newest key of the prefix is as new as the base.
        _stand.Commit(PatchGroup.Named("g")
            .With(Isolation.SerializablePrefix, AbsenceGuard.Epoch, App.Prefix.Below("n"))
            .Mutate(App.Texts, "count", (_, scope) => Patch.Set($"{scope.All(App.Numbers).Count()}")));
        _stand.Put("/app/t/count", "x");
        _stand.Apply();

        Assert.Equal("/app/t/count", Assert.Single(_stand.Wanted!.Seen).Guard.Key.ToString());
    }

    private static PatchGroup Add(string name, params string[] ids) => (ids.Length == 0 ? [name] : ids).Aggregate(
        PatchGroup.Named(name),
        (group, id) => group.Mutate(App.Numbers, id, old => Patch.Set(old.OrElse(0) + 1)));

    private GroupOutcome Outcome(string name) =>
        _stand.Settled.Single(one => one.Name.Equals(name, StringComparison.Ordinal)).Outcome;
}
