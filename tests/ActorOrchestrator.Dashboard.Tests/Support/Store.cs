using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Dashboard.Tests.Support;

/// <summary>An etcd in this process, on a free port, with a temporary folder for it and for the test.</summary>
internal sealed class Store : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-dashboard-");
    private EmbeddedEtcd? _server;

    private Store() => Etcd = TestClient.Connect(Address);

    public string Address { get; } = $"http://127.0.0.1:{FreePorts.Take(1)[0]}";

    public string Folder => _folder.FullName;

    public IEtcdClient Etcd { get; }

    public static async Task<Store> StartAsync()
    {
        var store = new Store();
        await store.ResumeAsync();
        return store;
    }

    public async Task ResumeAsync()
    {
        var options = new EtcdServerOptions { DataDir = Path.Combine(Folder, "etcd") };
        options.ListenClientUrls.Clear();
        options.ListenClientUrls.Add(EtcdEndpoint.Parse(Address));
        _server = await EmbeddedEtcd.StartAsync(options);
    }

    public async Task StopAsync()
    {
        await (_server?.DisposeAsync() ?? ValueTask.CompletedTask);
        _server = null;
    }

    /// <summary>The leader's key in the election.</summary>
    public async Task<KeyValue> LeaderAsync(string root) =>
        (await Etcd.Kv.GetAsync(KeyRange.Prefix($"{root}__ao__/owner/"))).Kvs.MinBy(key => key.CreateRevision)!;

    /// <summary>A member of the cluster <c>/shop/</c>, whose one reactor only reads numbers below
    /// <c>stock/</c>.</summary>
    public Task<App> JoinAsync(string name, Action<DashboardOptions>? configure = null) =>
        App.StartAsync((builder, address) =>
        {
            Join(builder.Services, name, address);
            builder.Services.AddActorOrchestratorDashboard(configure);
        });

    public void Join(IServiceCollection services, string name, string address) =>
        services.AddActorOrchestrator("shop", o =>
        {
            (o.MemberId, o.Advanced.Address, o.Advanced.RestartInterval) = (name, address, TimeSpan.FromSeconds(1));
            o.UseEtcd(Address).AddReactor<Idler>(KeyPrefix.Of("/shop/"));
        });

    /// <summary>A dashboard outside the cluster.</summary>
    public Task<App> WatchAsync(string root, Action<DashboardOptions>? configure = null, string? address = null) =>
        App.StartAsync(
            (builder, _) => builder.Services.AddSingleton(Etcd).AddActorOrchestratorDashboard(o =>
            {
                (o.Root, o.AlwaysPoll) = (root, true);
                configure?.Invoke(o);
            }),
            address: address);

    public async ValueTask DisposeAsync()
    {
        await Etcd.DisposeAsync();
        await StopAsync();
        _folder.Delete(recursive: true);
    }

    internal sealed class Idler : IReactor
    {
        private static readonly KeyFamily<string, long> Stock =
            KeySchema.Under(KeyPrefix.Of("/shop/")).Table<string, long>("stock/{item}", Codec.Int64);

        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            _ = snapshot.All(Stock).Count();
            return TickResult.Commit([]);
        }
    }
}
