namespace ActorOrchestrator.TestSupport;

/// <summary>A real etcd, and the connection string with which an application reaches it.</summary>
public sealed class EtcdDeployment : IAsyncDisposable
{
    public const string Root = "root";

    /// <summary>The user that may read and write below one prefix only.</summary>
    public const string PrefixUser = "app";

    private const string Password = "secret";

    private readonly string _settings;

    private EtcdDeployment(ServerCluster cluster, string settings)
    {
        Cluster = cluster;
        _settings = settings;
    }

    public ServerCluster Cluster { get; }

    public string ConnectionString => ConnectionStringThrough(Cluster.Members.Select(member => member.ClientPort));

    /// <summary>Starts one member, without TLS or a login.</summary>
    public static async Task<EtcdDeployment> StartPlainAsync(EtcdBinary? binary = null) =>
        new(await ServerCluster.StartAsync(new() { Binary = binary ?? EtcdBinary.First }), settings: "");

    /// <summary>Starts what docs/operate/choosing-etcd.md recommends: three members of a current release, with TLS
    /// and a login for one prefix.</summary>
    public static async Task<EtcdDeployment> StartRecommendedAsync(string prefix = "/app/", string user = PrefixUser)
    {
        ServerCluster cluster = await ServerCluster.StartAsync(new()
        {
            Binary = EtcdBinary.Current,
            Members = 3,
            Election = TimeSpan.FromSeconds(1), // etcd's default.
            Tls = true,
            PeerTls = true,
            Flags = ["--peer-auto-tls", "--bcrypt-cost=4"], // Hashing passwords would starve short sessions.
        });
        try
        {
            string tls = $";CaFile={cluster.Members[0].Tls!.CaFile}";
            await using var client = TestClient.Connect($"Endpoints={cluster.Address}{tls}");
            await EnableLoginsAsync(client.Auth, KeyRange.Prefix(prefix));
            return new EtcdDeployment(cluster, $"{tls};User={user};Password={Password}");
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <param name="ports">Of proxies in front of the members.</param>
    public string ConnectionStringThrough(IEnumerable<int> ports)
    {
        EtcdEndpoint member = Cluster.Members[0].Endpoint;
        return $"Endpoints={string.Join(',', ports.Select(port => member with { Port = port }))}{_settings}";
    }

    public ValueTask DisposeAsync() => Cluster.DisposeAsync();

    private static async Task EnableLoginsAsync(IEtcdAuth auth, KeyRange keys)
    {
        var patient = new CallOptions { Deadline = RealTime.Patience };
        foreach (string name in (string[])[Root, PrefixUser])
        {
            await auth.UserAddAsync(new() { Name = name, Password = Password }, patient);
            await auth.RoleAddAsync(new() { Name = name }, patient);
            await auth.UserGrantRoleAsync(new() { User = name, Role = name }, patient);
        }

        var access = new Permission { PermType = Permission.Types.Type.Readwrite, Key = keys.Key, RangeEnd = keys.End };
        await auth.RoleGrantPermissionAsync(new() { Name = PrefixUser, Perm = access }, patient);
        await auth.EnableAsync(new(), patient);
    }
}
