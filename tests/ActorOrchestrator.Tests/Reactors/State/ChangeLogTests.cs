using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Tests.Hand;
using FsCheck;
using FsCheck.Fluent;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: between two ticks each key has one change, from how it was to how it is (D4).
/// Method: random writes and deletes, compared with the difference of the two maps.
/// </summary>
public sealed class ChangeLogTests
{
    private static readonly Arbitrary<(int Key, int Kind)[]> Steps =
        (from key in Gen.Choose(0, 5) from kind in Gen.Choose(0, 4) select (key, kind)).ArrayOf().ToArbitrary();

    [Fact]
    public void D4_Changes_are_the_difference_between_the_two_ticks() => Prop.ForAll(Steps, Steps, (first, second) =>
    {
        var log = new ChangeLog();
        long revision = 10;
        KeyMap map = Play(log, KeyMap.Empty, first, ref revision);
        KeyMap before = map;
        Assert.Equal(map, log.Take(map).Select(change => change.After!));

        map = Play(log, map, second, ref revision);
        KeyChange[] changes = [.. log.Take(map)];

        EtcdKey[] different = [.. before.Concat(map).Select(state => state.Key).Distinct().Order()
            .Where(key => Meaning(before.Find(key)) != Meaning(map.Find(key)))];
        Assert.Equal(different, changes.Select(change => change.Key));
        Assert.All(changes, change =>
        {
            Assert.Same(before.Find(change.Key), change.Before);
            Assert.Same(map.Find(change.Key), change.After);
            Assert.False(change.IsInitial);
        });
        Assert.False(log.HasChanges);
        Assert.Empty(log.Take(map));
    }).QuickCheckThrowOnFailure();

    [Fact]
    public void D4_In_the_first_tick_every_key_is_new()
    {
        var log = new ChangeLog();
        KeyMap map = KeyMap.Empty.Set(App.Number("a", 1, 3)).Set(App.Text("b", "", 4));
        Assert.True(log.HasChanges);

        ChangeSet changes = log.Take(map);

        Assert.Equal(2, changes.Count);
        Assert.All(changes, change => Assert.True(change is { IsInitial: true, Before: null }));
        Assert.True(changes.Touches(App.Numbers));
        Assert.False(changes.Touches(App.Live));
    }

    [Fact]
    public void D4_A_change_set_knows_the_families_that_it_touches()
    {
        var log = new ChangeLog();
        log.Take(KeyMap.Empty);
        KeyState state = App.Number("a", 1, 3);
        log.Note(state.Key, null, state);

        ChangeSet changes = log.Take(KeyMap.Empty.Set(state));

        Assert.True(changes.Touches(App.Numbers));
        Assert.False(changes.Touches(App.Texts));
        Assert.False(ChangeSet.None.Touches(App.Numbers));
    }

    [Fact]
    public void What_a_tick_was_told_in_vain_counts_for_the_next_one_and_no_longer()
    {
        var log = new ChangeLog();
        KeyMap map = KeyMap.Empty.Set(App.Number("a", 1, 3));
        ChangeSet first = log.Take(map);
        KeyState now = App.Number("a", 2, 4);
        log.Note(now.Key, map.Find(now.Key), now);
        map = map.Set(now);
        log.PutBack(first);

        Assert.True(Assert.Single(log.Take(map)).IsInitial);
        Assert.False(log.HasChanges);
        Assert.Empty(log.Take(map));
    }

    // What a user can see of a key, without the revision of its last write.
    private static (long, long, string)? Meaning(KeyState? state) =>
        state is null ? null : (state.CreateRevision, state.LeaseId, state.Value.ToStringUtf8());

    private static KeyMap Play(ChangeLog log, KeyMap map, (int Key, int Kind)[] steps, ref long revision)
    {
        foreach ((int number, int kind) in steps)
        {
            var key = EtcdKey.Of($"/app/n/{number}");
            KeyState? old = map.Find(key);
            revision++;
            map = kind == 0 ? map.Remove(key) : map.Set(new KeyState(
                key, Google.Protobuf.ByteString.CopyFromUtf8(kind < 3 ? "x" : "y"), old?.CreateRevision ?? revision,
                revision, leaseId: kind == 4 ? 7 : 0));
            log.Note(key, old, map.Find(key));
        }

        return map;
    }
}
