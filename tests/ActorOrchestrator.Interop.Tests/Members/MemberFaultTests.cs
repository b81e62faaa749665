using ActorOrchestrator.Etcd.Tests.Contract;
using ActorOrchestrator.Interop.Tests.Chaos;
using Xunit.Abstractions;

namespace ActorOrchestrator.Interop.Tests.Members;

/// <summary>
/// Goal: whatever happens to one of three members, every acknowledged write is there once, a former leader answers
/// with no old value, and all members end with the same history.
/// Method: three <c>ao etcd</c> under writers, each behind a proxy for its peers. Every round has one fault; CI runs
/// each fault once, AO_LONG=1 runs 50 rounds.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class MemberFaultTests(ITestOutputHelper log) : IAsyncLifetime
{
    private const string Prefix = "/faults/";
    private const string Probe = "/probe";
    private const int Puts = 30;
    private const int Reads = 20;

    private static readonly TimeSpan Standstill = TimeSpan.FromSeconds(5);

    // A put through a member that hears nothing ends soon, and its writer turns to another member.
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(2);

    private readonly Dictionary<int, TcpProxy> _proxies = [];
    private ServerCluster _cluster = null!;
    private int _probes;

    public async Task InitializeAsync() => _cluster = await ServerCluster.StartAsync(
        ServerProcessOptions.ThreeEmbedded with
        {
            AdvertisedPeerPort = port => (_proxies[port] = new TcpProxy(port)).Port,
            Flags = ["--snapshot-count=500"],
        });

    public async Task DisposeAsync()
    {
        await _cluster.DisposeAsync();
        await Task.WhenAll(_proxies.Values.Select(proxy => proxy.DisposeAsync().AsTask()));
    }

    [Fact]
    public async Task No_fault_of_one_member_loses_a_write_or_shows_an_old_value()
    {
        Func<ServerProcess, Task>[] faults =
        [
            KillAsync, StandStillAsync, DeafenAsync, leader => KillAsync(Others(leader)[0]),
            leader => DeafenAsync(Others(leader)[^1]),
        ];
        await using var client = new WatchedClient(_cluster.Address.Endpoints);
        await using var load = new Load(client.Client, Prefix, writers: 8, Deadline, Load.Gentle);
        int rounds = TestRun.IsLong ? 50 : faults.Length;
        for (int round = 0; round < rounds; round++)
        {
            await load.MoreAsync(Puts, Fate.Acknowledged);
            await faults[round % faults.Length](await _cluster.LeaderAsync());
        }

        await load.MoreAsync(Puts, Fate.Acknowledged);
        await load.StopAsync();
        await _cluster.LeaderAsync();
        History.AssertFates(load.Fates, await History.ReadAsync(client.Client, Prefix, from: 1));
        await _cluster.AssertEqualAsync();
        log.WriteLine($"{rounds} rounds, puts: {string.Join(", ", load.Fates.CountBy(put => put.Value))}");
    }

    private async Task KillAsync(ServerProcess victim)
    {
        await victim.KillAsync();
        string value = await PutWithoutAsync(victim);
        await victim.RestartAsync();

        await using EtcdClient back = Connect(victim);
        Assert.Equal(value, await GetAsync(back));
    }

    private async Task StandStillAsync(ServerProcess leader)
    {
        await using EtcdClient own = Connect(leader);
        await GetAsync(own);
        leader.Pause();
        var standstill = Task.Delay(Standstill, RealTime.Clock);
        string value = await PutWithoutAsync(leader);

        // They wait in its socket, and it finds them before it hears of the next leader.
        Task<string?>[] reads = [.. Enumerable.Range(0, Reads).Select(_ => GetAsync(own))];
        _proxies[leader.PeerPort].Up.Pause();
        await standstill;
        leader.Resume();
        await ServerCluster.StatusAsync(leader);
        _proxies[leader.PeerPort].Up.Resume();

        Assert.All(await Task.WhenAll(reads), read => Assert.Equal(value, read));
    }

    /// <summary>It can still send, and hears nothing.</summary>
    private async Task DeafenAsync(ServerProcess victim)
    {
        await using EtcdClient own = Connect(victim);
        string? old = await GetAsync(own);
        _proxies[victim.PeerPort].Up.Pause();
        string value = await PutWithoutAsync(victim);

        Task<string?> read = GetAsync(own);
        RangeResponse local = await own.Kv.RangeAsync(new() { Key = KeyRange.Single(Probe).Key, Serializable = true });
        Assert.Equal(old, local.Kvs.SingleOrDefault()?.Value.ToText());
        _proxies[victim.PeerPort].Up.Resume();

        Assert.Equal(value, await read);
    }

    /// <summary>The other two acknowledge a new value by themselves.</summary>
    private async Task<string> PutWithoutAsync(ServerProcess victim)
    {
        await using EtcdClient others = Connect(Others(victim));
        string value = $"{++_probes}";
        await others.Kv.PutAsync(
            Probe, value, options: new() { Deadline = RealTime.Patience, Repeat = RepeatRule.Idempotent });
        return value;
    }

    private ServerProcess[] Others(ServerProcess member) => [.. _cluster.Members.Remove(member)];

    private static async Task<string?> GetAsync(EtcdClient etcd) =>
        (await etcd.Kv.GetAsync(Probe, new CallOptions { Deadline = RealTime.Patience }))?.Value.ToText();

    private static EtcdClient Connect(params ServerProcess[] members) =>
        TestClient.Connect(string.Join(',', members.Select(member => member.Endpoint)));
}
