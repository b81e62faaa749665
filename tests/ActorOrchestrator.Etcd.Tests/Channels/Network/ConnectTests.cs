using System.Net;
using System.Net.Sockets;
using System.Text;
using ActorOrchestrator.Etcd.Channels.Network;
using ActorOrchestrator.Etcd.Tests.Channels.Network.Support;

namespace ActorOrchestrator.Etcd.Tests.Channels.Network;

/// <summary>
/// Goal: a connection that is not made ends the calls that wait for it as not sent, with a text that says what the peer
/// is.
/// Method: peers that are no etcd.
/// </summary>
public sealed class ConnectTests : IAsyncLifetime, IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly NetworkTransport _transport = new(new EtcdClientOptions { ConnectTimeout = RealTime.Patience });

    private EtcdEndpoint Endpoint => new("127.0.0.1", ((IPEndPoint)_listener.LocalEndpoint).Port, Tls: false);

    public Task InitializeAsync()
    {
        _listener.Start();
        return Task.CompletedTask;
    }

    public async Task DisposeAsync() => await _transport.DisposeAsync();

    public void Dispose() => _listener.Dispose();

    [Fact]
    public async Task A_port_where_nobody_listens_is_not_reached()
    {
        // Bound but not listening: nobody else gets the port meanwhile.
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        EtcdEndpoint nobody = Endpoint with { Port = ((IPEndPoint)socket.LocalEndPoint!).Port };

        CallEnd end = await _transport.Put(nobody).End;

        AssertNotReached(end, nobody, "");
        Assert.Equal(SocketError.ConnectionRefused, Assert.IsType<SocketException>(end.Cause).SocketErrorCode);
    }

    [Theory]
    [InlineData("HTTP/1.1 400 Bad Request\r\nX: y\r\n\r\n", "speak HTTP/2; it answered 'HTTP/1.1 400 Bad Request'")]
    [InlineData("\u0015\u0003\u0003\u0000\u0002\u0002\u0028", "speaks TLS: use https")]
    [InlineData("SSH-2.0-\u001b[2J", "it answered 'SSH-2.0-\\")]
    [InlineData("", "if it speaks TLS, use https://127.0.0.1:")]
    public async Task A_peer_that_speaks_something_else_is_named(string greeting, string text)
    {
        RecordingSink sink = _transport.Put(Endpoint);
        using Socket peer = await _listener.AcceptSocketAsync().Within();

        await peer.SendAsync(Encoding.Latin1.GetBytes(greeting));
        peer.Shutdown(SocketShutdown.Send);

        AssertNotReached(await sink.End, Endpoint, text);
    }

    [Fact]
    public async Task A_peer_that_closes_during_the_handshake_may_not_speak_TLS()
    {
        EtcdEndpoint secure = Endpoint with { Tls = true };
        RecordingSink sink = _transport.Put(secure);

        (await _listener.AcceptSocketAsync().Within()).Dispose();

        AssertNotReached(await sink.End, secure, "if it does not speak TLS, use http://127.0.0.1:");
    }

    [Theory]
    [InlineData(false, "the peer's HTTP/2 preface took longer than 00:00:02")]
    [InlineData(true, "TLS took longer than 00:00:02")]
    public async Task A_peer_that_accepts_and_stays_silent_gets_no_request(bool tls, string text)
    {
        await using var transport = new NetworkTransport(new EtcdClientOptions());
        EtcdEndpoint silent = Endpoint with { Tls = tls };

        AssertNotReached(await transport.Put(silent).End, silent, text);
    }

    [Fact]
    public async Task All_calls_that_wait_for_a_connection_end_with_it()
    {
        RecordingSink[] sinks = [.. Enumerable.Range(0, 3).Select(_ => _transport.Put(Endpoint))];
        using Socket peer = await _listener.AcceptSocketAsync().Within();

        await peer.SendAsync("HTTP/1.1 "u8.ToArray());

        Assert.All(await Task.WhenAll(sinks.Select(sink => sink.End)), end => AssertNotReached(end, Endpoint, "1.1"));
    }

    [Fact]
    public async Task Writes_leave_a_silent_endpoint_for_a_healthy_one()
    {
        await using KestrelPeer healthy = await KestrelPeer.StartAsync(KestrelPeer.EchoAsync);
        await using EtcdClient client = Enumerable.Range(0, 100).Select(Connect)
            .First(one => one.Status.Current == Endpoint);

        await Task.WhenAll(Enumerable.Range(0, 64).Select(_ => client.Kv.PutAsync(new PutRequest()).AsTask()));

        Assert.Equal(healthy.Endpoint, client.Status.Current);

        // The seed decides which endpoint is asked first.
        EtcdClient Connect(int seed) => new(new EtcdClientOptions
        {
            Endpoints = { Endpoint, healthy.Endpoint },
            CallDeadline = RealTime.Patience,
            Seed = seed,
        });
    }

    [Fact]
    public async Task Disposal_ends_calls_that_wait_for_a_connection_and_later_ones_as_not_sent()
    {
        RecordingSink waiting = _transport.Put(Endpoint);

        await _transport.DisposeAsync();

        EndAssert.NotReached(await waiting.End);
        EndAssert.NotReached(await _transport.Put(Endpoint with { Tls = true }).End);
    }

    private static void AssertNotReached(in CallEnd end, EtcdEndpoint endpoint, string text)
    {
        EndAssert.NotReached(end);
        Assert.StartsWith($"{endpoint} was not reached: ", end.Text, StringComparison.Ordinal);
        Assert.Contains(text, end.Text, StringComparison.Ordinal);
    }
}
