using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Tests.Support;

namespace ActorOrchestrator.MySql.Tests.Client;

/// <summary>Goal: each row arrives once. Method: cut, freeze and restart what the client is connected to.</summary>
public sealed class ReconnectContract(BinlogServer fixture) : BinlogRig(fixture)
{
    [Theory]
    [InlineData(true, false)]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public async Task A_connection_lost_inside_a_transaction_leaves_no_gap_or_duplicate(bool byGtid, bool isSilent)
    {
        await RunAsync("CREATE TABLE a (n INT, b TEXT)");
        BinlogCheckpoint start = await EndAsync(byGtid);
        await RunAsync($"INSERT t VALUES (1); INSERT a SELECT n, REPEAT('x', 2000) FROM {Numbers} x; DROP TABLE a");
        long[] cuts = isSilent ? [200_000] : [200_000, 100_000, 30, 200_000, 400_000];
        await using var proxy = new BinlogProxy(Server.Port, isSilent, cuts);

        List<BinlogEvent> log = await ReadAsync(start, Following() with
        {
            Port = proxy.Port,
            StopAtEnd = true,
            HeartbeatPeriod = TimeSpan.FromMilliseconds(100),
        });

        Assert.Equal((await ReadAsync(start)).Story(), log.Story());
        Assert.Equal(257, log.Images().Count());
        Assert.True(proxy.Connections > cuts.Length);
    }

    [Fact]
    public async Task Reconnects_have_a_limit()
    {
        BinlogCheckpoint start = await EndAsync();
        await RunAsync("CREATE TABLE a (b LONGTEXT); INSERT a VALUES (REPEAT('x', 200000))");
        await using var proxy = new BinlogProxy(Server.Port, false, 100_000, 0, 0);
        BinlogOptions options = Following() with { Port = proxy.Port, ReconnectsMax = 2, StopAtEnd = true };

        await FailsAsync(BinlogErrorKind.ConnectionLost, "Check the", ReadAsync(start, options));

        Assert.Equal(3, proxy.Connections);
    }

    [Fact]
    public async Task Reading_continues_after_a_restart_but_on_another_server_only_by_gtid()
    {
        await using BinlogClient byGtid = await BinlogClient.ConnectAsync(Following());
        await using BinlogClient byFile = await BinlogClient.ConnectAsync(Following(), await EndAsync(byGtid: false));
        await Server.RestartAsync();
        await RunAsync("INSERT t VALUES (1)");
        Assert.Equal("[ >1 ]", (await UntilAsync<CommitEvent>(byGtid)).Story());
        Assert.Equal("[ >1 ]", (await UntilAsync<CommitEvent>(byFile)).Story());

        await Server.KillAsync();
        await Server.RestartAsync(["--server-id=99999"]);
        await RunAsync("INSERT t VALUES (2)");

        Assert.Equal("[ >2 ]", (await UntilAsync<CommitEvent>(byGtid)).Story());
        await FailsAsync(BinlogErrorKind.ServerChanged, "start by GTID", UntilAsync<CommitEvent>(byFile));
    }

    [Fact]
    public async Task An_idle_server_sends_heartbeats_with_its_position()
    {
        BinlogCheckpoint end = await EndAsync();
        BinlogOptions options = Following() with { HeartbeatPeriod = TimeSpan.FromMilliseconds(50) };
        await using BinlogClient client = await BinlogClient.ConnectAsync(options, end with { Position = null });

        while (client.Checkpoint.Position < end.Position)
        {
            Assert.IsType<HeartbeatEvent>(await client.ReadAsync(Patience));
        }

        Assert.Equal(end.Gtids, client.Checkpoint.Gtids);
        Assert.True(client.Checkpoint.Position <= (await EndAsync()).Position);
    }

    [Fact]
    public async Task A_cancelled_read_loses_nothing()
    {
        BinlogOptions options = Options() with { StopAtEnd = false, HeartbeatPeriod = TimeSpan.FromMinutes(5) };
        await using BinlogClient client = await BinlogClient.ConnectAsync(options, await EndAsync(byGtid: false));
        using var impatience = new CancellationTokenSource();
        Task waiting = client.ReadAsync(impatience.Token).AsTask();
        await Assert.ThrowsAsync<InvalidOperationException>(() => client.ReadAsync(Patience).AsTask());

        await impatience.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        await RunAsync("INSERT t VALUES (1)");

        Assert.Equal("[ >1 ]", (await UntilAsync<CommitEvent>(client)).Story());
        waiting = client.ReadAsync(Patience).AsTask();
        await client.DisposeAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
    }

    [Fact]
    public async Task A_semi_synchronous_commit_waits_until_the_caller_asks_for_more()
    {
        string prefix = "rpl_semi_sync_" + ByFlavor("master", "source");
        BinlogOptions options = Options() with { SemiSync = true, StopAtEnd = false };
        await FailsAsync(BinlogErrorKind.Unsupported, prefix, BinlogClient.ConnectAsync(options));
        await RunAsync($"SET GLOBAL {prefix}_timeout = 60000, GLOBAL {prefix}_enabled = ON");
        try
        {
            await using BinlogClient client = await BinlogClient.ConnectAsync(options);
            Task writing = RunAsync("INSERT t VALUES (1); INSERT t VALUES (2)");
            await UntilAsync<CommitEvent>(client);
            Assert.Equal("[ >2 ]", (await UntilAsync<CommitEvent>(client)).Story());
            Assert.Equal("1", (await Server.QueryAsync($"SHOW STATUS LIKE '{prefix}_yes_tx'"))[0][1]);

            _ = client.ReadAsync(Patience).AsTask();
            await writing;

            Assert.Equal("2", (await Server.QueryAsync($"SHOW STATUS LIKE '{prefix}_yes_tx'"))[0][1]);
        }
        finally
        {
            await Server.ExecuteAsync($"SET GLOBAL {prefix}_enabled = OFF");
        }
    }
}
