using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: keys that the program does not know are kept, counted, and told once (D8).
/// Method: the state of a tree whose reactor has named its keys.
/// </summary>
public sealed class UnknownKeysTests
{
    private readonly EtcdState _state = new(
        new TreeStand().Form with { Schemas = [App.Schema, KeySchema.Under(KeyPrefix.Of("/other"))] },
        new TreeStand().Time);

    [Fact]
    public void D8_Unknown_keys_are_kept_counted_and_told_once()
    {
        KeyState newer = App.State("/app/v2/a", "x", 3);
        _state.BeginList();
        _state.AddPage([App.Number("a", 1, 3), newer]);
        _state.CompleteList(10);
        Assert.Equal([newer.Key], _state.TakeUnknownKeys().AsEnumerable());

        Apply(11, App.State("/app/v2/a", "y", 11));
        Apply(12, App.State("/app/n/deeper/a", "z", 12), App.Text("a", "known", 12));

        Assert.Equal([EtcdKey.Of("/app/n/deeper/a")], _state.TakeUnknownKeys().AsEnumerable());
        Assert.Equal(2, _state.UnknownCount);
        Assert.Equal("y", _state.Look().Find(newer.Key)!.Value.ToStringUtf8());
    }

    [Fact]
    public void A_deleted_key_is_not_counted_any_more()
    {
        _state.BeginList();
        _state.CompleteList(10);
        KeyState newer = App.State("/app/v2/a", "x", 11);
        Apply(11, newer);
        _state.Apply(12, [new FeedChange(newer.Key, null, 12)]);

        Assert.Equal(0, _state.UnknownCount);
    }

    private void Apply(long revision, params KeyState[] states) =>
        _state.Apply(revision, [.. states.Select(state => new FeedChange(state.Key, state, revision))]);
}
