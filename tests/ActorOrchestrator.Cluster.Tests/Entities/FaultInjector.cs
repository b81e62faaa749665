namespace ActorOrchestrator.Cluster.Tests.Entities;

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
internal sealed class FaultInjector(EtcdDeployment etcd, Random random) : IAsyncDisposable
{
    private const int Hosts = 3;

    private readonly List<ToolProcess> _hosts = [];
    private int _started;

    /// <summary>Replaces the hosts that were ended. Fails if one has ended by itself.</summary>
    public async Task EnsureHostsAsync()
    {
        int running = _hosts.Count;
        while (_hosts.Count < Hosts)
        {
            _hosts.Add(BankHost.StartProcess($"host{_started++}", etcd.ConnectionString));
        }

        await Task.WhenAll(_hosts.Skip(running).Select(BankHost.UntilStartedAsync));
        if (_hosts.Find(host => host.HasExited) is { } ended)
        {
            Assert.Fail($"A host has ended with {ended.ExitCode}:\n{ended.Output}");
        }
    }

    /// <summary>Returns when all processes run again.</summary>
    public async Task InjectAsync(Fault fault)
    {
        ToolProcess host = _hosts[random.Next(Hosts)];
        ServerProcess member = await FindMemberAsync(isLeader: fault is Fault.KillEtcdLeader or Fault.FreezeEtcdLeader);
        var outage = TimeSpan.FromSeconds(1 + (2 * random.NextDouble()));
        switch (fault)
        {
            case Fault.KillHost:
                await KillAsync(host);
                break;
            case Fault.TerminateHost:
                host.Signal(Signals.Terminate);
                await host.EndAsync("the end of a host after SIGTERM");
                await KillAsync(host);
                break;
            case Fault.FreezeHost:
                host.Signal(Signals.Stop);
                await RealTime.DelayAsync(BankHost.SessionTtl + outage);
                host.Signal(Signals.Continue);
                break;
            case Fault.KillEtcdLeader or Fault.KillEtcdFollower:
                await member.KillAsync();
                await RealTime.DelayAsync(outage);
                await member.RestartAsync();
                break;
            case Fault.FreezeEtcdLeader or Fault.FreezeEtcdFollower:
                member.Pause();
                await RealTime.DelayAsync(outage);
                member.Resume();
                break;
        }

        await EnsureHostsAsync();
    }

    public async ValueTask DisposeAsync()
    {
        while (_hosts.Count > 0)
        {
            await KillAsync(_hosts[0]);
        }
    }

    private async Task KillAsync(ToolProcess host)
    {
        _hosts.Remove(host);
        await host.DisposeAsync();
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
            await using var client = TestClient.Connect(asRoot);
            StatusResponse status = await client.Maintenance.StatusAsync(new() { Deadline = RealTime.Patience });
            return isLeader == (status.Leader == status.Header.MemberId);
        }
    }
}
