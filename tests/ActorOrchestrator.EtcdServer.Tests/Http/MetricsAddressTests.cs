using System.Net;
using System.Net.Sockets;
using ActorOrchestrator.EtcdServer.Grpc;

namespace ActorOrchestrator.EtcdServer.Tests.Http;

/// <summary>
/// Goal: an address for metrics answers probes and scrapers, whatever the clients do, and never serves the API.
/// Method: a listener with both kinds of address, on free ports.
/// </summary>
public sealed class MetricsAddressTests
{
    private static readonly EtcdEndpoint Free = new("127.0.0.1", 0, Tls: false);

    [Theory]
    [InlineData("/livez", "127.0.0.1:2381")]
    [InlineData("/readyz", "[::1]:2381")]
    [InlineData("/health?exclude=NOSPACE&serializable=true", "localhost")]
    [InlineData("/metrics", "node1.example.org:2381")]
    public async Task Its_pages_are_served_under_any_name(string path, string host)
    {
        await using WireServer server = await StartAsync();
        server.Http.DefaultRequestHeaders.Host = host;

        using HttpResponseMessage answer = await server.Http.GetAsync(UrlOf(server, path));

        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    [Fact]
    public async Task Neither_grpc_nor_the_gateway_is_served_there()
    {
        await using WireServer server = await StartAsync();
        using var json = new StringContent("{}");

        using HttpResponseMessage gateway = await server.Http.PostAsync(UrlOf(server, "/v3/kv/range"), json);
        GrpcAnswer grpc = await server.CallAsync(
            UrlOf(server, EtcdMethods.Range.Path), WireServer.Frames(new RangeRequest()));

        Assert.Equal((HttpStatusCode.NotFound, HttpStatusCode.NotFound), (gateway.StatusCode, grpc.Http));
        Assert.Equal(0, server.State.Metrics.Grpc.StartedOf(ServedMethods.Find(EtcdMethods.Range.Path)!));
    }

    [Fact]
    public async Task A_probe_is_answered_while_clients_have_all_their_places()
    {
        await using WireServer server = await StartAsync(clientsMax: 1);
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, server.Listener.Endpoints[0].Port);
        await client.GetStream().WriteAsync("GET /version HTTP/1.1\r\nHost: db1\r\n\r\n"u8.ToArray());
        await client.GetStream().ReadExactlyAsync(new byte[1]);

        Assert.Equal("ok\n", await server.Http.GetStringAsync(UrlOf(server, "/livez")));
    }

    [Fact]
    public async Task A_server_for_clients_in_its_process_can_have_one()
    {
        var url = Free with { Port = FreePorts.Take(1)[0] };
        var options = new EtcdServerOptions { ListenMetricsUrls = { url } };
        options.ListenClientUrls.Clear();
        await using EmbeddedEtcd server = await EmbeddedEtcd.StartAsync(options);
        using var http = new HttpClient();

        Assert.Equal("ok\n", await http.GetStringAsync($"{url}/readyz"));
        Assert.Null(server.Address);
    }

    private static string UrlOf(WireServer server, string path) => $"{server.Listener.MetricsEndpoints[0]}{path}";

    private static Task<WireServer> StartAsync(int clientsMax = 100) => WireServer.StartAsync(
        new FakeServices { OnCall = (_, _, _) => new(new Reply(new RangeResponse())) },
        options => options with { MetricsAddresses = [Free], HostWhitelist = ["db1"], MaxConnections = clientsMax });
}
