using ActorOrchestrator.Campaign;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Runtime;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Reactors.Txn.TxnProtocol;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: each class of failure has one reaction, and a tree that is fenced writes nothing more (8.5, C7, C8, L8, L11).
/// Method: the store's own refusals, and others given by hand.
/// </summary>
public sealed class CommitLoopFailureTests
{
    private readonly CommitStand _stand = new();

    private FenceGate Gate => _stand.Tree.Permit.Gate;

    [Fact]
    public void L8_A_tree_whose_leader_key_is_gone_writes_nothing_more()
    {
        _stand.Delete(TreeStand.Fence.Key.ToString());
        _stand.Commit(Set("a"));
        _stand.Commit(Set("b"));
        _stand.Apply();

        ExpectFenced(FenceLoss.KeyGone, "AO-TXN-3007");
        Assert.Equal(2, _stand.Settled.Count);
        Assert.Equal("(absent)", _stand.ValueOf("/app/n/a"));
        Assert.False(_stand.IsClosed);
        _stand.Tell(new Finish());
        Assert.True(_stand.IsClosed);
    }

    [Fact]
    public void L8_A_leader_key_that_was_created_anew_is_another_tenures()
    {
        _stand.Delete(TreeStand.Fence.Key.ToString());
        _stand.Put(TreeStand.Fence.Key.ToString(), "m", TreeStand.Fence.LeaseId);
        _stand.Commit(Set("a"));
        _stand.Apply();

        ExpectFenced(FenceLoss.KeyGone, "AO-TXN-3007");
    }

    [Fact]
    public void L8_Behind_a_closed_gate_nothing_is_sent()
    {
        Gate.Close();
        _stand.Commit(Set("a"));

        Assert.Null(_stand.Waiting);
        ExpectFenced(FenceLoss.KeyGone, "AO-TXN-3007");
    }

    [Fact]
    public void L8_What_was_not_applied_is_not_sent_again_behind_a_closed_gate()
    {
        _stand.Commit(Set("a"));
        _stand.Fail(EtcdErrorTexts.NoLeader);
        Gate.Close();
        _stand.Wait(TimeSpan.FromSeconds(30));

        Assert.Null(_stand.Waiting);
        ExpectFenced(FenceLoss.KeyGone, "AO-TXN-3007");
    }

    [Fact]
    public void Another_incarnations_marker_means_that_the_member_id_is_used_twice()
    {
        _stand.Put(_stand.Tree.Marker.ToString(), "other.1.5");
        _stand.Commit(Set("a"));
        _stand.Apply();

        ExpectFenced(FenceLoss.MarkerTaken, "AO-TXN-3008");
    }

    [Fact]
    public void A_marker_that_an_earlier_incarnation_has_left_is_no_sign_of_another_one()
    {
        _stand.Put(_stand.Tree.Marker.ToString(), "earlier.1.5");
        _stand.Watch();
        _stand.Commit(Set("a"));
        _stand.Put("/app/n/a", "5");
        _stand.Apply();
        Assert.True(Gate.IsOpen);
        _stand.Watch();
        _stand.Apply();

        Assert.IsType<GroupOutcome.Committed>(Assert.Single(_stand.Settled).Outcome);
    }

    [Fact]
    public void A_marker_of_this_tree_before_it_was_built_anew_is_adopted()
    {
        _stand.Put(_stand.Tree.Marker.ToString(), "inc.0.5");
        _stand.Commit(Set("a"));
        _stand.Apply();
        _stand.Watch();
        _stand.Apply();

        Assert.IsType<GroupOutcome.Committed>(Assert.Single(_stand.Settled).Outcome);
    }

    [Fact]
    public void Without_the_sessions_lease_the_tree_is_fenced()
    {
        _stand.Commit(Set("a"));
        _stand.Fail(EtcdErrorTexts.LeaseNotFound);

        ExpectFenced(FenceLoss.LeaseGone, "AO-SES-1501");
    }

    [Fact]
    public void Without_another_lease_only_the_group_that_names_it_is_refused()
    {
        _stand.Store.Grant(7);
        _stand.Put("/app/n/a", "1", lease: 7);
        _stand.Watch();
        _stand.Commit(Set("a"));
        _stand.Fail(EtcdErrorTexts.LeaseNotFound);

        Assert.Equal("AO-TXN-3006", Assert.IsType<GroupOutcome.Rejected>(Assert.Single(_stand.Settled).Outcome).Code);
        Assert.True(Gate.IsOpen);
    }

    [Fact]
    public void C7_What_was_not_applied_is_sent_again_as_it_was_after_a_pause_that_grows()
    {
        _stand.Commit(Set("a"));
        TxnRequest first = _stand.Waiting!;
        double pause = 50;
        for (int tries = 0; tries < 10; tries++)
        {
            _stand.Fail(EtcdErrorTexts.NoLeader);
            _stand.Wait(TimeSpan.FromMilliseconds(pause * 0.49));
            Assert.Null(_stand.Waiting);
            _stand.Wait(TimeSpan.FromMilliseconds(pause * 1.02));
            Assert.Equal(first, _stand.Waiting);
            pause = Math.Min(pause * 2, 5_000);
        }

        _stand.Apply();
        Assert.Equal(1, Assert.IsType<GroupOutcome.Committed>(Assert.Single(_stand.Settled).Outcome).Attempts);
        _stand.Watch();
        _stand.Commit(Set("b"));
        _stand.Fail(EtcdErrorTexts.NoLeader);
        _stand.Wait(TimeSpan.FromMilliseconds(75)); // The next one begins anew.
        Assert.NotNull(_stand.Waiting);
    }

    [Fact]
    public void While_the_store_is_full_the_groups_wait_and_are_tried_every_few_seconds()
    {
        _stand.Commit(Set("a"));
        for (int tries = 0; tries < 15; tries++)
        {
            _stand.Fail(EtcdErrorTexts.NoSpace);
            _stand.Tree.Time.RunUntil(() => _stand.Waiting is not null, TimeSpan.FromSeconds(90));
        }

        _stand.Fail(EtcdErrorTexts.NoSpace);
        _stand.Wait(TimeSpan.FromSeconds(2));
        Assert.Null(_stand.Waiting);
        _stand.Wait(TimeSpan.FromSeconds(6));
        Assert.NotNull(_stand.Waiting);
        Assert.Equal(16, _stand.Tree.Log.Of(3007).Count);
        Assert.Empty(_stand.Settled);
    }

    [Fact]
    public void C8_A_transaction_that_is_refused_is_split_until_the_bad_group_stands_alone()
    {
        _stand.Commit([.. Enumerable.Range(0, 64).Select(i => Set($"g{i}"))]);
        int requests = 0;
        for (; _stand.Waiting is { } request; requests++)
        {
            if (request.Success.Any(op => op.RequestPut?.Key.Equals(App.Numbers.At("g37").Key.Bytes) is true))
            {
                _stand.Fail(EtcdErrorTexts.PermissionDenied);
            }
            else
            {
                _stand.Apply();
            }

            if (_stand.Waiting is null)
            {
                _stand.Watch();
            }
        }

        Assert.InRange(requests, 7, 64 / 4); // Halves, not one after the other.
        Assert.Equal(64, _stand.Settled.Count);
        SettledOf bad = _stand.Settled.Single(one => one.Outcome is not GroupOutcome.Committed);
        Assert.Equal(("g37", "g37"), (bad.Name, bad.Quarantine!.Name));
        Assert.Equal("AO-TXN-3006", Assert.IsType<GroupOutcome.Rejected>(bad.Outcome).Code);
    }

    [Fact]
    public void C8_Groups_that_are_refused_together_and_pass_alone_do_not_make_others_small()
    {
        _stand.Commit(Set("a"), Set("b"));
        _stand.Fail(EtcdErrorTexts.RequestTooLarge);
        Assert.Equal(2, _stand.Apply().Success.Count);
        Assert.Equal(2, _stand.Apply().Success.Count);
        Assert.All(_stand.Settled, one => Assert.IsType<GroupOutcome.Committed>(one.Outcome));

        _stand.Watch();
        _stand.Commit(Set("a"), Set("b"));

        Assert.Equal(3, _stand.Apply().Success.Count);
    }

    [Fact]
    public void An_answer_to_an_earlier_request_is_none_to_this_one()
    {
        _stand.Commit(Set("a"));
        TxnRequest request = _stand.Waiting!;
        _stand.Tell(new Answered(0, null, new StoreFailure(ErrorClass.Ambiguous, "AO-TXN-3001", "late")));

        Assert.Same(request, _stand.Waiting);
        _stand.Apply();
        Assert.Single(_stand.Settled);
    }

    [Fact]
    public void A_store_whose_members_differ_ends_the_tree()
    {
        _stand.Commit(Set("a"));

        Assert.Throws<InvalidOperationException>(() => _stand.Fail(EtcdErrorTexts.CorruptCluster));
    }

    private static PatchGroup Set(string id) =>
        PatchGroup.Named(id).Mutate(App.Numbers, id, old => Patch.Set(old.OrElse(0) + 1));

    private void ExpectFenced(FenceLoss loss, string code)
    {
        Assert.False(Gate.IsOpen);
        Assert.Equal(loss, _stand.Tree.Carrier.Parent.Expect<TreeProtocol.Fenced>().Loss);
        Assert.All(_stand.Settled, one => Assert.Equal(code, Assert.IsType<GroupOutcome.Abandoned>(one.Outcome).Code));
        Assert.Null(_stand.Waiting);
        Assert.Null(_stand.Wanted);
    }
}
