using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Tests.Reactors.Commands;

/// <summary>
/// Goal: whatever happens to the lease, the watch or the store under a mailbox, a command is done once or not at all,
/// and its sender is never told the wrong one.
/// Method: a simulated leader and follower. An increment shows how often it was done, and so does an input.
/// </summary>
public sealed class MailboxTests
{
    private static readonly FaultMatch Puts = new("Txn", Shop.Orders, Client: Shop.FollowerName);

    [Fact]
    public async Task A_mailbox_that_is_not_used_has_no_lease_and_no_key()
    {
        await using Shop shop = await Shop.StartAsync();
        Assert.Equal(2, await LeasesAsync(shop));

        await shop.OneAsync(shop.Put(1, 1));
        Assert.Equal(3, await LeasesAsync(shop));
        await shop.WaitAsync(21);

        Assert.Equal(2, await LeasesAsync(shop));
        Assert.Empty(await shop.MailAsync());
        Assert.True((await shop.OneAsync(shop.Put(1, 2))).IsDone);
    }

    [Fact]
    public async Task A_member_that_stops_takes_its_mailbox_along()
    {
        await using Shop shop = await Shop.StartAsync();
        await shop.OneAsync(shop.Put(1, 1));

        await shop.Cluster.StopAsync(shop.Follower);

        Assert.Equal(1, await LeasesAsync(shop));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_write_outlasts_the_loss_of_the_mailboxs_lease(bool whileItWaits)
    {
        await using Shop shop = await Shop.StartAsync();
        await shop.OneAsync(shop.Increment(1));
        await shop.Cluster.PauseAsync(shop.Leader);
        Task<WriteResult>? write = whileItWaits ? shop.Increment(1) : null;
        await shop.WaitAsync(1);

        shop.Cluster.Etcd.RevokeLease(shop.Letters[^1].Lease);
        write ??= shop.Increment(1);
        await shop.Cluster.ResumeAsync(shop.Leader);

        Assert.True((await shop.OneAsync(write)).IsDone);
        Assert.Equal(2, shop.StockOf(1));
    }

    [Theory]
    [InlineData(false, typeof(WriteResult.Done))]
    [InlineData(true, typeof(WriteResult.Unknown))]
    public async Task An_answer_that_the_watch_lost_to_compaction_is_read_or_unknown(bool isGone, Type expected)
    {
        await using Shop shop = await Shop.StartAsync();
        await shop.Cluster.PauseAsync(shop.Leader);
        Task<WriteResult> write = shop.Increment(1);
        await shop.WaitAsync(1);
        shop.Cluster.Etcd.Disconnect(Shop.FollowerName);
        shop.Cluster.Etcd.CutStreams(Shop.FollowerName);
        await shop.Cluster.ResumeAsync(shop.Leader);
        await shop.WaitAsync(0.1);
        if (isGone)
        {
            shop.Cluster.Etcd.RevokeLease(shop.Letters[^1].Lease);
        }

        shop.Cluster.Put(Shop.Stock, 2, 1);
        shop.Cluster.Put(Shop.Stock, 2, 2);
        shop.Cluster.Etcd.CompactAsAnotherClient();
        shop.Cluster.Etcd.Reconnect(Shop.FollowerName);
        await shop.WaitAsync(6);

        Assert.True(write.IsCompleted);
        Assert.IsType(expected, await write);
        Assert.True((await shop.OneAsync(shop.Increment(1))).IsDone);
        Assert.Equal(2, shop.StockOf(1));
    }

    [Fact]
    public async Task A_watch_that_waits_for_revisions_of_before_a_restore_is_replaced()
    {
        await using Shop shop = await Shop.StartAsync();
        await shop.OneAsync(shop.Increment(1));
        long backup = shop.Cluster.Etcd.Revision;
        for (int i = 0; i < 30; i++)
        {
            await shop.OneAsync(shop.Put(2, i));
        }

        shop.Cluster.Etcd.RestoreBackup(backup);
        await shop.Cluster.RestartAsync(shop.Leader);
        await shop.WaitAsync(15);
        await shop.Follower.AskAsync(new OrchestratorProtocol.Evict("It shall forward."));
        await shop.WaitAsync(1);
        Task<WriteResult> write = shop.Increment(1);
        await shop.WaitAsync(1);

        Assert.True(write.IsCompleted);
        Assert.True((await write).IsDone);
        Assert.Equal(2, shop.StockOf(1));
    }

    [Theory]
    [InlineData(LostAnswer.Reset)]
    [InlineData(LostAnswer.LeaderChanged)]
    public async Task A_command_whose_put_lost_its_response_is_done_once(LostAnswer how)
    {
        await using Shop shop = await Shop.StartAsync(
            faults: FaultPlan.None.With(new FaultTrigger.Call(1), new Fault.DropResponse(how), Puts));

        IInputReply reply = await shop.Follower.AskAsync(new OrchestratorProtocol.SendInput(7L));
        await shop.WaitAsync(1);

        Assert.IsType<OrchestratorProtocol.InputAccepted>(reply);
        Assert.Equal([7L], shop.Inputs);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_put_that_arrives_after_its_sender_has_the_outcome_does_nothing(bool isWithdrawn)
    {
        await using Shop shop = await Shop.StartAsync(o =>
            (o.SessionTtl, o.Advanced.AskTimeout) = (TimeSpan.FromMinutes(1), TimeSpan.FromSeconds(14)),
            faults: FaultPlan.None.With(new FaultTrigger.Call(1), new Fault.DropResponse(), Puts));
        if (isWithdrawn)
        {
            await shop.Cluster.PauseAsync(shop.Leader);
        }

        IInputReply reply = await shop.Follower.AskAsync(new OrchestratorProtocol.SendInput(7L));
        TxnRequest late = shop.Requests<TxnRequest>()
            .First(txn => txn.Success.Any(op => shop.Letters[0].Equals(op.RequestPut)));
        if (isWithdrawn)
        {
            await shop.Cluster.ResumeAsync(shop.Leader);
        }

        // The next letter clears answered keys away.
        await shop.OneAsync(shop.Put(1, 1));
        await Record.ExceptionAsync(() => shop.AskEtcdAsync(etcd => etcd.Kv.TxnAsync(late)));
        await shop.WaitAsync(1);

        Assert.Equal(isWithdrawn, reply is OrchestratorProtocol.Refused);
        Assert.Equal(isWithdrawn ? 0 : 1, shop.Inputs.Count);
    }

    private static async Task<int> LeasesAsync(Shop shop) =>
        (await shop.AskEtcdAsync(etcd => etcd.Lease.LeasesAsync())).Leases.Count;
}
