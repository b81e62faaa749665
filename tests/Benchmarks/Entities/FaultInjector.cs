using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.TestSupport;
using Benchmarks.Core;
using Benchmarks.Jobs;

namespace Benchmarks.Entities;

internal enum Fault
{
    KillHost,
    TerminateHost,
    FreezeHost,
    KillEtcdLeader,
    KillEtcdFollower,
    FreezeEtcdLeader,
    FreezeEtcdFollower,
}

/// <summary>Owns three host processes, and makes them and the members of etcd fail.</summary>
internal sealed class FaultInjector(EtcdDeployment etcd, Random random) : IDisposable
{
    private const int Hosts = 3;

    private readonly List<MemberProcess> _hosts = [];
    private int _started;

    /// <summary>Replaces the hosts that were ended. Fails if one has ended by itself.</summary>
    public async Task EnsureHostsAsync()
    {
        while (_hosts.Count < Hosts)
        {
            _hosts.Add(BankProgram.Start(new($"host{_started++}", etcd.ConnectionString) { ExpectsFaults = true }));
            await _hosts[^1].ResultAsync();
        }

        await Task.WhenAll(_hosts.Select(host => host.CallAsync(BankProgram.Ping)));
    }

    /// <summary>Returns when all processes run again.</summary>
    public async Task InjectAsync(Fault fault)
    {
        MemberProcess host = _hosts[random.Next(Hosts)];
        ServerProcess member = await FindMemberAsync(isLeader: fault is Fault.KillEtcdLeader or Fault.FreezeEtcdLeader);
        var outage = TimeSpan.FromSeconds(1 + (2 * random.NextDouble()));
        switch (fault)
        {
            case Fault.KillHost:
                Kill(host);
                break;
            case Fault.TerminateHost:
                await host.TerminateAsync();
                Kill(host);
                break;
            case Fault.FreezeHost:
                await FreezeAsync(host, BankHost.ShortSession + outage);
                break;
            case Fault.KillEtcdLeader or Fault.KillEtcdFollower:
                await member.KillAsync();
                await Task.Delay(outage);
                await member.RestartAsync();
                break;
            case Fault.FreezeEtcdLeader or Fault.FreezeEtcdFollower:
                member.Pause();
                await Task.Delay(outage);
                member.Resume();
                break;
        }

        await EnsureHostsAsync();
    }

    public void Dispose() => _hosts.ForEach(host => host.Dispose());

    private static async Task FreezeAsync(MemberProcess host, TimeSpan time)
    {
        // A frozen host would not notice that the benchmark was interrupted.
        EventHandler kill = (_, _) => host.Kill();
        AppDomain.CurrentDomain.ProcessExit += kill;
        Signals.Send(host.Id, Signals.Stop);
        await Task.Delay(time);
        Signals.Send(host.Id, Signals.Continue);
        AppDomain.CurrentDomain.ProcessExit -= kill;
    }

    private void Kill(MemberProcess host)
    {
        _hosts.Remove(host);
        host.Dispose();
    }

    private async Task<ServerProcess> FindMemberAsync(bool isLeader)
    {
        ServerProcess[] members = [.. etcd.Cluster.Members];
        random.Shuffle(members);
        int index = -1;
        await RealTime.UntilAsync(TryNextMemberAsync);
        return members[index];

        async Task<bool> TryNextMemberAsync()
        {
            index = (index + 1) % members.Length;

            // Only root may read a member's status.
            string asRoot = etcd.ConnectionStringThrough([members[index].ClientPort])
                .Replace($"User={EtcdDeployment.PrefixUser}", $"User={EtcdDeployment.Root}", StringComparison.Ordinal);
            await using var client = EtcdClient.Connect(asRoot);
            StatusResponse status = await client.Maintenance.StatusAsync(Store.Slow);
            return isLeader == (status.Leader == status.Header.MemberId);
        }
    }
}
