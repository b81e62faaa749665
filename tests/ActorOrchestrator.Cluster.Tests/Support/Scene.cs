using ActorOrchestrator.EtcdServer;
using Akka.Hosting;

namespace ActorOrchestrator.Cluster.Tests.Support;

/// <summary>An embedded etcd for one test, and the nodes that the test starts on it.</summary>
public abstract class Scene : IAsyncLifetime
{
    private readonly List<Node> _nodes = [];
    private EmbeddedEtcd _server = null!;

    /// <summary>The test's own client, which no fault reaches.</summary>
    protected EtcdClient Etcd { get; private set; } = null!;

    protected string Endpoint => $"{_server.Address}";

    public virtual async Task InitializeAsync()
    {
        _server = await EmbeddedEtcd.StartAsync();
        Etcd = TestClient.Connect(Endpoint);
    }

    public virtual async Task DisposeAsync()
    {
        await Task.WhenAll(_nodes.Select(node => node.DisposeAsync().AsTask()));
        await Etcd.DisposeAsync();
        await _server.DisposeAsync();
    }

    internal async Task<Node> StartAsync(Action<AkkaConfigurationBuilder>? configure = null, TimeProvider? clock = null)
    {
        var node = new Node(_server.Address!.Endpoints[0].Port, configure ?? (_ => { }), clock);
        lock (_nodes)
        {
            _nodes.Add(node);
        }

        await node.StartAsync();
        return node;
    }

    protected async Task<KeyValue[]> KeysAsync(string prefix) =>
        [.. (await Etcd.Kv.GetAsync(KeyRange.Prefix(prefix))).Kvs];
}
