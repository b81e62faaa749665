namespace ActorOrchestrator.Tests.Reactors.Commands;

/// <summary>
/// Goal: being near the snapshot neither lets the leader answer for etcd, nor shuts followers out.
/// Method: a simulated leader and follower; a write of the test is in etcd before the leader's watch has it.
/// </summary>
public sealed class LeaderWriteTests
{
    [Theory]
    [InlineData("put", 1L, 1L)]
    [InlineData("update", 1L, 1L)]
    [InlineData("delete", null, null)]
    public async Task A_write_that_changes_nothing_in_an_outdated_snapshot_is_still_done(
        string verb, long? known, long? expected)
    {
        await using Shop shop = await Shop.StartAsync();
        var leader = new MemberAsked(shop.Leader);
        await shop.OneAsync(known is { } value ? shop.Put(1, value) : shop.Put(2, 0));
        await shop.WaitAsync(1);
        shop.Cluster.Put(Shop.Stock, 1, 2);

        WriteResult[] results = [await shop.OneAsync(Write()), await shop.OneAsync(Write())];

        Assert.Equal(expected ?? -1, shop.Cluster.Get(Shop.Stock, 1).OrElse(-1));
        Assert.Equal([true, false], results.Select(result => Assert.IsType<WriteResult.Done>(result).HasChanged));

        Task<WriteResult> Write() => verb switch
        {
            "put" => leader.PutAsync(Shop.Stock, 1, 1).AsTask(),
            "update" => leader.UpdateAsync(Shop.Stock, 1, old => old.OrElse(0) == 1 ? Patch.Unchanged : Patch.Set(1L))
                .AsTask(),
            _ => leader.DeleteAsync(Shop.Stock, 1).AsTask(),
        };
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task A_follower_gets_its_turn_at_keys_that_the_leader_updates_all_the_time(int keys)
    {
        await using Shop shop = await Shop.StartAsync();
        int[] items = [.. Enumerable.Range(0, keys)];
        int onLeader = 0;
        bool isOver = false;

        shop.Cluster.Time.Run(async () =>
        {
            var leading = Task.WhenAll(items.SelectMany(item => new[] { LeadAsync(item), LeadAsync(item) }));
            for (int round = 0; round < 20; round++)
            {
                Assert.All(await Task.WhenAll(items.Select(shop.Increment)), one => Assert.True(one.IsDone, $"{one}"));
            }

            isOver = true;
            await leading;
        });

        Assert.Equal(onLeader + (20 * keys), items.Sum(shop.StockOf));
        Assert.InRange(onLeader, 20 * keys, int.MaxValue);

        async Task LeadAsync(int item)
        {
            var leader = new MemberAsked(shop.Leader);
            while (!isOver)
            {
                Assert.True((await leader.UpdateAsync(Shop.Stock, item, old => Patch.Set(old.OrElse(0) + 1))).IsDone);
                onLeader++;
            }
        }
    }

    [Fact]
    public async Task The_leader_does_not_wait_for_a_follower_that_never_tries_again()
    {
        await using Shop shop = await Shop.StartAsync();
        await shop.Cluster.PauseAsync(shop.Leader);
        _ = shop.Increment(1);
        await shop.WaitAsync(1);
        await shop.Cluster.KillAsync(shop.Follower);
        shop.Cluster.Put(Shop.Stock, 1, 5);
        await shop.Cluster.ResumeAsync(shop.Leader);
        await shop.WaitAsync(0.1);

        Task<WriteResult> own = new MemberAsked(shop.Leader).PutAsync(Shop.Stock, 1, 7).AsTask();
        await shop.WaitAsync(0.05);
        Assert.False(own.IsCompleted);
        await shop.WaitAsync(1);

        Assert.Equal((true, 7), (own.IsCompleted, shop.StockOf(1)));
    }
}
