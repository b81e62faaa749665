using ActorOrchestrator.Etcd.Tests.Contract;

namespace ActorOrchestrator.Interop.Tests.Chaos;

/// <summary>
/// Goal: a client of three members goes on when the one it talks to is gone: reads are repeated elsewhere, writes are
/// done once or reported, watches and sessions go on (etcd.md N1, N2, N4, X2; S9, S11).
/// Method: one member after the other is killed under load and started again; leadership of raft is moved. On a real
/// etcd, and on the embedded one.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class FailoverTests
{
    private const string Prefix = "/failover/";

    // A member that lost its leader finds another one in some election time-outs, on a busy machine in some more.
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(20);

    // Two members serve while the third starts, and should leave it some of the processor.
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(2);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task Each_member_may_go_and_come_back_under_load(bool isEmbedded)
    {
        using var unobserved = new UnobservedFailures();
        await using (ServerCluster cluster = await StartAsync(isEmbedded))
        {
            await using var writing = new WatchedClient(cluster.Address.Endpoints);
            await using var reading = new WatchedClient(cluster.Address.Endpoints);
            await RunAsync(cluster.Members, writing.Client, reading.Client);
        }

        unobserved.AssertNone();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_leadership_of_raft_moves_and_no_acknowledged_write_is_lost(bool isEmbedded)
    {
        await using ServerCluster cluster = await StartAsync(isEmbedded);
        await using var client = new WatchedClient(cluster.Address.Endpoints);
        await using var load = new Load(client.Client, Prefix, writers: 4, Deadline, Pause);
        for (int i = 0; i < 3; i++)
        {
            await load.MoreAsync(20, Fate.Acknowledged);
            await MoveLeaderAsync(client.Client, cluster.Members);
        }

        await load.MoreAsync(20, Fate.Acknowledged);
        await load.StopAsync();
        History.AssertFates(load.Fates, await History.ReadAsync(client.Client, Prefix, from: 2));
    }

    private static async Task RunAsync(ImmutableArray<ServerProcess> servers, EtcdClient writing, EtcdClient reading)
    {
        long from = (await writing.Kv.PutAsync($"{Prefix}begin", "begin")).Header.Revision + 1;
        await using WatchReader reader = await WatchReader.OpenAsync(
            reading, new(KeyRange.Prefix(Prefix)) { StartRevision = from });
        EtcdSession session = await writing.Lease.OpenSessionAsync(new() { Ttl = TimeSpan.FromSeconds(60) });
        await using var load = new Load(writing, Prefix, writers: 4, Deadline, Pause);
        foreach (ServerProcess server in servers)
        {
            await load.MoreAsync(20, Fate.Acknowledged);
            await server.KillAsync();

            // The reader's own member may be the one that is gone.
            for (int i = 0; i < 10; i++)
            {
                Assert.NotNull(await reading.Kv.GetAsync($"{Prefix}begin", new CallOptions { Deadline = Deadline }));
            }

            await load.MoreAsync(20, Fate.Acknowledged);
            await server.RestartAsync();
        }

        await load.StopAsync();
        List<string> history = await History.ReadAsync(reading, Prefix, from);
        long last = long.Parse(history[^1].Split(' ')[0], System.Globalization.CultureInfo.InvariantCulture);
        Assert.Equal(history, await History.ReadToAsync(reader, last));
        History.AssertFates(load.Fates, history);
        Assert.False(session.IsLost);
        Assert.Equal(SessionEnd.Revoked, await session.CloseAsync());
    }

    private static async Task MoveLeaderAsync(EtcdClient client, ImmutableArray<ServerProcess> servers)
    {
        ulong leader = (await client.Maintenance.StatusAsync()).Leader;
        MemberListResponse list = await client.Cluster.MemberListAsync();
        string url = list.Members.Single(member => member.ID == leader).ClientURLs[0];
        EtcdEndpoint endpoint = servers.Select(server => server.Endpoint)
            .Single(own => string.Equals(url, own.ToString(), StringComparison.Ordinal));
        ulong target = list.Members.First(member => member.ID != leader).ID;

        await client.Maintenance.MoveLeaderAsync(target, new CallOptions { Endpoint = endpoint, Deadline = Deadline });

        // Who does not lead cannot hand it on.
        EtcdException failure = await Assert.ThrowsAsync<EtcdException>(async () =>
            await client.Maintenance.MoveLeaderAsync(
                target, new CallOptions { Endpoint = endpoint, Deadline = Deadline, Repeat = RepeatRule.Never }));
        Assert.Equal("AO-ETC-0590", failure.Code);
    }

    private static Task<ServerCluster> StartAsync(bool isEmbedded) => ServerCluster.StartAsync(
        ServerProcessOptions.ThreeEmbedded with { Binary = isEmbedded ? EtcdBinary.Embedded : EtcdBinary.First });
}
