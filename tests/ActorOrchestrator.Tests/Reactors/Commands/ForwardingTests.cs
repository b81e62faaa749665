using ActorOrchestrator.Testing.Model.Faults;
using Google.Protobuf;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Reactors.Commands;

/// <summary>
/// Goal: commands through a follower share keys, keep their order, and do not suffer from each other.
/// Method: a simulated leader and follower; the requests are counted in the history of their etcd.
/// </summary>
public sealed class ForwardingTests
{
    [Fact]
    public async Task Many_writes_share_one_lease_and_few_keys()
    {
        await using Shop shop = await Shop.StartAsync();
        int leases = shop.Requests<LeaseGrantRequest>().Count();

        WriteResult[] first = await shop.AllAsync(Enumerable.Range(0, 300).Select(item => shop.Put(item, 1)));
        WriteResult[] again = await shop.AllAsync(Enumerable.Range(0, 10).Select(item => shop.Put(item, item % 2)));

        Assert.All(first.Index(), one => Assert.Equal(
            new WriteResult.Done(shop.Cluster.Find(Shop.Stock.At(one.Index).Key)!.CreateRevision, true), one.Item));
        Assert.All(again.Index(), one => Assert.Equal(one.Index % 2 == 0, ((WriteResult.Done)one.Item).HasChanged));
        Assert.Equal(leases + 1, shop.Requests<LeaseGrantRequest>().Count());
        Assert.Equal(4, shop.Letters.Length);
        Assert.Single(await shop.MailAsync());
    }

    [Fact]
    public async Task A_hundred_increments_at_once_are_all_done_by_one_order()
    {
        await using Shop shop = await Shop.StartAsync();

        WriteResult[] results = await shop.AllAsync(Enumerable.Range(0, 100).Select(_ => shop.Increment(1)));

        Assert.All(results, result => Assert.True(result.IsDone, $"{result}"));
        Assert.Equal(100, shop.StockOf(1));
        Assert.Single(shop.Letters);
    }

    [Fact]
    public async Task An_update_that_refuses_is_judged_on_the_value_that_is_really_there()
    {
        await using Shop shop = await Shop.StartAsync();
        shop.Cluster.Put(Shop.Stock, 1, 1);
        await shop.Cluster.PauseAsync(shop.Leader);
        Task<WriteResult>[] sales = [Sell(), Sell(), Sell()];
        await shop.WaitAsync(1);

        shop.Cluster.Put(Shop.Stock, 1, 2);
        await shop.Cluster.ResumeAsync(shop.Leader);

        Assert.Equal([true, true, false], (await shop.AllAsync(sales)).Select(result => result.IsDone));
        Assert.Equal(0, shop.StockOf(1));

        Task<WriteResult> Sell() => shop.App.UpdateAsync(
            Shop.Stock, 1, old => old.OrElse(0) is > 0 and var n ? Patch.Set(n - 1) : Patch.Abort("OUT", "")).AsTask();
    }

    [Theory]
    [InlineData(128, 1_310_720)]
    [InlineData(8, 1_310_720)]
    [InlineData(128, 4096)]
    public async Task Writes_of_a_key_and_inputs_keep_their_order_whatever_the_leaders_limits_are(int ops, int bytes)
    {
        await using Shop shop =
            await Shop.StartAsync(leader: r => (r.Advanced.MaxOps, r.Advanced.MaxRequestBytes) = (ops, bytes));
        List<Task<WriteResult>> writes = [];
        List<Task<IInputReply>> inputs = [];
        foreach (int item in Enumerable.Range(0, 30))
        {
            writes.AddRange(
                shop.Put(item, 1), shop.App.DeleteAsync(Shop.Stock, item).AsTask(), shop.Put(item, 7),
                shop.Increment(item), shop.Put(item + 100, 1), shop.Put(item + 100, 2));
            inputs.Add(shop.Follower.Send(new SendInput((long)item)));
        }

        Assert.All(await shop.AllAsync(writes), result => Assert.True(result.IsDone, $"{result}"));
        Assert.All(await shop.AllAsync(inputs), reply => Assert.IsType<InputAccepted>(reply));
        await shop.WaitAsync(1);

        Assert.All(Enumerable.Range(0, 30), i => Assert.Equal((8, 2), (shop.StockOf(i), shop.StockOf(i + 100))));
        Assert.Equal(Enumerable.Range(0, 30).Select(item => (object)(long)item), shop.Inputs);
        Assert.DoesNotContain(
            shop.Leader.Events.OfType<OrchestratorEvent.GroupSettled>(),
            settled => settled.Group.Outcome is GroupOutcome.Rejected);
    }

    [Theory]
    [InlineData("__ao__/mine", 1, "AO-TXN-3014")]
    [InlineData("text/large", 8_000, "AO-TXN-3005")]
    [InlineData("text/huge", 2_000_000, "AO-ETC-0")]
    public async Task A_write_that_is_refused_shares_no_fate_with_its_neighbours(string key, int bytes, string code)
    {
        await using Shop shop = await Shop.StartAsync(leader: r => r.Advanced.MaxRequestBytes = 8_000);
        SingleKey<string> bad = KeySchema.Under(Shop.Prefix).Single(key, Codec.Utf8);

        WriteResult[] results = await shop.AllAsync(
            shop.Put(1, 1), shop.App.PutAsync(bad, new string('!', bytes)).AsTask(), shop.Put(2, 1));

        Assert.StartsWith(code, Assert.IsType<WriteResult.Refused>(results[1]).Code, StringComparison.Ordinal);
        Assert.True(results[0].IsDone && results[2].IsDone);
        Assert.InRange(shop.Letters.Length, 2, 3); // No neighbour was sent twice.
    }

    [Fact]
    public async Task A_key_that_etcd_forbids_fails_no_other_write()
    {
        await using Shop shop = await Shop.StartAsync(faults: FaultPlan.None.With(
            new FaultTrigger.Chance(1), new Fault.DenyPermission(), new FaultMatch("Txn", "/shop/text/")));

        WriteResult[] results = await shop.AllAsync(
            shop.Put(1, 1), shop.App.PutAsync(Shop.Texts, "a", "1").AsTask(),
            shop.App.PutAsync(Shop.Texts, "a", "2").AsTask(), shop.Increment(2), shop.Increment(2));

        Assert.Equal(
            [null, "AO-TXN-3006", "AO-TXN-3006", null, null],
            results.Select(result => (result as WriteResult.Refused)?.Code));
        Assert.Equal((1, 2), (shop.StockOf(1), shop.StockOf(2)));
    }

    [Fact]
    public async Task A_key_that_another_tree_holds_delays_no_other_write()
    {
        await using Shop shop = await Shop.StartAsync();
        await shop.AskEtcdAsync(etcd => etcd.Kv.PutAsync(
            new PutRequest { Key = Shop.Stock.At(1).Key.Bytes, Value = ByteString.CopyFrom(KeyState.HoldMark) }));

        Task<WriteResult>[] writes = [shop.Put(1, 1), shop.Put(2, 1)];
        await shop.WaitAsync(1);

        Assert.Equal([false, true], writes.Select(write => write.IsCompleted));
        Assert.True((await shop.OneAsync(writes[0])).IsDone);
    }

    [Fact]
    public async Task An_update_that_is_too_large_fails_no_other_update_of_its_key()
    {
        await using Shop shop = await Shop.StartAsync(leader: r => r.Advanced.MaxRequestBytes = 8_000);

        WriteResult[] results = await shop.AllAsync(Append("a"), Append(new string('!', 8_000)), Append("b"));

        Assert.Equal([true, false, true], results.Select(result => result.IsDone));
        Assert.Equal("ab", shop.Cluster.Get(Shop.Texts, "t").OrElse(""));

        Task<WriteResult> Append(string text) =>
            shop.App.UpdateAsync(Shop.Texts, "t", old => Patch.Set(old.OrElse("") + text)).AsTask();
    }

    [Fact]
    public async Task With_default_settings_a_write_outlasts_the_death_of_the_leader()
    {
        await using Shop shop = await Shop.StartAsync();
        await shop.Cluster.KillAsync(shop.Leader);

        var submit = new Submit([ActorOrchestrator.Reactors.Commands.WriteGroup.Of("update", Shop.Stock.At(1).Key)
            .Mutate(Shop.Stock, 1, old => Patch.Set(old.OrElse(0) + 1))]);
        var reply = Assert.IsType<Submitted>(await shop.Follower.AskAsync(submit));

        Assert.IsType<GroupOutcome.Committed>(reply.Groups.Single().Outcome);
        Assert.Equal(1, shop.StockOf(1));
    }

    [Fact]
    public async Task A_timeout_that_was_set_is_kept_for_each_write_by_itself()
    {
        await using Shop shop = await Shop.StartAsync(o =>
            (o.SessionTtl, o.Advanced.AskTimeout) = (TimeSpan.FromMinutes(1), TimeSpan.FromSeconds(10)));
        await shop.Cluster.PauseAsync(shop.Leader);
        Task<WriteResult>[] early = [.. Enumerable.Range(0, 600).Select(item => shop.Put(item, 1))];
        await shop.WaitAsync(3);
        Task<WriteResult>[] late = [shop.Increment(0), shop.Put(1000, 1)];

        await shop.WaitAsync(2.1);
        Assert.All(early, write => Assert.True(write.IsCompleted));
        await shop.Cluster.ResumeAsync(shop.Leader);

        Assert.All(await shop.AllAsync(early), no => Assert.Equal("AO-ORC-0109", ((WriteResult.Refused)no).Code));
        Assert.All(await shop.AllAsync(late), result => Assert.True(result.IsDone));
        Assert.Equal((1, 0), (shop.StockOf(0), shop.StockOf(1)));
    }

    [Fact]
    public async Task A_member_that_becomes_the_leader_lets_no_write_overtake_those_it_has_forwarded()
    {
        await using Shop shop = await Shop.StartAsync();
        await shop.Cluster.KillAsync(shop.Leader);
        List<Task<WriteResult>> writes = [shop.Increment(1), shop.Put(1, 5), shop.Increment(1)];

        await shop.Cluster.RunUntilAsync(() => writes[0].IsCompleted);
        writes.Add(shop.Put(1, 100));
        await shop.AllAsync(writes);

        Assert.Equal(100, shop.StockOf(1));
    }

    [Fact]
    public async Task Too_many_commands_are_refused_at_once()
    {
        await using Shop shop = await Shop.StartAsync();
        await shop.Cluster.PauseAsync(shop.Leader);
        Task<WriteResult>[] taken = [.. Enumerable.Range(0, Limits.PendingGroups).Select(i => shop.Put(1, i))];

        Assert.Equal("AO-ORC-0102", Assert.IsType<WriteResult.Refused>(await shop.OneAsync(shop.Put(2, 1))).Code);
        Assert.DoesNotContain(taken, write => write.IsCompleted);
    }

    [Fact]
    public async Task A_write_on_a_leader_that_drains_goes_to_the_next_one()
    {
        await using Shop shop = await Shop.StartAsync();
        Task<IDrainReply> drain = shop.Leader.Send(new Drain());

        WriteResult result = await shop.OneAsync(new MemberAsked(shop.Leader).PutAsync(Shop.Stock, 1, 5).AsTask());
        await shop.OneAsync(drain);
        await shop.WaitAsync(0.1);

        Assert.True(result.IsDone && shop.Follower.IsLeader);
        Assert.Empty(await shop.MailAsync());
    }
}
