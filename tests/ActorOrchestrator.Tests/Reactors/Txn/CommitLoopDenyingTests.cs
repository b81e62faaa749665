using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Reactors.Txn.TxnProtocol;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: a process that may not write any more keeps its groups and says so; a group that lacks a right stands alone.
/// Method: refusals given by hand; what is sent next shows what the loop has concluded.
/// </summary>
public sealed class CommitLoopDenyingTests
{
    private readonly CommitStand _stand = new();

    public static TheoryData<string> Denials() => new(
        EtcdErrorTexts.AuthenticationFailed.Text, EtcdErrorTexts.PermissionDenied.Text,
        EtcdErrorTexts.UserNameEmpty.Text);

    [Theory]
    [MemberData(nameof(Denials))]
    public void Who_may_not_even_write_its_marker_keeps_its_groups_until_it_may(string text)
    {
        _stand.Commit(Set("a"), Set("b"));
        for (int tries = 0; tries < 4; tries++)
        {
            Deny(text);
            Assert.Equal(_stand.Tree.Marker.Bytes, Assert.Single(_stand.Waiting!.Success).RequestPut.Key);
            Deny(text);
            Assert.Null(_stand.Waiting);
            _stand.Wait(TimeSpan.FromSeconds(10));
            _stand.Watch();
        }

        Assert.Empty(_stand.Settled);
        TreeProtocol.TreeFailed told = _stand.Tree.Carrier.Parent.Expect<TreeProtocol.TreeFailed>();
        Assert.Equal(("AO-TXN-3022", TreeEnd.Denied), (told.Code, told.What));
        _stand.Tree.Carrier.Parent.ExpectNothing();
        Assert.Single(_stand.Tree.Log.Of(3012));

        _stand.Apply();

        Assert.Equal(["a", "b"], _stand.Settled.Select(group => group.Name));
        Assert.All(_stand.Settled, group => Assert.IsType<GroupOutcome.Committed>(group.Outcome));
    }

    [Fact]
    public void A_group_without_a_right_is_set_aside_if_the_marker_may_be_written()
    {
        _stand.Commit(Set("a"));
        Deny(EtcdErrorTexts.PermissionDenied.Text);
        _stand.Apply();

        var refused = Assert.IsType<GroupOutcome.Rejected>(Assert.Single(_stand.Settled).Outcome);
        Assert.Equal(("AO-TXN-3006", true), (refused.Code, refused.IsForbidden));
        _stand.Tree.Carrier.Parent.ExpectNothing();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_lost_answer_to_the_marker_alone_settles_no_group_as_committed(bool isApplied)
    {
        _stand.Commit(Set("a"));
        Deny(EtcdErrorTexts.PermissionDenied.Text);
        _stand.Lose(isApplied);
        _stand.Apply();
        while (_stand.Settled.Count == 0)
        {
            _stand.Watch();
            Deny(EtcdErrorTexts.PermissionDenied.Text);
            _stand.Apply();
        }

        Assert.IsType<GroupOutcome.Rejected>(Assert.Single(_stand.Settled).Outcome);
        Assert.Equal("(absent)", _stand.ValueOf("/app/n/a"));
    }

    [Fact]
    public void Who_is_denied_while_it_looks_for_a_lost_answer_says_so()
    {
        _stand.Commit(Set("a"));
        _stand.Lose(isApplied: true);
        Deny(EtcdErrorTexts.AuthenticationFailed.Text);

        Assert.Equal(TreeEnd.Denied, _stand.Tree.Carrier.Parent.Expect<TreeProtocol.TreeFailed>().What);
        _stand.Wait(TimeSpan.FromSeconds(10));
        _stand.Apply();
        Assert.IsType<GroupOutcome.Committed>(Assert.Single(_stand.Settled).Outcome);
    }

    [Fact]
    public void Who_is_stopped_while_it_is_denied_gives_its_groups_up_at_once()
    {
        _stand.Commit(Set("a"));
        Deny(EtcdErrorTexts.AuthenticationFailed.Text);
        Deny(EtcdErrorTexts.AuthenticationFailed.Text);
        _stand.Tell(new GiveUp("AO-TXN-3016"));

        Assert.Equal("AO-TXN-3016", Assert.IsType<GroupOutcome.Abandoned>(Assert.Single(_stand.Settled).Outcome).Code);
        Assert.True(_stand.IsClosed);
    }

    [Fact]
    public void A_group_whose_placeholder_is_refused_is_settled_once()
    {
        _stand.Commit(Set("new").With(Isolation.WriteSet, AbsenceGuard.Hold));
        _stand.Fail(EtcdErrorTexts.RequestTooLarge);
        Assert.Single(_stand.Settled);

        _stand.Watch();

        Assert.Null(_stand.Waiting);
        Assert.Single(_stand.Settled);
    }

    private static PatchGroup Set(string id) =>
        PatchGroup.Named(id).Mutate(App.Numbers, id, old => Patch.Set(old.OrElse(0) + 1));

    private void Deny(string text) => _stand.Fail(
        EtcdErrorTexts.Answers.First(error => error.Text.Equals(text, StringComparison.Ordinal)));
}
