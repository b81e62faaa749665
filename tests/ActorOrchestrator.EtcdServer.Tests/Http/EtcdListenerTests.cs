using System.Net;
using System.Net.Sockets;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.EtcdServer.Tests.Http;

/// <summary>
/// Goal: one port speaks both versions of HTTP; addresses that cannot be used are refused by name; a stop ends what is
/// under way within its deadline.
/// Method: listeners on free ports.
/// </summary>
public sealed class EtcdListenerTests
{
    [Fact]
    public async Task One_port_speaks_HTTP_1_and_2()
    {
        await using WireServer server = await WireServer.StartAsync(new FakeServices());

        foreach (Version version in (Version[])[HttpVersion.Version11, HttpVersion.Version20])
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, "/version")
            {
                Version = version,
                VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            };
            using HttpResponseMessage response = await server.Http.SendAsync(request);

            Assert.Equal((version, HttpStatusCode.OK), (response.Version, response.StatusCode));
            Assert.Equal(
                """{"etcdserver":"3.6.17","etcdcluster":"3.6.0","storage":"3.6.0"}""",
                await response.Content.ReadAsStringAsync());
        }
    }

    [Fact]
    public async Task A_greeting_may_come_byte_by_byte()
    {
        await using WireServer server = await WireServer.StartAsync(new FakeServices());
        using RawPeer peer = await RawPeer.ConnectAsync(server.Listener.Endpoints[0]);

        await peer.SendAsync([.. RawPeer.Greeting.Select(value => new[] { value })]);
        await peer.SendAsync(RawPeer.Call(1, "/nothing", endsStream: true));

        Assert.Contains("malformed method name", (await peer.ReadAsync(1))!.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Several_addresses_are_served()
    {
        await using WireServer server = await WireServer.StartAsync(new FakeServices(), options => options with
        {
            Addresses = [new("127.0.0.1", 0, Tls: false), new("localhost", 0, Tls: false), new("127.0.0.2", 0, false)],
        });

        Assert.Equal(3, server.Listener.Endpoints.Select(endpoint => endpoint.Port).Distinct().Count());
        foreach (EtcdEndpoint endpoint in server.Listener.Endpoints)
        {
            await using var client = TestClient.Connect(endpoint.ToString());
            await client.Kv.PutAsync(new PutRequest());
        }
    }

    [Fact]
    public async Task A_port_that_is_taken_is_refused_by_name()
    {
        await using WireServer server = await WireServer.StartAsync(new FakeServices());

        ServerException refused = await Assert.ThrowsAsync<ServerException>(
            () => WireServer.StartAsync(new FakeServices(), options => options with
            {
                Addresses = [new("127.0.0.1", 0, Tls: false), server.Listener.Endpoints[0]],
            }));

        Assert.Equal("AO-SRV-7202", refused.Code);
        Assert.Contains(server.Url, refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("db1.example.org", false, "AO-SRV-7202")]
    [InlineData("127.0.0.1", true, "AO-SRV-7203")]
    public async Task An_address_that_cannot_be_served_is_refused(string host, bool tls, string code)
    {
        ServerException refused = await Assert.ThrowsAsync<ServerException>(
            () => WireServer.StartAsync(new FakeServices(), options => options with
            {
                Addresses = [new(host, 0, tls)],
            }));

        Assert.Equal(code, refused.Code);
    }

    [Fact]
    public async Task Calls_that_are_under_way_end_when_the_server_stops()
    {
        var begun = new TaskCompletionSource();
        await using WireServer server = await WireServer.StartAsync(new FakeServices
        {
            OnCall = async (_, _, call) =>
            {
                begun.SetResult();
                await new TaskCompletionSource().Task.WaitAsync(call.Cancelled);
                return default;
            },
        });
        Task<GrpcAnswer> call = server.CallAsync("/etcdserverpb.KV/Put", WireServer.Frames(new PutRequest()));
        await begun.Task;

        await server.Listener.StopAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(("14", "etcdserver: server stopped"), ((await call).Status, (await call).Message));
        using var again = new TcpClient();
        await Assert.ThrowsAsync<SocketException>(
            () => again.ConnectAsync(IPAddress.Loopback, server.Listener.Endpoints[0].Port));
    }

    [Fact]
    public async Task Connections_that_do_not_end_are_cut_at_the_deadline()
    {
        var begun = new TaskCompletionSource();
        var never = new TaskCompletionSource();
        await using WireServer server = await WireServer.StartAsync(new FakeServices
        {
            OnStream = (_, _, _) =>
            {
                begun.SetResult();
                return never.Task;
            },
        });
        using RawPeer peer = await RawPeer.ConnectAsync(server.Listener.Endpoints[0]);
        await peer.SendAsync(RawPeer.Greeting, RawPeer.Call(1, "/etcdserverpb.Watch/Watch"));
        await begun.Task;

        Task stopping = server.Listener.StopAsync(TimeSpan.Zero);
        await peer.ReadToEndAsync();

        never.SetResult();
        await stopping;
    }

    [Fact]
    public async Task A_connection_above_the_limit_waits_for_a_place()
    {
        await using WireServer server = await WireServer.StartAsync(
            new FakeServices(), options => options with { MaxConnections = 1 });
        byte[] request = "GET /version HTTP/1.0\r\n\r\n"u8.ToArray();
        using RawPeer first = await RawPeer.ConnectAsync(server.Listener.Endpoints[0]);
        using RawPeer second = await RawPeer.ConnectAsync(server.Listener.Endpoints[0]);

        await second.SendAsync(request);
        Task<byte[]> answer = second.ReadToEndAsync();
        await first.SendAsync(request);
        await first.ReadToEndAsync();
        first.Dispose();

        Assert.EndsWith("}", System.Text.Encoding.UTF8.GetString(await answer), StringComparison.Ordinal);
    }
}
