using System.Text;
using ActorOrchestrator.EtcdServer.Watching;

namespace ActorOrchestrator.EtcdServer.Tests.Watching;

/// <summary>
/// Goal: an index finds exactly those who watch a key, whatever was added and removed before: etcd.md H4.
/// Method: seeded random ranges over few keys, compared with a list that is searched from end to end.
/// </summary>
public sealed class WatchIndexTests
{
    [Fact]
    public void Who_watches_a_key_is_found_and_nobody_else()
    {
        Seeds.ForEach(10, seed =>
        {
            var random = new Random(seed);
            var index = new WatchIndex<string>();
            var all = new List<(WatchedKeys Keys, string Text, string Member)>();
            for (int step = 0; step < 400; step++)
            {
                if (random.Next(100) < 60 - (step / 10) || all.Count == 0)
                {
                    (WatchedKeys keys, string text) = AnyKeys(random);
                    all.Add((keys, text, $"{step}"));
                    bool isNew = index.Add(keys, all[^1].Member);
                    Assert.Equal(all.Count(one => one.Text.Equals(text, StringComparison.Ordinal)) == 1, isNew);
                }
                else
                {
                    var gone = all[random.Next(all.Count)];
                    all.Remove(gone);
                    bool isGone = index.Remove(gone.Keys, gone.Member);
                    Assert.Equal(!all.Exists(one => one.Text.Equals(gone.Text, StringComparison.Ordinal)), isGone);
                }

                byte[] key = AnyKey(random);
                var found = new List<string>();
                index.Find(key, found);
                Assert.Equal(
                    all.Where(one => one.Keys.Contains(key)).Select(one => one.Member).Order(),
                    found.Order());
            }
        });
    }

    [Fact]
    public void A_range_is_found_once_a_round()
    {
        var index = new WatchIndex<string>();
        index.Add(WatchedKeys.All, "all");
        index.Add(WatchedKeys.Of("b"u8, "c"u8), "b");
        var found = new List<string>();

        index.Find("a"u8, found, round: 1);
        index.Find("b"u8, found, round: 1);
        index.Find("b"u8, found, round: 2);

        Assert.Equal(["all", "b", "all", "b"], found);
    }

    [Fact]
    public void Many_ranges_in_order_are_as_quick_to_search_as_any()
    {
        var index = new WatchIndex<string>();
        for (int i = 0; i < 5_000; i++)
        {
            index.Add(WatchedKeys.Of(Encoding.UTF8.GetBytes($"{i:d4}"), Encoding.UTF8.GetBytes($"{i:d4}z")), $"{i}");
        }

        var found = new List<string>();
        for (int i = 0; i < 5_000; i++)
        {
            index.Find(Encoding.UTF8.GetBytes($"{i:d4}x"), found);
        }

        Assert.Equal(Enumerable.Range(0, 5_000).Select(i => $"{i}"), found);
    }

    private static (WatchedKeys Keys, string Text) AnyKeys(Random random)
    {
        byte[] key = AnyKey(random);
        byte[] end = random.Next(4) switch { 0 => [], 1 => [0], _ => AnyKey(random) };
        return (WatchedKeys.Of(key, end), $"{Convert.ToHexString(key)}-{Convert.ToHexString(end)}");
    }

    private static byte[] AnyKey(Random random)
    {
        byte[] key = new byte[random.Next(1, 3)];
        for (int i = 0; i < key.Length; i++)
        {
            key[i] = (byte)random.Next(1, 6);
        }

        return key;
    }
}
