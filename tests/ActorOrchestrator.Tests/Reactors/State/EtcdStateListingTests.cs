using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Tests.Hand;
using FsCheck;
using FsCheck.Fluent;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: all pages together become the state in one step, the first time and anew (W1, W9), and bad values are set
/// aside. Method: pages as the watcher sends them; random stores before and after, compared as dictionaries.
/// </summary>
public sealed class EtcdStateListingTests
{
    private readonly EtcdState _state = new TreeStand().NewState();

    [Fact]
    public void W1_Nothing_is_there_before_all_pages_are()
    {
        _state.BeginList();
        _state.AddPage([App.Number("a", 1, 3)]);
        _state.BeginList(); // W3: compaction broke it off.
        _state.AddPage([App.Number("a", 2, 8)]);
        _state.AddPage([App.Number("b", 1, 4)]);
        Assert.Equal((0, 0), (_state.Count, _state.Revision));

        Assert.Equal((2, 0), _state.CompleteList(10));

        Snapshot snapshot = _state.TakeSnapshot();
        Assert.Equal((10, 2, 2), (snapshot.Revision, snapshot.Count, snapshot.Changes.Count));
        Assert.All(snapshot.Changes, change => Assert.True(change.IsInitial));
    }

    [Fact]
    public void W9_What_was_missed_becomes_ordinary_changes_of_one_step()
    {
        Gen<Dictionary<int, int>> stores = Gen.Choose(0, 6).ArrayOf().Select(
            numbers => numbers.Index().Take(7).ToDictionary(one => one.Index, one => one.Item));
        Prop.ForAll(stores.ToArbitrary(), stores.ToArbitrary(), (before, after) =>
        {
            var state = new TreeStand().NewState();
            List(state, 10, [.. before.OrderBy(one => one.Key).Select(one => At(one.Key, one.Value))]);
            Snapshot first = state.TakeSnapshot();

            // Whatever has the same value was not written.
            (int changes, int missed) = List(
                state, 20, [.. after.OrderBy(one => one.Key).Select(one => At(one.Key, one.Value))]);

            Snapshot second = state.TakeSnapshot();
            int[] different = [.. before.Keys.Union(after.Keys).Order()
                .Where(key => before.GetValueOrDefault(key, -1) != after.GetValueOrDefault(key, -1))];
            Assert.Equal(different.Select(key => At(key, 0).Key), second.Changes.Select(change => change.Key));
            Assert.Equal((20, after.Count, different.Length), (second.Revision, second.Count, changes));

            // D2: what is known stays the same object, and its value need not be read again.
            Assert.All(
                after.Keys.Except(different).Select(key => At(key, 0).Key),
                key => Assert.Same(first.Find(key), second.Find(key)));
            Assert.Equal(different.Count(after.ContainsKey), missed); // All are older than the first list.
        }).QuickCheckThrowOnFailure();
    }

    [Fact]
    public void W9_What_is_newer_than_the_state_was_not_missed_by_the_watch()
    {
        List(_state, 10, App.Number("a", 1, 3));

        Assert.Equal((2, 1), List(_state, 20, App.Number("a", 2, 15), App.Number("b", 1, 9)));
        Assert.Equal(20, _state.Marker.Since);
    }

    [Fact]
    public void A_key_is_set_aside_until_it_changes()
    {
        // Section 9.
        List(_state, 10, App.Number("a", 1, 3), App.Number("b", 1, 4));
        QuarantinedKey a = Bad("a", 3);

        Assert.Equal(a, Assert.Single(_state.SetAside([a, Bad("b", 2), Bad("none", 3)])));
        Assert.Empty(_state.SetAside([a]));
        Assert.Equal([a], _state.Look().Quarantine.Values);

        _state.Apply(11, [new FeedChange(a.Key, App.Number("a", 2, 11), 11)]);
        Assert.Empty(_state.Quarantine);
    }

    [Fact]
    public void Keys_can_be_released_by_name_and_all_at_once()
    {
        List(_state, 10, App.Number("a", 1, 3), App.Number("b", 1, 3), App.Number("c", 1, 3));
        _state.SetAside([Bad("a", 3), Bad("b", 3), Bad("c", 3)]);

        Assert.Equal(1, _state.Release(Bad("a", 3).Key));
        Assert.Equal(0, _state.Release(Bad("a", 3).Key));
        Assert.Equal(2, _state.Release(null));
    }

    [Fact]
    public void L12_Beyond_the_limit_the_key_leaves_that_is_the_oldest()
    {
        KeyState[] states =
            [.. Enumerable.Range(0, Limits.Quarantined + 1).Select(i => App.Number($"{i:d6}", 1, i + 1))];
        List(_state, 20_000, states);

        _state.SetAside([.. states.Select(one => new QuarantinedKey(one.Key, "", "", one.ModRevision))]);

        Assert.Equal(Limits.Quarantined, _state.Quarantine.Count);
        Assert.False(_state.Quarantine.ContainsKey(states[0].Key));
    }

    private static (int Changes, int Missed) List(EtcdState state, long revision, params KeyState[] states)
    {
        state.BeginList();
        foreach (KeyState[] page in states.Chunk(3))
        {
            state.AddPage([.. page]);
        }

        return state.CompleteList(revision);
    }

    private static KeyState At(int key, int value) => App.Number($"{key}", value, value + 1);

    private static QuarantinedKey Bad(string id, long at) =>
        new(App.Numbers.At(id).Key, "AO-STA-2401", "bad", at);
}
