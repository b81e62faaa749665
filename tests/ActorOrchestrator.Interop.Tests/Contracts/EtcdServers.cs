using ActorOrchestrator.Etcd.Tests.Contract;

namespace ActorOrchestrator.Interop.Tests.Contracts;

/// <summary>One server of each program under test, shared by the tests of a class, which run one after the
/// other.</summary>
public class EtcdServers : IAsyncLifetime
{
    private readonly List<Running> _servers = [];
    private int _tests;

    /// <summary>Three embedded members, of which a follower is tested.</summary>
    protected static ServerProcessOptions ThreeMembers => new() { Binary = EtcdBinary.Embedded, Members = 3 };

    protected virtual IEnumerable<ServerProcessOptions> Clusters =>
        EtcdBinary.All.Select(binary => new ServerProcessOptions { Binary = binary });

    /// <summary>Runs a test on one server after the other.</summary>
    public async Task RunAsync(Func<EtcdUnderTest, Task> test)
    {
        string prefix = $"/{++_tests}/";
        foreach (Running running in _servers)
        {
            await using var etcd = new RealEtcd(running.Server, running.Version, running.Proxy, prefix);
            try
            {
                await RealTime.Expect(test(etcd), "the test");
            }
            catch (Exception failure) when (_servers.Count > 1)
            {
                throw new InvalidOperationException(
                    $"On etcd {running.Version}, {running.Cluster.Members.Length} members: {failure.Message}", failure);
            }
        }
    }

    public async Task InitializeAsync()
    {
        foreach (ServerProcessOptions options in Clusters)
        {
            // At the default cost, hashing a password on a busy machine can outlast the deadline of the call.
            ServerCluster cluster = await ServerCluster.StartAsync(options with { Flags = ["--bcrypt-cost=4"] });
            ServerProcess leader = await cluster.LeaderAsync();

            // A follower has the longer way: it forwards what it cannot answer.
            ServerProcess server = cluster.Members.FirstOrDefault(member => member != leader) ?? leader;
            var proxy = new TcpProxy(server.ClientPort);
            var running = new Running(cluster, server, proxy, new Version());
            _servers.Add(running);
            await using var etcd = new RealEtcd(server, running.Version, proxy, "/");
            StatusResponse status = await etcd.Client.Maintenance.StatusAsync();
            _servers[^1] = running with { Version = Version.Parse(status.Version) };
        }
    }

    public async Task DisposeAsync()
    {
        foreach (Running running in _servers)
        {
            await running.Proxy.DisposeAsync();
            await running.Cluster.DisposeAsync();
        }
    }

    private sealed record Running(ServerCluster Cluster, ServerProcess Server, TcpProxy Proxy, Version Version);
}

/// <summary>For contracts that restart the server: they always run on three members too.</summary>
public sealed class RestartedServers : EtcdServers
{
    protected override IEnumerable<ServerProcessOptions> Clusters => [.. base.Clusters, ThreeMembers];
}

/// <summary>For the other contracts on three members, which share one cluster.</summary>
public sealed class FollowerServer : EtcdServers
{
    protected override IEnumerable<ServerProcessOptions> Clusters => [ThreeMembers];
}
