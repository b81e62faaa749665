using System.Net;
using ActorOrchestrator.Etcd.Tests.Contract;

namespace ActorOrchestrator.Interop.Tests.Watching;

/// <summary>
/// Goal: watches work behind etcd's own gRPC proxy, which answers creates out of order and requests for progress not at
/// all.
/// Method: <c>etcd grpc-proxy</c> before a real server.
/// </summary>
public sealed class GrpcProxyTests : IAsyncLifetime
{
    private const int Clients = 8;
    private const int WatchesOfOwn = 4;

    private ServerProcess _server = null!;
    private ToolProcess _proxy = null!;
    private EtcdEndpoint _endpoint = null!;

    public async Task InitializeAsync()
    {
        _server = await ServerProcess.StartAsync();
        _endpoint = new EtcdEndpoint(IPAddress.Loopback.ToString(), FreePorts.Take(1)[0], Tls: false);
        string[] flags = [$"--endpoints={_server.Endpoint.Authority}", $"--listen-addr={_endpoint.Authority}"];
        _proxy = ToolProcess.Start(EtcdBinary.First.Path, ["grpc-proxy", "start", .. flags]);
        await _proxy.LineAsync(
            line => line.Contains("started gRPC proxy", StringComparison.Ordinal), "the proxy was ready");
    }

    public async Task DisposeAsync()
    {
        await _proxy.DisposeAsync();
        await _server.DisposeAsync();
    }

    [Fact]
    public async Task Each_watch_gets_its_own_events()
    {
        await using EtcdClient writer = Connect();
        await using WatchReader known = await WatchReader.OpenAsync(writer, new(KeyRange.Prefix("/shared/")));

        await RealTime.Expect(
            Task.WhenAll(Enumerable.Range(0, Clients).Select(client => WatchAsync(writer, $"/{client}/"))),
            "the events of each watch");
    }

    [Fact]
    public async Task A_request_for_progress_gets_a_sign_of_life()
    {
        await using EtcdClient client = Connect();
        await using WatchReader reader = await WatchReader.OpenAsync(
            client, new(KeyRange.Prefix("/quiet/")) { ProgressNotify = true });

        for (int i = 0; i < 5; i++)
        {
            client.Watch.RequestProgress();
            Task<WatchBatch?> next = reader.NextAsync();
            await RealTime.Expect(next, "a sign of life");
            Assert.True((await next)!.IsProgress);
        }
    }

    // The proxy knows the shared keys already and answers for them first.
    private async Task WatchAsync(EtcdClient writer, string prefix)
    {
        string[] keys = [.. Enumerable.Range(0, WatchesOfOwn).Select(i => $"{prefix}{i}/"), "/shared/"];
        await using EtcdClient client = Connect();
        WatchReader[] readers = [.. keys.Select(key => new WatchReader(client.Watch.Open(new(KeyRange.Prefix(key)))))];
        await Task.WhenAll(readers.Select(reader => reader.Watcher.Created));
        foreach (string key in keys)
        {
            await writer.Kv.PutAsync($"{key}x", prefix);
        }

        for (int i = 0; i < keys.Length; i++)
        {
            Assert.Equal($"{keys[i]}x", (await readers[i].TakeAsync(1))[0].Kv.Key.ToText());
        }

        await client.DisposeAsync();
    }

    private EtcdClient Connect() => TestClient.Connect($"{_endpoint}");
}
