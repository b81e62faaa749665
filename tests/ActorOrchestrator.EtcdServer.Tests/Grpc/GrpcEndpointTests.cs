using System.Net;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Tests.Http;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Tests.Grpc;

/// <summary>
/// Goal: the server's side of gRPC, as etcd.md section 2 has it: what is refused and with which words, and what a
/// service gets to see.
/// Method: a listener on a free port; calls by hand where the wire matters, by the real client where its view does.
/// </summary>
public sealed class GrpcEndpointTests
{
    private const string Put = "/etcdserverpb.KV/Put";

    private static readonly byte[] Request = WireServer.Frames(new PutRequest { Key = ByteString.CopyFromUtf8("a") });

    [Fact]
    public async Task An_answer_is_a_message_and_trailers()
    {
        await using WireServer server = await WireServer.StartAsync(Answering(new PutResponse
        {
            Header = new ResponseHeader { Revision = 7 },
        }));

        GrpcAnswer answer = await server.CallAsync(Put, Request);

        Assert.Equal((HttpStatusCode.OK, "0", null), (answer.Http, answer.Status, answer.Message));
        Assert.False(answer.InHead);
        Assert.Equal([0, 0, 0, 0, 4, 0x0A, 2, 0x18, 7], answer.Body);
    }

    [Fact]
    public async Task S2_An_error_before_the_first_message_is_one_frame()
    {
        await using WireServer server = await WireServer.StartAsync(
            FakeServices.Failing(new RefusedException(EtcdErrorTexts.KeyNotProvided)));
        using RawPeer peer = await RawPeer.ConnectAsync(server.Listener.Endpoints[0]);

        await peer.SendAsync(RawPeer.Greeting, RawPeer.Call(1, Put), RawPeer.Frame(RawFrame.Data, 1, 1, Request));
        RawFrame head = (await peer.ReadAsync(1))!;

        Assert.Equal((RawFrame.Headers, true), (head.Type, head.EndsStream));
        Assert.Contains("grpc-status\u00013", head.Text, StringComparison.Ordinal);
        Assert.Contains("etcdserver: key is not provided", head.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task S3_A_text_is_escaped_on_the_wire_and_whole_at_the_client()
    {
        await using WireServer server = await WireServer.StartAsync(
            FakeServices.Failing(new InvalidOperationException("50 % größer")));
        await using EtcdClient client = server.Connect();

        GrpcAnswer answer = await server.CallAsync(Put, Request);
        EtcdException seen = await Assert.ThrowsAsync<EtcdException>(
            () => client.Kv.PutAsync(new PutRequest(), new CallOptions { Repeat = RepeatRule.Never }).AsTask());

        Assert.Equal(("2", "50 %25 gr%C3%B6%C3%9Fer"), (answer.Status, answer.Message));
        Assert.Equal("50 % größer", seen.Text);
        Assert.Equal(2, server.Log.Of(7201).Count);
    }

    [Theory]
    [InlineData("127.0.0.1:2379")]
    [InlineData("http://127.0.0.1:2379")]
    [InlineData("[::1]:2379")]
    [InlineData("#initially=[http://127.0.0.1:2379]")]
    [InlineData("#initially=[127.0.0.1:2379;127.0.0.1:2381]")]
    [InlineData("/a b")]
    [InlineData("a:")]
    [InlineData("[")]
    public async Task A_server_may_be_called_by_its_URL_as_etcdctl_does(string authority)
    {
        await using WireServer server = await WireServer.StartAsync(new FakeServices());
        using RawPeer peer = await RawPeer.ConnectAsync(server.Listener.Endpoints[0]);

        await peer.SendAsync(
            RawPeer.Greeting,
            RawPeer.Call(1, Put, authority: authority),
            RawPeer.Frame(RawFrame.Data, 1, 1, Request));

        Assert.Contains("application/grpc", (await peer.ReadAsync(1))!.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/etcdserverpb.KV/Nothing", "12", "unknown method Nothing for service etcdserverpb.KV")]
    [InlineData("/nobody.Nothing/Put", "12", "unknown service nobody.Nothing")]
    [InlineData("/nothing", "12", "malformed method name: \"/nothing\"")]
    public async Task G12_A_path_without_a_method_is_unimplemented(string path, string status, string text)
    {
        await using WireServer server = await WireServer.StartAsync(new FakeServices());

        GrpcAnswer answer = await server.CallAsync(path, Request, ("grpc-encoding", "gzip"), ("grpc-timeout", "x"));

        Assert.Equal((HttpStatusCode.OK, status, text), (answer.Http, answer.Status, answer.Message));
        Assert.True(answer.InHead);
    }

    [Fact]
    public async Task G2_A_compression_that_was_not_agreed_is_refused()
    {
        await using WireServer server = await WireServer.StartAsync(new FakeServices());

        GrpcAnswer answer = await server.CallAsync(Put, Request, ("grpc-encoding", "gzip"));
        GrpcAnswer identity = await server.CallAsync(Put, Request, ("grpc-encoding", "identity"));

        Assert.Equal(("12", "identity"), (answer.Status, answer.AcceptEncoding));
        Assert.Equal("0", identity.Status);
    }

    [Theory]
    [InlineData("", "the call takes one message, but got none")]
    [InlineData("0000000000 0000000000", "the call takes one message, but got more")]
    [InlineData("0100000000", "compressed flag set with identity or empty encoding")]
    [InlineData("0700000000", "grpc: received unexpected payload format 7")]
    [InlineData("0000000003 0A01", "unexpected EOF: the stream ended 7 bytes into a message")]
    [InlineData("000000", "unexpected EOF: the stream ended 3 bytes into a message")]
    public async Task G2_A_request_that_is_not_one_whole_message_is_internal(string hex, string text)
    {
        var services = new FakeServices();
        await using WireServer server = await WireServer.StartAsync(services);

        GrpcAnswer answer = await server.CallAsync(Put, Convert.FromHexString(hex.Replace(" ", "")));

        Assert.Equal(("13", text, true), (answer.Status, answer.Message, answer.InHead));
        Assert.Equal(0, services.Calls);
    }

    [Fact]
    public async Task G3_A_message_is_refused_by_its_length_before_it_comes()
    {
        await using WireServer server = await WireServer.StartAsync(new FakeServices());
        using RawPeer peer = await RawPeer.ConnectAsync(server.Listener.Endpoints[0]);

        // 2,097,153 bytes are announced, none is sent, and the stream stays open.
        await peer.SendAsync(
            RawPeer.Greeting, RawPeer.Call(1, Put), RawPeer.Frame(RawFrame.Data, 0, 1, [0, 0, 0x20, 0, 1]));
        RawFrame head = (await peer.ReadAsync(1))!;
        RawFrame reset = (await peer.ReadAsync(1))!;

        Assert.Contains("grpc-status\u00018", head.Text, StringComparison.Ordinal);
        Assert.Contains("larger than max (2097153 vs. 2097152)", head.Text, StringComparison.Ordinal);

        // G7: NO_ERROR, since the answer is whole.
        Assert.Equal((RawFrame.Reset, 0), (reset.Type, reset.Payload.Sum(value => value)));
    }

    [Fact]
    public async Task G3_The_largest_message_goes_through()
    {
        var size = 0;
        await using WireServer server = await WireServer.StartAsync(new FakeServices
        {
            OnCall = (_, request, _) =>
            {
                size = request.CalculateSize();
                return new(new Reply(new PutResponse()));
            },
        });
        var request = new PutRequest { Value = ByteString.CopyFrom(new byte[2_097_152 - 4]) };

        GrpcAnswer answer = await server.CallAsync(Put, WireServer.Frames(request));

        Assert.Equal(("0", 2_097_152), (answer.Status, size));
    }

    [Theory]
    [InlineData("5", "malformed grpc-timeout")]
    [InlineData("123456789S", "malformed grpc-timeout")]
    [InlineData("1h", "malformed grpc-timeout")]
    public async Task G6_A_malformed_deadline_is_internal(string timeout, string text)
    {
        await using WireServer server = await WireServer.StartAsync(new FakeServices());

        GrpcAnswer answer = await server.CallAsync(Put, Request, ("grpc-timeout", timeout));

        Assert.Equal(("13", text), (answer.Status, answer.Message));
    }

    [Theory]
    [InlineData("/etcdserverpb.KV/Put")]
    [InlineData("/etcdserverpb.Watch/Watch")]
    public async Task S4_A_deadline_that_passes_cancels_the_service(string path)
    {
        var cancelled = new TaskCompletionSource();
        var services = FakeServices.Silent(cancelled);
        await using WireServer server = await WireServer.StartAsync(services);

        GrpcAnswer answer = await server.CallAsync(path, Request, ("grpc-timeout", "100m"));

        // On a machine that stands still the call may end before the service sees it.
        await (services.Calls > 0 ? cancelled.Task : Task.CompletedTask);
        Assert.Equal(("4", EtcdErrorTexts.DeadlineExceeded.Text), (answer.Status, answer.Message));
    }

    [Theory]
    [InlineData("/etcdserverpb.KV/Put")]
    [InlineData("/etcdserverpb.Watch/Watch")]
    public async Task G7_A_client_that_goes_cancels_the_service(string path)
    {
        var cancelled = new TaskCompletionSource();
        var begun = new TaskCompletionSource();
        await using WireServer server = await WireServer.StartAsync(FakeServices.Silent(cancelled, begun));
        using RawPeer peer = await RawPeer.ConnectAsync(server.Listener.Endpoints[0]);

        await peer.SendAsync(
            RawPeer.Greeting, RawPeer.Call(1, path), RawPeer.Frame(RawFrame.Data, 1, 1, Request));
        await begun.Task;

        // CANCEL is 8.
        await peer.SendAsync(RawPeer.Frame(RawFrame.Reset, 0, 1, [0, 0, 0, 8]));

        await cancelled.Task;
    }

    [Theory]
    [InlineData("application/grpc")]
    [InlineData("application/grpc+proto")]
    [InlineData("application/grpc; charset=utf-8")]
    public async Task G1_Headers_reach_the_service(string contentType)
    {
        ServerCall? seen = null;
        await using WireServer server = await WireServer.StartAsync(new FakeServices
        {
            OnCall = (_, _, call) =>
            {
                seen = call;
                return new(new Reply(new PutResponse()));
            },
        });

        await server.CallAsync(
            Put,
            Request,
            ("content-type", contentType),
            ("hasleader", "true"),
            ("authorization", "old"),
            ("token", "T"));
        Assert.Equal(("T", true, false), (seen!.Token, seen.RequiresLeader, seen.IsInternal));

        await server.CallAsync(Put, Request, ("authorization", "old"));
        Assert.Equal(("old", false), (seen.Token, seen.RequiresLeader));
    }

    private static FakeServices Answering(IMessage response) =>
        new() { OnCall = (_, _, _) => new(new Reply(response)) };
}
