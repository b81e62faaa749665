using System.Buffers;
using ActorOrchestrator.EtcdServer.Electing;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Virtual;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Tests.Electing;

/// <summary>Elections and locks over the model's store, with the leases 10, 11 and 12.</summary>
internal sealed class ElectionWorld
{
    private readonly ElectionService _elections;
    private readonly LockService _locks;

    public ElectionWorld()
    {
        Services = new ModelServices(Etcd);
        _elections = new ElectionService(Services, Services, Time);
        _locks = new LockService(Services, Services, Time);
        for (int lease = 10; lease <= 12; lease++)
        {
            Ask(EtcdMethods.LeaseGrant, new LeaseGrantRequest { ID = lease, TTL = 1000 });
        }
    }

    public ModelEtcd Etcd { get; } = new();

    public ModelServices Services { get; }

    public VirtualTime Time => Etcd.Time;

    public static ByteString Bytes(string text) => ByteString.CopyFromUtf8(text);

    public static CampaignRequest Candidacy(long lease, string value) =>
        new() { Name = Bytes("e"), Lease = lease, Value = Bytes(value) };

    public static LockRequest Lock(long lease) => new() { Name = Bytes("l"), Lease = lease };

    /// <summary>Asks the store itself.</summary>
    public TResponse Ask<TRequest, TResponse>(EtcdMethod<TRequest, TResponse> method, TRequest request)
        where TRequest : class, IMessage<TRequest>
        where TResponse : class, IMessage<TResponse> => Time.Run(async () =>
        Read(method, await Services.CallAsync(method, request, ServerCall.Internal)));

    public TResponse Call<TRequest, TResponse>(EtcdMethod<TRequest, TResponse> method, TRequest request)
        where TRequest : class, IMessage<TRequest>
        where TResponse : class, IMessage<TResponse> => Time.Run(() => BeginCall(method, request, new ServerCall()));

    /// <summary>Calls the service under test, and lets it do what it can in a second.</summary>
    public Task<TResponse> Begin<TRequest, TResponse>(
        EtcdMethod<TRequest, TResponse> method, TRequest request, ServerCall? call = null)
        where TRequest : class, IMessage<TRequest>
        where TResponse : class, IMessage<TResponse>
    {
        Task<TResponse>? begun = null;
        Time.Run(() =>
        {
            begun = BeginCall(method, request, call ?? new ServerCall());
            return Task.CompletedTask;
        });
        Wait(1);
        return begun!;
    }

    /// <summary>Observes an election.</summary>
    public (Task End, List<LeaderResponse> Seen) Observe(CancellationToken cancelled)
    {
        var stream = new Observer(new LeaderRequest { Name = Bytes("e") });
        Task? end = null;
        Time.Run(() =>
        {
            end = _elections.ObserveAsync(stream, new ServerCall { Cancelled = cancelled });
            return Task.CompletedTask;
        });
        Wait(1);
        return (end!, stream.Seen);
    }

    /// <summary>Cancels in virtual time, as a connection that is lost there does.</summary>
    public void Cancel(CancellationTokenSource source)
    {
        Time.Run(() =>
        {
            source.Cancel();
            return Task.CompletedTask;
        });
        Wait(1);
    }

    public void Wait(double seconds) => Time.Advance(TimeSpan.FromSeconds(seconds));

    public EtcdError Refusal<TRequest, TResponse>(EtcdMethod<TRequest, TResponse> method, TRequest request)
        where TRequest : class, IMessage<TRequest>
        where TResponse : class, IMessage<TResponse> =>
        Assert.Throws<RefusedException>(() => Call(method, request)).Error;

    /// <summary>The keys of a queue, by name.</summary>
    public string Keys(string prefix) => string.Join(' ', Ask(EtcdMethods.Range, new RangeRequest
    {
        Key = Bytes(prefix + "/"),
        RangeEnd = Bytes(prefix + "0"),
    }).Kvs.Select(pair => pair.Key.ToStringUtf8()));

    private static TResponse Read<TRequest, TResponse>(EtcdMethod<TRequest, TResponse> method, Reply reply)
        where TRequest : class, IMessage<TRequest>
        where TResponse : class, IMessage<TResponse>
    {
        var bytes = new ArrayBufferWriter<byte>();
        reply.WriteTo(bytes);
        return method.Responses.ParseFrom(bytes.WrittenSpan);
    }

    private async Task<TResponse> BeginCall<TRequest, TResponse>(
        EtcdMethod<TRequest, TResponse> method, TRequest request, ServerCall call)
        where TRequest : class, IMessage<TRequest>
        where TResponse : class, IMessage<TResponse> => Read(method, request is LockRequest or UnlockRequest
            ? await _locks.CallAsync(request, call)
            : await _elections.CallAsync(request, call));

    private sealed class Observer(IMessage request) : IServerStream
    {
        public List<LeaderResponse> Seen { get; } = [];

        public ValueTask<IMessage?> ReadAsync() => new(request);

        public void Write(Reply reply) => Seen.Add(Read(EtcdMethods.Observe, reply));

        public ValueTask FlushAsync() => ValueTask.CompletedTask;
    }
}
