using System.Buffers;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Tests.Grpc;

/// <summary>A call of any method with one request, without a client that would log in or repeat it.</summary>
internal sealed class RawCall : ICallSink
{
    private readonly TaskCompletionSource<CallEnd> _end = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly EtcdMethod _method;

    public RawCall(
        IEtcdTransport transport, EtcdEndpoint endpoint, EtcdMethod method, IMessage request, string? token = null,
        bool readsSlowly = false)
    {
        _method = method;
        var head = new CallHead(
            method, token, RequireLeader: false, Timeout.InfiniteTimeSpan, CallLane.Calls, readsSlowly, int.MaxValue);
        Call = transport.Open(endpoint, head, this);
        Call.Send(request, last: true);
    }

    public IEtcdCall Call { get; }

    /// <summary>Ends with the first message.</summary>
    public Task Begun => _begun.Task;

    public List<IMessage> Received { get; } = [];

    public Task<CallEnd> Ended => _end.Task;

    public void OnMessage(ReadOnlySequence<byte> message)
    {
        Received.Add(_method.ResponseReader.ParseFrom(message));
        _begun.TrySetResult();
    }

    public void OnEnd(in CallEnd end) => _end.SetResult(end);
}
