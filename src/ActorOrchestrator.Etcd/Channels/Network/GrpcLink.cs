using Grpc.Core;
using Grpc.Net.Client;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>The channel of one endpoint and lane, and the calls on it. The first call makes the channel. Thread-safe.
/// </summary>
internal sealed class GrpcLink(
    EtcdEndpoint endpoint, CallLane lane, Func<GrpcLink, (GrpcChannel? Channel, CallInvoker Invoker)> open)
    : IDisposable
{
    private readonly Lock _gate = new();
    private readonly HashSet<GrpcCall> _calls = [];
    private (GrpcChannel? Channel, CallInvoker Invoker)? _opened;
    private bool _isClosed;

    public EtcdEndpoint Endpoint => endpoint;

    public CallLane Lane => lane;

    public required int MaxReceiveBytes { get; init; }

    public int OpenCalls => Calls().Length;

    /// <returns>Null if the link is closed.</returns>
    public CallInvoker? Add(GrpcCall call)
    {
        lock (_gate)
        {
            if (_isClosed)
            {
                return null;
            }

            _opened ??= open(this);
            _calls.Add(call);
            return _opened.Value.Invoker;
        }
    }

    public void Remove(GrpcCall call)
    {
        lock (_gate)
        {
            _calls.Remove(call);
        }
    }

    /// <summary>Ends all calls that wait for a connection. The handler would fail only the first of them, and connect
    /// again for each of the others in turn, so they would never get to another endpoint.</summary>
    public void OnConnectFailed(Exception failure)
    {
        CallEnd end = GrpcEnds.NotReached($"{endpoint} was not reached: {ConnectFailure.Describe(failure)}", failure);
        Array.ForEach(Calls(), call => call.Interrupt(ifUnsent: end, ifSent: null));
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isClosed = true;
        }

        CallEnd lost = GrpcEnds.Lost(GrpcStatusCode.Unavailable, GrpcEnds.Closed.Text);
        Array.ForEach(Calls(), call => call.Interrupt(ifUnsent: GrpcEnds.Closed, ifSent: lost));
        _opened?.Channel?.Dispose();
    }

    private GrpcCall[] Calls()
    {
        lock (_gate)
        {
            return [.. _calls];
        }
    }
}
