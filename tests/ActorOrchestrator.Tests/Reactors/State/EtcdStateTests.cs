using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: the state is the content of the prefix at one revision, and says what is new in it (section 5, L1).
/// Method: lists and changes as the watcher tells them, and the snapshots between them.
/// </summary>
public sealed class EtcdStateTests
{
    private readonly TreeStand _stand = new();
    private readonly EtcdState _state;

    public EtcdStateTests() => _state = _stand.NewState();

    [Fact]
    public void D5_Snapshots_do_not_move_when_events_are_applied()
    {
        Load(10, App.Number("a", 1, 3));
        Snapshot before = _state.TakeSnapshot();

        Apply(11, App.Number("a", 2, 11), App.Number("b", 1, 11));

        Assert.Equal((10, 1, 1), (before.Revision, before.Count, before.Get(App.Numbers, "a").OrElse(0)));
        Snapshot after = _state.TakeSnapshot();
        Assert.Equal((11, 2, 2), (after.Revision, after.Count, after.Get(App.Numbers, "a").OrElse(0)));
        Assert.Equal(2, after.Changes.Count);
    }

    [Fact]
    public void D4_Only_a_tick_ends_the_list_of_changes()
    {
        Load(10, App.Number("a", 1, 3));
        _state.TakeSnapshot();
        Apply(11, App.Number("a", 2, 11));

        Assert.Empty(_state.Look().Changes);
        Assert.Empty(_state.Look().Changes);
        Assert.True(_state.HasChanges);
        Assert.Single(_state.TakeSnapshot().Changes);
        Assert.False(_state.HasChanges);
    }

    [Fact]
    public void Progress_raises_the_revision_and_never_lowers_it()
    {
        Load(10);
        _state.Advance(12);
        _state.Advance(11);

        Assert.Equal(12, _state.Revision);
    }

    [Fact]
    public void The_reserved_keys_are_left_out_and_cause_no_tick()
    {
        Load(10, App.State("/app/__ao__/epoch/n/", "x", 9), App.Number("a", 1, 3));
        _state.TakeSnapshot();

        Apply(11, App.State("/app/deep/__ao__/x", "x", 11), App.State("/app/__ao__/owner/1f", "x", 11));

        Assert.False(_state.HasChanges);
        Snapshot now = _state.Look();
        Assert.Equal((11, 1), (now.Revision, now.Count));
        Assert.Equal(9, now.Reserved.Find(EtcdKey.Of("/app/__ao__/epoch/n/"))!.ModRevision);
    }

    [Fact]
    public void Held_keys_are_absent_for_users_and_a_hold_that_comes_and_goes_causes_no_tick()
    {
        // 8.4.
        KeyState hold = App.State(App.Numbers.At("a").Key, "\0AO-HOLD\0x", 9);
        Load(10, hold);
        _state.TakeSnapshot();
        Assert.Equal(0, _state.Count);
        Assert.NotNull(_state.Look().Reserved.Find(hold.Key));

        Delete(11, hold.Key);
        Assert.False(_state.HasChanges);
        Assert.Null(_state.Look().Reserved.Find(hold.Key));

        Apply(12, hold);
        Apply(13, App.Number("a", 5, 13));
        Assert.Equal(5, _state.TakeSnapshot().Get(App.Numbers, "a").OrElse(0));
    }

    [Fact]
    public void The_last_marker_of_this_tree_is_remembered_when_its_lease_is_gone()
    {
        // 8.6: only who watched knows whether a lost transaction was applied.
        Load(10, App.State(_stand.Marker, "other.1.1", 4));
        Assert.Equal(new MarkerTrace("", 0, 10), _state.Marker);

        Apply(12, App.State(_stand.Marker, "inc.1.7", 12));
        Delete(13, _stand.Marker);

        Assert.Equal(new MarkerTrace("inc.1.7", 12, 10), _state.Marker);
    }

    [Fact]
    public void Another_incarnations_marker_does_not_hide_that_ours_was_there()
    {
        // L6: taken for not applied, the groups of a lost transaction would be committed a second time.
        Load(10);
        Apply(12, App.State(_stand.Marker, "inc.1.7", 12));
        Apply(13, App.State(_stand.Marker, "other.1.1", 13));

        Assert.Equal(("inc.1.7", 12), (_state.Marker.TxnId, _state.Marker.Revision));
    }

    [Fact]
    public void D10_Members_are_news()
    {
        Load(10);
        _state.TakeSnapshot();
        string info = """{"id":"m","addr":"","version":"","incarnation":"","started":"2000-01-01T00:00:00+00:00"}""";

        Apply(11, App.State("/app/__ao__/member/m", info, 11));
        Assert.True(_state.HasChanges);
        Assert.Equal("m", Assert.Single(_state.TakeSnapshot().Members).Id);

        Delete(12, EtcdKey.Of("/app/__ao__/member/m"));
        Assert.True(Assert.Single(_state.TakeSnapshot().Members).IsLeaving);
        _stand.Time.Advance(TimeSpan.FromSeconds(5));
        _state.DropMembers();
        Assert.True(_state.HasChanges);
        Assert.Empty(_state.TakeSnapshot().Members);
    }

    private void Load(long revision, params ImmutableArray<KeyState> states)
    {
        _state.BeginList();
        _state.AddPage(states);
        _state.CompleteList(revision);
    }

    private void Apply(long revision, params IEnumerable<KeyState> states) =>
        _state.Apply(revision, [.. states.Select(state => new FeedChange(state.Key, state, revision))]);

    private void Delete(long revision, EtcdKey key) => _state.Apply(revision, [new FeedChange(key, null, revision)]);
}
