using ActorOrchestrator.EtcdServer.Hosting;
using ActorOrchestrator.EtcdServer.Tests.Http;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.EtcdServer.Tests.Peers;

/// <summary>Servers in this process, with temporary folders, which reach each other on free loopback ports.</summary>
internal sealed class SocketCluster(string scheme = "http") : IAsyncDisposable
{
    private readonly List<IAsyncDisposable> _started = [];
    private readonly Dictionary<string, string> _urls = new(StringComparer.Ordinal);

    /// <summary>A free port for a test whose own client speaks HTTP.</summary>
    public static EtcdEndpoint Plain { get; } = new("127.0.0.1", 0, Tls: false);

    public PemFolder Folder { get; } = new();

    public RecordingLog Log { get; } = new();

    public static Task ReadyAsync(params EmbeddedEtcd[] servers) =>
        Task.WhenAll(servers.Select(server => server.Ready)).WaitAsync(RealTime.Patience);

    /// <summary>Where a member is called; the same each time.</summary>
    public string UrlOf(string name)
    {
        if (!_urls.TryGetValue(name, out string? url))
        {
            _urls[name] = url = $"{scheme}://127.0.0.1:{FreePorts.Take(1)[0]}";
        }

        return url;
    }

    /// <summary>Starts a member of an initial cluster, such as <c>a,b,c</c>.</summary>
    public async Task<EmbeddedEtcd> StartAsync(string name, string cluster, Action<EtcdServerOptions>? change = null)
    {
        var options = new EtcdServerOptions
        {
            Name = name,
            DataDir = Folder.PathOf(name),
            Durability = Durability.None,
            HeartbeatInterval = TimeSpan.FromMilliseconds(50),
            ElectionTimeout = TimeSpan.FromMilliseconds(500),
            InitialAdvertisePeerUrls = { [0] = UrlOf(name) },
            ListenClientUrls = { [0] = Plain with { Tls = scheme is "https" } },
            Log = Log,
        };
        foreach (string member in cluster.Split(','))
        {
            options.InitialCluster.Add($"{member}={UrlOf(member)}");
        }

        change?.Invoke(options);
        EmbeddedEtcd server = await EmbeddedEtcd.StartAsync(options);
        _started.Add(server);
        return server;
    }

    public EtcdClient Connect(EmbeddedEtcd server)
    {
        EtcdClient client = TestClient.Connect($"{server.Address!.Endpoints[0]}");
        _started.Insert(0, client);
        return client;
    }

    /// <summary>Waits for a line of any member's log.</summary>
    public Task LoggedAsync(int eventId, string text) => RealTime.UntilAsync(
        () => Log.Of(eventId).Any(line => line.Contains(text, StringComparison.Ordinal)),
        () => string.Join('\n', Log.Of(eventId)), what: $"a line with '{text}'");

    public async ValueTask DisposeAsync()
    {
        foreach (IAsyncDisposable started in _started)
        {
            await started.DisposeAsync();
        }

        Folder.Dispose();
    }
}
