using ActorOrchestrator.Etcd.Channels.Network;

namespace ActorOrchestrator.Interop.Tests.Chaos;

/// <summary>A client that must leave no call behind.</summary>
internal sealed class WatchedClient : IAsyncDisposable
{
    private readonly NetworkTransport _transport;

    public WatchedClient(EtcdEndpoint endpoint, Action<EtcdClientOptions>? configure = null)
        : this([endpoint], configure)
    {
    }

    public WatchedClient(IEnumerable<EtcdEndpoint> endpoints, Action<EtcdClientOptions>? configure = null)
    {
        var options = new EtcdClientOptions { Seed = 1 };
        foreach (EtcdEndpoint endpoint in endpoints)
        {
            options.Endpoints.Add(endpoint);
        }

        configure?.Invoke(options);
        _transport = new NetworkTransport(options);
        Client = new EtcdClient(options, _transport);
    }

    public EtcdClient Client { get; }

    /// <summary>Closes the client, and looks whether anything is left.</summary>
    public async ValueTask DisposeAsync()
    {
        await Client.DisposeAsync();
        await RealTime.UntilAsync(
            () => Task.FromResult(Client.Status.CallsInFlight + _transport.OpenCalls is 0), () => "Calls are left.");
    }
}
