using ActorOrchestrator.Testing.Clusters;

namespace ActorOrchestrator.Tests.Reactors.Commands;

/// <summary>
/// Goal: a program writes single keys in one line, and learns what has become of it.
/// Method: simulated clusters, each member asked as its application would ask it.
/// </summary>
public sealed class WriteTests
{
    private static readonly KeySchema Schema = KeySchema.Under(KeyPrefix.Of("/shop/"));
    private static readonly KeyFamily<string, long> Stock = Schema.Table<string, long>("stock/{item}", Codec.Int64);
    private static readonly SingleKey<string> Motto = Schema.Single("motto", Codec.Utf8);
    private static readonly SingleKey<string> Elsewhere =
        KeySchema.Under(KeyPrefix.Of("/other/")).Single("key", Codec.Utf8);

    private static readonly SingleKey<string> Hidden = Schema.Single("__ao__/mine", Codec.Utf8);

    [Fact]
    public async Task A_value_is_written_changed_and_deleted_and_each_answer_has_its_revision()
    {
        await using TestCluster cluster = await StartAsync(members: 1);
        TestMember member = await LeaderAsync(cluster);

        var put = Assert.IsType<WriteResult.Done>(await WriteAsync(cluster, member, m => m.PutAsync(Stock, "tea", 5)));
        var same = Assert.IsType<WriteResult.Done>(await WriteAsync(cluster, member, m => m.PutAsync(Stock, "tea", 5)));
        WriteResult more = await WriteAsync(
            cluster, member, m => m.UpdateAsync(Stock, "tea", old => Patch.Set(old.OrElse(0) + 2)));

        Assert.Equal(cluster.Find(Stock.At("tea").Key)!.CreateRevision, put.Revision);
        Assert.True(put.HasChanged);
        Assert.False(same.HasChanged);
        Assert.True(more.IsDone);
        Assert.Equal("7", cluster.Find(Stock.At("tea").Key)!.Value.ToStringUtf8());
        Assert.True((await WriteAsync(cluster, member, m => m.DeleteAsync(Stock, "tea"))).IsDone);
        Assert.Null(cluster.Find(Stock.At("tea").Key));
    }

    [Fact]
    public async Task The_reactor_with_the_longest_prefix_writes()
    {
        await using TestCluster cluster = await StartAsync(members: 1);
        TestMember member = await LeaderAsync(cluster);

        Assert.True((await WriteAsync(cluster, member, m => m.PutAsync(Stock, "tea", 5))).IsDone);
        Assert.True((await WriteAsync(cluster, member, m => m.PutAsync(Motto, "Tea first."))).IsDone);
        WriteResult nowhere = await WriteAsync(cluster, member, m => m.PutAsync(Elsewhere, "?"));

        Assert.Equal(
            ["stock", "shop"],
            member.Events.OfType<OrchestratorEvent.GroupSettled>().Select(settled => settled.Reactor));
        Assert.Equal("AO-ORC-0104", Assert.IsType<WriteResult.Refused>(nowhere).Code);
    }

    [Fact]
    public async Task What_a_change_throws_is_thrown_where_it_was_asked_and_a_refusal_has_its_code()
    {
        await using TestCluster cluster = await StartAsync(members: 1);
        TestMember member = await LeaderAsync(cluster);

        await Assert.ThrowsAsync<DivideByZeroException>(() => WriteAsync(
            cluster, member, m => m.UpdateAsync(Stock, "tea", old => Patch.Set(1 / old.OrElse(0)))));
        WriteResult soldOut = await WriteAsync(
            cluster, member, m => m.UpdateAsync(Stock, "tea", _ => Patch.Abort("SOLD-OUT", "There is no tea.")));

        Assert.Equal(new WriteResult.Refused("SOLD-OUT", "There is no tea."), soldOut);
        Assert.Equal("SOLD-OUT  There is no tea.", $"{soldOut}");
    }

    [Fact]
    public async Task A_value_that_is_too_large_is_refused_and_the_next_one_is_written()
    {
        await using TestCluster cluster = await StartAsync(members: 1);
        TestMember member = await LeaderAsync(cluster);

        WriteResult large = await WriteAsync(
            cluster, member, m => m.PutAsync(Motto, new string('!', 2 * 1024 * 1024)));

        Assert.Equal("AO-TXN-3005", Assert.IsType<WriteResult.Refused>(large).Code);
        Assert.True((await WriteAsync(cluster, member, m => m.PutAsync(Motto, "!"))).IsDone);
    }

    [Fact]
    public async Task A_stream_of_writes_on_the_leader_neither_waits_for_ticks_nor_starves_them()
    {
        await using Shop shop = await Shop.StartAsync(leader: reactor =>
            (reactor.TickInterval, reactor.Advanced.TickBurst) = (TimeSpan.FromMilliseconds(300), 1));
        Task[] callers = [.. Enumerable.Range(0, 4).Select(CallAsync)];

        for (long input = 1; input <= 3; input++)
        {
            await shop.Leader.AskAsync(new OrchestratorProtocol.SendInput(input));
            await shop.WaitAsync(0.35);
            Assert.Equal(input, shop.Inputs.Count);
        }

        Assert.All(Enumerable.Range(0, callers.Length), item => Assert.InRange(shop.StockOf(item), 100, 999));

        async Task CallAsync(int item)
        {
            for (long count = 1; count < 1000; count++)
            {
                await new MemberAsked(shop.Leader).PutAsync(Shop.Stock, item, count).ConfigureAwait(false);
            }
        }
    }

    [Theory]
    [InlineData(ReactorScope.Member)]
    [InlineData(ReactorScope.Unfenced)]
    public async Task A_job_saves_its_position_while_its_process_drains(ReactorScope scope)
    {
        await using TestCluster cluster = await TestCluster.StartAsync(members: 1, configure: o =>
            o.AddReactor("job", KeyPrefix.Of("/shop/"), () => new EndsWhenSaved(), scope));
        TestMember member = cluster.Members[0];
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        Task<IDrainReply> drain = member.Send(new OrchestratorProtocol.Drain());
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));

        WriteResult saved = await WriteAsync(cluster, member, m => m.PutAsync(Stock, "position", 2));
        await cluster.RunUntilAsync(() => drain.IsCompleted);

        Assert.True(saved.IsDone, $"{saved}");
        Assert.IsType<OrchestratorProtocol.Drained>(await drain);
    }

    [Fact]
    public async Task Every_member_can_be_asked()
    {
        await using TestCluster cluster = await StartAsync(members: 2);
        TestMember other = await FollowerAsync(cluster);

        var put = Assert.IsType<WriteResult.Done>(await WriteAsync(cluster, other, m => m.PutAsync(Stock, "tea", 5)));
        var same = Assert.IsType<WriteResult.Done>(await WriteAsync(cluster, other, m => m.PutAsync(Stock, "tea", 5)));
        WriteResult more = await WriteAsync(
            cluster, other, m => m.UpdateAsync(Stock, "tea", old => Patch.Set(old.OrElse(0) + 2)));

        Assert.Equal(cluster.Find(Stock.At("tea").Key)!.CreateRevision, put.Revision);
        Assert.False(same.HasChanged);
        Assert.True(more.IsDone);
        Assert.Equal("7", cluster.Find(Stock.At("tea").Key)!.Value.ToStringUtf8());
        Assert.True((await WriteAsync(cluster, other, m => m.DeleteAsync(Stock, "tea"))).IsDone);
        Assert.Null(cluster.Find(Stock.At("tea").Key));
        Assert.Empty(await OrdersAsync(cluster, other));
    }

    [Fact]
    public async Task No_update_is_lost_whichever_members_are_asked_at_once()
    {
        const int Each = 10;
        await using TestCluster cluster = await StartAsync(members: 3);
        await FollowerAsync(cluster);

        Task<WriteResult>[] updates =
        [
            .. from member in cluster.Members
               from _ in Enumerable.Range(0, Each)
               select new MemberAsked(member).UpdateAsync(Stock, "tea", old => Patch.Set(old.OrElse(0) + 1)).AsTask(),
        ];
        await cluster.RunUntilAsync(() => Array.TrueForAll(updates, update => update.IsCompleted));

        int done = (await Task.WhenAll(updates)).Count(result => result.IsDone);
        Assert.Equal(updates.Length, done);
        Assert.Equal($"{done}", cluster.Find(Stock.At("tea").Key)!.Value.ToStringUtf8());
    }

    [Fact]
    public async Task A_write_is_done_once_although_the_leader_dies()
    {
        await using TestCluster cluster = await StartAsync(members: 2);
        TestMember other = await FollowerAsync(cluster);
        await cluster.KillAsync(await cluster.LeaderAsync());

        WriteResult result = await WriteAsync(cluster, other, m => m.PutAsync(Stock, "tea", 5));

        Assert.True(result.IsDone, $"{result}");
        Assert.True(other.IsLeader);
        Assert.Equal(1, cluster.Find(Stock.At("tea").Key)!.Version);
    }

    [Fact]
    public async Task A_write_that_no_leader_takes_is_withdrawn()
    {
        await using TestCluster cluster = await StartAsync(members: 2);
        TestMember other = await FollowerAsync(cluster);
        TestMember leader = await cluster.LeaderAsync();
        Task<WriteResult> write = new MemberAsked(other).PutAsync(Stock, "tea", 5).AsTask();
        await other.AskAsync(new OrchestratorProtocol.Evict("test"));
        await cluster.KillAsync(leader);

        await cluster.RunUntilAsync(() => write.IsCompleted);

        Assert.Equal("AO-ORC-0109", Assert.IsType<WriteResult.Refused>(await write).Code);
        await other.AskAsync(new OrchestratorProtocol.CancelEvict());
        await LeaderAsync(cluster);
        Assert.Null(cluster.Find(Stock.At("tea").Key));
    }

    [Fact]
    public async Task What_the_leader_refuses_is_told_to_the_member_that_was_asked()
    {
        await using TestCluster cluster = await StartAsync(members: 2);
        TestMember other = await FollowerAsync(cluster);

        WriteResult hidden = await WriteAsync(cluster, other, m => m.PutAsync(Hidden, "?"));

        Assert.Equal("AO-TXN-3014", Assert.IsType<WriteResult.Refused>(hidden).Code);
        Assert.Empty(await OrdersAsync(cluster, other));
    }

    private static Task<TestCluster> StartAsync(int members) => TestCluster.StartAsync(members, configure: o =>
    {
        o.Advanced.AskTimeout = TimeSpan.FromMinutes(1);
        o.AddReactor("shop", KeyPrefix.Of("/shop/"), () => new Hosting.Teller())
            .AddReactor("stock", KeyPrefix.Of("/shop/stock/"), () => new Hosting.Teller());
    });

    private static async Task<TestMember> FollowerAsync(TestCluster cluster)
    {
        TestMember leader = await LeaderAsync(cluster);
        return cluster.Members.First(member => member != leader);
    }

    private static async Task<IEnumerable<string>> OrdersAsync(TestCluster cluster, TestMember member)
    {
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(21)); // The last answer goes with the lease of the mailbox.
        KeyRange all = KeyPrefix.Of("/shop/").Range;
        Task<RangeResponse> read = member.Etcd.Kv.RangeAsync(new RangeRequest { Key = all.Key, RangeEnd = all.End })
            .AsTask();
        await cluster.RunUntilAsync(() => read.IsCompleted);
        return (await read).Kvs.Select(kv => kv.Key.ToStringUtf8())
            .Where(key => key.Contains("__ao__/order/", StringComparison.Ordinal));
    }

    private static async Task<TestMember> LeaderAsync(TestCluster cluster)
    {
        TestMember leader = await cluster.LeaderAsync();
        await cluster.RunUntilAsync(() => leader.Events.OfType<OrchestratorEvent.TreeReady>().Count() == 2);
        return leader;
    }

    private static async Task<WriteResult> WriteAsync(
        TestCluster cluster, TestMember member, Func<IOrchestrator, ValueTask<WriteResult>> write)
    {
        Task<WriteResult> result = write(new MemberAsked(member)).AsTask();
        await cluster.RunUntilAsync(() => result.IsCompleted);
        return await result;
    }

    private sealed class EndsWhenSaved : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => snapshot.Get(Stock, "position").TryGet(out _)
            ? TickResult.Finish()
            : new TickResult.Continue([]) { RequeueAfter = TimeSpan.FromSeconds(1) };
    }
}
