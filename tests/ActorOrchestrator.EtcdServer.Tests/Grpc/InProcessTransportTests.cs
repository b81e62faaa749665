using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Metrics;
using ActorOrchestrator.EtcdServer.Tests.Gateway;
using ActorOrchestrator.EtcdServer.Tests.Http;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Virtual;
using Google.Protobuf;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.EtcdServer.Tests.Grpc;

/// <summary>
/// Goal: C8: the ordinary client works without a socket, on threads and in virtual time, and sees the same errors.
/// Method: services of the test, and the model of etcd behind them.
/// </summary>
public sealed class InProcessTransportTests
{
    private readonly VirtualTime _time = new();

    [Fact]
    public void Everything_happens_on_one_thread_in_virtual_time()
    {
        var model = new ModelEtcd(time: _time);
        _time.Run(async () =>
        {
            await using EtcdClient client = Connect(new ModelServices(model), _time);
            await using IEtcdWatcher watcher = client.Watch.Open(new WatchSpec(KeyRange.Prefix("/")));
            ResponseHeader created = await watcher.Created;
            await using EtcdSession session = await client.Lease.OpenSessionAsync();
            for (var number = 0; number < 10; number++)
            {
                await client.Kv.PutAsync(new PutRequest
                {
                    Key = ByteString.CopyFromUtf8($"/{number}"),
                    Lease = session.LeaseId,
                });
            }

            var seen = new List<long>();
            await foreach (WatchBatch batch in watcher.ReadAllAsync())
            {
                seen.AddRange(batch.Events.Select(change => change.Kv.ModRevision));
                if (seen.Count == 10)
                {
                    break;
                }
            }

            Assert.Equal(Enumerable.Range((int)created.Revision + 1, 10).Select(revision => (long)revision), seen);
            await Task.Delay(TimeSpan.FromMinutes(5), _time);
            Assert.False(session.Lost.IsCancellationRequested);
        });
    }

    [Fact]
    public async Task Everything_works_on_many_threads()
    {
        await using EtcdClient client = Connect(
            new FakeServices
            {
                OnCall = async (_, request, _) =>
                {
                    await Task.Yield();
                    return new Reply(new PutResponse { Header = new() { Revision = ((PutRequest)request).Lease } });
                },
            },
            WireServer.Clock);

        await Task.WhenAll(Enumerable.Range(1, 1000).Select(async number =>
        {
            PutResponse response = await client.Kv.PutAsync(new PutRequest { Lease = number });
            Assert.Equal(number, response.Header.Revision);
        }));
    }

    [Fact]
    public void S8_Errors_are_those_of_a_socket() => _time.Run(async () =>
    {
        EtcdError error = EtcdErrorTexts.NoLeader;
        await using EtcdClient client = Connect(
            new FakeServices { OnCall = (_, _, _) => throw new RefusedException(error) }, _time);
        foreach (EtcdError line in EtcdErrorTexts.Answers)
        {
            error = line;
            EtcdException seen = await Assert.ThrowsAsync<EtcdException>(() => client.Kv.PutAsync(
                new PutRequest(), new CallOptions { Repeat = RepeatRule.Never }).AsTask());
            Assert.Equal(
                (line.Code, line.Status, line.Text, SendState.Answered),
                (seen.Code, seen.Status, seen.Text, seen.Sent));
        }
    });

    [Fact]
    public void S4_A_deadline_ends_the_call_and_cancels_the_service() => _time.Run(async () =>
    {
        var cancelled = new TaskCompletionSource();
        await using EtcdClient client = Connect(FakeServices.Silent(cancelled), _time);

        EtcdException seen = await Assert.ThrowsAsync<EtcdException>(() => client.Kv.PutAsync(
            new PutRequest(), new CallOptions { Deadline = TimeSpan.FromMilliseconds(300) }).AsTask());

        Assert.Equal(("AO-ETC-0621", SendState.MaybeSent), (seen.Code, seen.Sent));
        Assert.Equal(300, _time.Elapsed.TotalMilliseconds);
        Assert.True(cancelled.Task.IsCompleted);
    });

    [Fact]
    public void A_request_that_is_too_large_is_refused_as_over_a_socket() => _time.Run(async () =>
    {
        await using EtcdClient client = Connect(new FakeServices(), _time);

        EtcdException seen = await Assert.ThrowsAsync<EtcdException>(() => client.Kv.PutAsync(
            new PutRequest { Value = ByteString.CopyFrom(new byte[2_097_152]) },
            new CallOptions { Repeat = RepeatRule.Never }).AsTask());

        Assert.Equal(GrpcStatusCode.ResourceExhausted, seen.Status);
        Assert.Equal("grpc: received message larger than max (2097157 vs. 2097152)", seen.Text);
    });

    [Fact]
    public void A_closed_client_leaves_nothing_behind() => _time.Run(async () =>
    {
        var cancelled = new TaskCompletionSource();
        EtcdClient client = Connect(FakeServices.Silent(cancelled), _time);
        Task call = client.Kv.PutAsync(new PutRequest()).AsTask();

        await client.DisposeAsync();

        await Assert.ThrowsAsync<EtcdException>(() => call);
        Assert.True(cancelled.Task.IsCompleted);
    });

    private static EtcdClient Connect(IEtcdServices services, TimeProvider time)
    {
        var options = new EtcdClientOptions { Time = time, Seed = 1, MaxSendBytes = int.MaxValue };
        options.Endpoints.Add(new EtcdEndpoint("inside", 1, Tls: false));
        var ledger = new CallLedger(new ServerMetrics(), NullLogger.Instance);
        return new EtcdClient(
            options, new InProcessTransport(services, ledger, time, singleThreaded: time is VirtualTime));
    }
}
