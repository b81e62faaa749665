using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Tests.Hand;
using FsCheck;
using FsCheck.Fluent;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Keys.Snapshots;

/// <summary>
/// Goal: the persistent map is a sorted dictionary whose old versions never change (D1).
/// Method: random steps on both, crowded at a place that moves, in maps of one, two and three levels.
/// </summary>
public sealed class KeyMapTests
{
    private static readonly Arbitrary<(int Seed, int Steps, int Keys, int Removes)> Runs = (
        from seed in Gen.Choose(0, int.MaxValue)
        from steps in Gen.Choose(0, 2_000)
        from keys in Gen.Elements(3, 70, 150, 1_000, 6_000)
        from removes in Gen.Elements(1, 5, 9)
        select (seed, steps, keys, removes)).ToArbitrary();

    [Fact]
    public void D1_It_has_what_a_sorted_dictionary_has() => Prop.ForAll(Runs, run =>
    {
        var random = new Random(run.Seed);
        EtcdKey[] keys = [.. Enumerable.Range(0, run.Keys).Select(Key).Order()];
        KeyState[] first = [.. keys.Where(_ => run.Keys > 1_000).Select(key => App.State(key, "", at: 1))];
        var model = new SortedDictionary<EtcdKey, KeyState>(first.ToDictionary(state => state.Key));
        var map = KeyMap.FromOrdered(first);
        (KeyMap Map, KeyState[] States) earlier = (map, first);
        int place = 0;
        for (int step = 0; step < run.Steps; step++)
        {
            place = step % 300 == 0 ? random.Next(run.Keys) : place;
            EtcdKey key = keys[Math.Min(run.Keys - 1, place + random.Next(200))];
            if (random.Next(10) < run.Removes)
            {
                KeyMap next = map.Remove(key);
                Assert.Equal(model.Remove(key), !ReferenceEquals(next, map));
                map = next;
            }
            else
            {
                model[key] = App.State(key, "", at: step);
                map = map.Set(model[key]);
            }

            earlier = step == run.Steps / 2 ? (map, [.. map]) : earlier;
        }

        EtcdKey probe = keys[random.Next(run.Keys)];
        Assert.Equal(model.Values, map);
        Assert.Equal(model.Count, map.Count);
        Assert.All(keys, key => Assert.Same(model.GetValueOrDefault(key), map.Find(key)));
        Assert.Equal(model.Values.Where(state => state.Key >= probe), map.From(probe));
        Assert.Equal(earlier.States, earlier.Map);
        KeyMapShape.Check(map);
    }).QuickCheckThrowOnFailure();

    [Fact]
    public void D1_A_batch_changes_only_what_it_has_made_itself() => Prop.ForAll(Runs, run =>
    {
        var random = new Random(run.Seed);
        var model = new SortedDictionary<EtcdKey, KeyState>();
        KeyMap map = KeyMap.Empty;
        List<(KeyMap Map, KeyState[] States)> shown = [];
        object batch = new();
        for (int step = 0; step < run.Steps; step++)
        {
            EtcdKey key = Key(random.Next(run.Keys));
            if (random.Next(10) < run.Removes)
            {
                model.Remove(key);
                map = map.Remove(key, batch);
            }
            else
            {
                model[key] = App.State(key, "", at: step);
                map = map.Set(model[key], batch);
            }

            if (random.Next(run.Steps / 5) == 0)
            {
                shown.Add((map, [.. model.Values]));
                batch = new object();
            }
        }

        Assert.All(shown, one => Assert.Equal(one.States, one.Map));
        Assert.All(shown, one => Assert.Equal(one.States.Length, one.Map.Count));
        Assert.Equal(model.Values, map);
        KeyMapShape.Check(map);
    }).QuickCheckThrowOnFailure();

    [Fact]
    public void D1_A_range_is_what_begins_with_the_same_bytes() => Prop.ForAll(Runs, run =>
    {
        var random = new Random(run.Seed);
        KeyState[] states = [.. Enumerable.Range(0, run.Keys).Select(Key).Distinct().Order().Select(
            key => App.State(key, "", at: 1))];
        var map = KeyMap.FromOrdered(states);
        byte[] some = Key(random.Next(run.Keys)).Bytes.ToByteArray();
        var head = ByteString.CopyFrom(some, 0, random.Next(1, some.Length + 1));

        return map.Below(head).SequenceEqual(states.Where(state => state.Key.Bytes.Span.StartsWith(head.Span)));
    }).QuickCheckThrowOnFailure();

    [Fact]
    public void D1_A_map_that_is_built_at_once_is_as_one_that_has_grown()
    {
        foreach (int count in new[] { 0, 1, 47, 48, 49, 64, 65, 2_304, 2_305, 10_000 })
        {
            KeyState[] states = [.. Enumerable.Range(0, count).Select(number => App.State(Ordered(number), "", at: 1))];
            var map = KeyMap.FromOrdered(states);
            KeyMapShape.Check(map);
            Assert.Equal(states, map);
            Assert.Equal(count, map.Count);

            map = states.Aggregate(map, (now, state) => now.Set(App.State(state.Key, "new", at: 2)));
            Assert.Equal(count, map.Count(state => state.ModRevision == 2));
        }
    }

    // Full nodes in a row are left with one key each, from either end: neighbours have to become one again.
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void D1_A_map_that_has_shrunk_is_a_small_one(bool backwards)
    {
        const int Full = 64;
        const int Built = 48;
        int[] numbers = [.. Enumerable.Range(0, 300 * Full)];
        KeyState[] states = [.. numbers.Select(number => App.State(Ordered(number), "", at: 1))];
        var map = KeyMap.FromOrdered([.. states.Where((_, number) => number % Full < Built)]);
        map = states.Where((_, number) => number % Full >= Built).Aggregate(map, (now, state) => now.Set(state));
        Assert.Equal(300, KeyMapShape.Leaves(map));

        foreach (int number in backwards ? numbers.Reverse() : numbers)
        {
            map = number % Full == 0 ? map : map.Remove(Ordered(number));
        }

        Assert.Equal(300, map.Count);
        KeyMapShape.Check(map);
        Assert.InRange(KeyMapShape.Leaves(map), 1, 300 / 8);
        foreach (int number in numbers)
        {
            map = map.Remove(Ordered(number));
        }

        Assert.Same(KeyMap.Empty, map);
    }

    [Fact]
    public void D1_A_key_is_found_however_the_nodes_above_it_have_changed()
    {
        // Three levels. The second node loses its first keys and gets a low one again; then its neighbour splits, and
        // the root has to know anew where each of them begins.
        KeyState[] states =
            [.. Enumerable.Range(0, 6_000).Select(number => App.State(Ordered(number * 100), "", at: 1))];
        var map = KeyMap.FromOrdered(states);
        int first = Array.FindIndex(states, state => state.Key == KeyMapShape.FirstOf(map, 1));
        int last = Array.FindIndex(states, state => state.Key == KeyMapShape.FirstOf(map, 2));
        map = states[first..(first + 40)].Aggregate(map, (now, state) => now.Remove(state.Key));
        KeyState low = App.State(Ordered((first * 100) + 1), "", at: 2);
        map = map.Set(low);

        for (int number = last; number < 6_000; number++)
        {
            map = map.Set(App.State(Ordered((number * 100) + 1), "", at: 2));
        }

        Assert.True(KeyMapShape.FirstOf(map, 3) > KeyMapShape.FirstOf(map, 2));
        Assert.Same(low, map.Find(low.Key));
    }

    // Keys of different length, some of which are the beginning of others.
    private static EtcdKey Key(int number) =>
        EtcdKey.Of("k" + Convert.ToString(number, 2).Replace('0', '/'));

    private static EtcdKey Ordered(int number) => EtcdKey.Of($"k{number:d6}");
}
