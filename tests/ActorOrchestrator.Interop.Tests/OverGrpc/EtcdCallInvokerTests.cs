using System.Threading.Channels;
using ActorOrchestrator.DotnetEtcd;
using ActorOrchestrator.EtcdServer;
using Google.Protobuf;
using Grpc.Core;
using Theirs = Etcdserverpb;

namespace ActorOrchestrator.Interop.Tests.OverGrpc;

/// <summary>
/// Goal: dotnet-etcd works on our transports as on a channel: answers, streams, statuses, deadlines.
/// Method: its own client and its generated stubs, on an embedded server without a socket and on a real etcd.
/// </summary>
public sealed class EtcdCallInvokerTests(OneServer one) : IClassFixture<OneServer>
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Keys_watches_leases_and_errors_work(bool isEmbedded)
    {
        await using EmbeddedEtcd embedded = await EmbeddedEtcd.StartAsync();
        await using EtcdCallInvoker invoker =
            isEmbedded ? new(embedded.OpenTransport()) : EtcdCallInvoker.Connect($"{one.Server.Endpoint}");
        using var etcd = new dotnet_etcd.EtcdClient(invoker);
        var seen = Channel.CreateUnbounded<Theirs.WatchResponse>();
        await etcd.WatchAsync("/theirs", (Theirs.WatchResponse response) => seen.Writer.TryWrite(response));

        etcd.Put("/theirs", "tea");
        long lease = (await etcd.LeaseGrantAsync(new() { TTL = 60 })).ID;
        using var keepAlive = new Theirs.Lease.LeaseClient(invoker).LeaseKeepAlive();
        await keepAlive.RequestStream.WriteAsync(new() { ID = lease });
        await keepAlive.RequestStream.CompleteAsync();
        RpcException refused = await Assert.ThrowsAsync<RpcException>(() => etcd.LeaseRevokeAsync(new() { ID = 7 }));

        Assert.Equal("tea", await etcd.GetValAsync("/theirs"));
        Theirs.WatchResponse change = await RealTime.Expect(
            seen.Reader.ReadAllAsync().FirstAsync(response => response.Events.Count > 0).AsTask(), "the event");
        Assert.Equal("tea", change.Events[0].Kv.Value.ToStringUtf8());
        Assert.Equal(60, (await keepAlive.ResponseStream.ReadAllAsync().SingleAsync()).TTL);
        Assert.Equal(new Status(StatusCode.NotFound, "etcdserver: requested lease not found"), refused.Status);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_stream_that_is_larger_than_its_window_arrives_whole(bool isEmbedded)
    {
        await using EmbeddedEtcd embedded = await EmbeddedEtcd.StartAsync();
        await using EtcdCallInvoker invoker =
            isEmbedded ? new(embedded.OpenTransport()) : EtcdCallInvoker.Connect($"{one.Server.Endpoint}");
        var megabyte = ByteString.CopyFrom(new byte[1 << 20]);
        var put = new Theirs.PutRequest { Key = ByteString.CopyFromUtf8("/large"), Value = megabyte };
        using var watch = new Theirs.Watch.WatchClient(invoker).Watch();
        await watch.RequestStream.WriteAsync(new() { CreateRequest = new() { Key = put.Key } });
        await watch.ResponseStream.MoveNext();

        for (int count = 0; count < 24; count++)
        {
            await new Theirs.KV.KVClient(invoker).PutAsync(put);
        }

        Task<long> last = watch.ResponseStream.ReadAllAsync().SelectMany(response => response.Events)
            .Select(change => change.Kv.Version).ElementAtAsync(23).AsTask();
        Assert.Equal(24, await RealTime.Expect(last, "all events"));
    }

    [Fact]
    public async Task Deadlines_cancellations_and_lost_connections_end_calls_with_their_status()
    {
        await using var proxy = new TcpProxy(one.Server.ClientPort);
        await using var invoker = EtcdCallInvoker.Connect($"{proxy.Endpoint}");
        var kv = new Theirs.KV.KVClient(invoker);
        var range = new Theirs.RangeRequest { Key = ByteString.CopyFromUtf8("/any") };
        await kv.RangeAsync(range);
        using var cancel = new CancellationTokenSource();
        static async Task<StatusCode> EndAsync(AsyncUnaryCall<Theirs.RangeResponse> call) =>
            (await Assert.ThrowsAsync<RpcException>(() => RealTime.Expect(call.ResponseAsync, "the end"))).StatusCode;

        proxy.Down.Pause();
        (var cancelled, var cut) = (kv.RangeAsync(range, cancellationToken: cancel.Token), kv.RangeAsync(range));
        DateTime now = RealTime.Clock.GetUtcNow().UtcDateTime;

        Assert.Equal(StatusCode.DeadlineExceeded, await EndAsync(kv.RangeAsync(range, deadline: now.AddSeconds(0.1))));
        Assert.Equal(StatusCode.DeadlineExceeded, await EndAsync(kv.RangeAsync(range, deadline: now.AddHours(-1))));
        await cancel.CancelAsync();
        Assert.Equal(StatusCode.Cancelled, await EndAsync(cancelled));
        proxy.Cut();
        Assert.Equal(StatusCode.Unavailable, await EndAsync(cut));
    }

    [Fact]
    public async Task The_token_of_a_user_is_passed_on()
    {
        await using EmbeddedEtcd embedded = await EmbeddedEtcd.StartAsync();
        await using var invoker = new EtcdCallInvoker(embedded.OpenTransport());
        using var etcd = new dotnet_etcd.EtcdClient(invoker);
        await etcd.UserAddAsync(new() { Name = "root", Password = "tea" });
        await etcd.UserGrantRoleAsync(new() { User = "root", Role = "root" });
        await etcd.AuthEnableAsync(new());
        string token = (await etcd.AuthenticateAsync(new() { Name = "root", Password = "tea" })).Token;

        await etcd.PutAsync("/guarded", "x", [new("token", token)]);

        await Assert.ThrowsAsync<RpcException>(() => etcd.PutAsync("/guarded", "y"));
    }
}
