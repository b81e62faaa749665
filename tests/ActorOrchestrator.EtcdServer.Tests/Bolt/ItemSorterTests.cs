using ActorOrchestrator.EtcdServer.Bolt;
using static ActorOrchestrator.EtcdServer.Tests.Bolt.BoltFiles;

namespace ActorOrchestrator.EtcdServer.Tests.Bolt;

/// <summary>
/// Goal: items come back in order, however many runs they take.
/// Method: shuffled items, some of them larger than a run and than its buffer.
/// </summary>
public sealed class ItemSorterTests
{
    [Theory]
    [InlineData(0, 1_000)]
    [InlineData(2_000, 1_000)]
    [InlineData(2_000, 100_000)]
    [InlineData(2_000, 10_000_000)]
    public void Items_come_back_in_the_order_of_their_keys(int count, int runBytes)
    {
        BoltItem[] items =
        [
            .. Enumerable.Range(0, count)
                .Select(i => Item($"{i:d5}", new string('v', i % 500 == 7 ? 70_000 : i % 300))),
        ];
        BoltItem[] shuffled = [.. items];
        new Random(1).Shuffle(shuffled);
        var sorter = new ItemSorter(Open([]), runBytes);

        Array.ForEach(shuffled, sorter.Add);

        Assert.Equal(Texts(items), Texts(sorter.Sorted()), StringComparer.Ordinal);
    }
}
