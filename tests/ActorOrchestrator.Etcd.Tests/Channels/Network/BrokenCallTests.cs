using ActorOrchestrator.Etcd.Channels.Network;
using ActorOrchestrator.Etcd.Tests.Channels.Network.Support;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ActorOrchestrator.Etcd.Tests.Channels.Network;

/// <summary>
/// Goal: a call that breaks says truthfully whether it was sent, and is never repeated once it may have been processed.
/// These tests also notice if gRPC for .NET changes the texts by which <see cref="GrpcEnds"/> knows its statuses.
/// Method: Kestrel, which misbehaves; a proxy that goes silent.
/// </summary>
public sealed class BrokenCallTests : IAsyncLifetime
{
    private const int InternalError = 2;
    private const int RefusedStream = 7;

    private readonly NetworkTransport _transport = new(new EtcdClientOptions
    {
        ConnectTimeout = RealTime.Patience,
        MaxReceiveBytes = 100,
    });

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _transport.DisposeAsync();

    [Theory]
    [InlineData("reset", CallFailure.Lost)]
    [InlineData("no status", CallFailure.Lost)]
    [InlineData("no message", CallFailure.Lost)]
    [InlineData("too large", CallFailure.TooLarge)]
    [InlineData("404", CallFailure.NotGrpc)]
    [InlineData("502", CallFailure.Lost)]
    public async Task A_broken_answer_leaves_the_request_in_doubt(string fault, CallFailure failure)
    {
        int requests = 0;
        await using KestrelPeer peer = await KestrelPeer.StartAsync(async context =>
        {
            await context.Request.Body.CopyToAsync(Stream.Null);
            Interlocked.Increment(ref requests);
            await BreakAsync(context, fault);
        });

        CallEnd end = await _transport.Put(peer.Endpoint).End;

        Assert.Equal((SendState.MaybeSent, failure, 1), (end.Sent, end.Failure, requests));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_refused_call_is_sent_again_and_a_refused_stream_ends(bool isStream)
    {
        int requests = 0;
        await using KestrelPeer peer = await KestrelPeer.StartAsync(async context =>
        {
            if (Interlocked.Increment(ref requests) > 1)
            {
                await KestrelPeer.EchoAsync(context);
                return;
            }

            await context.Request.BodyReader.ReadAsync();
            context.Features.GetRequiredFeature<IHttpResetFeature>().Reset(RefusedStream);
        });
        var sink = new RecordingSink();

        _transport.Open(peer.Endpoint, TestCalls.Head(isStream ? EtcdMethods.Watch : EtcdMethods.Put), sink)
            .Send(TestCalls.PutOf(), last: !isStream);

        // A stream that is opened again without its message also ends, but only when Kestrel tires of waiting.
        CallEnd end = await sink.End;
        Assert.Equal(isStream ? GrpcStatusCode.Unavailable : GrpcStatusCode.OK, end.Status);
        Assert.Equal(isStream ? "the server refused the stream" : "", end.Text);
    }

    [Fact]
    public async Task A_stream_that_is_reset_before_its_first_answer_names_the_cause()
    {
        await using KestrelPeer peer = await KestrelPeer.StartAsync(async context =>
        {
            await context.Request.BodyReader.ReadAsync();
            await BreakAsync(context, "reset");
        });
        var sink = new RecordingSink();

        _transport.Open(peer.Endpoint, TestCalls.Head(EtcdMethods.Watch), sink).Send(TestCalls.PutOf(), last: false);

        Assert.Contains("INTERNAL_ERROR", (await sink.End).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Pings_notice_a_connection_that_has_gone_silent()
    {
        await using KestrelPeer peer = await KestrelPeer.StartAsync(KestrelPeer.EchoAsync);
        await using var proxy = new TcpProxy(peer.Endpoint.Port);
        await using var transport = new NetworkTransport(new EtcdClientOptions
        {
            ConnectTimeout = RealTime.Patience,
            KeepAliveInterval = TimeSpan.FromSeconds(1),
            KeepAliveTimeout = TimeSpan.FromSeconds(3),
        });
        var sink = new RecordingSink();
        transport.Open(proxy.Endpoint, TestCalls.Head(EtcdMethods.Watch), sink).Send(TestCalls.PutOf(), last: false);
        await sink.NextAsync();

        proxy.Down.Pause();
        CallEnd end = await sink.End;

        EndAssert.Lost(end);
        Assert.Contains("PING", end.Text, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Disposal_ends_an_open_stream()
    {
        await using KestrelPeer peer = await KestrelPeer.StartAsync(KestrelPeer.EchoAsync);
        var sink = new RecordingSink();
        _transport.Open(peer.Endpoint, TestCalls.Head(EtcdMethods.Watch), sink).Send(TestCalls.PutOf(), last: false);
        await sink.NextAsync();

        await _transport.DisposeAsync();

        EndAssert.Lost(await sink.End);
        Assert.Equal(0, _transport.OpenCalls);
    }

    private static async Task BreakAsync(HttpContext context, string fault)
    {
        if (int.TryParse(fault, provider: null, out int status))
        {
            context.Response.StatusCode = status;
            return;
        }

        context.Response.ContentType = "application/grpc";
        switch (fault)
        {
            case "reset":
                context.Features.GetRequiredFeature<IHttpResetFeature>().Reset(InternalError);
                break;
            case "no status":
                await context.Response.Body.WriteAsync(new byte[5]);
                break;
            case "no message":
                await context.Response.StartAsync();
                await context.Response.Body.FlushAsync();
                context.Response.AppendTrailer("grpc-status", "0");
                break;
            default:
                await context.Response.Body.WriteAsync(new byte[] { 0, 0, 0, 1, 0 });
                break;
        }
    }
}
