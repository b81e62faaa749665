using System.Collections.Concurrent;
using Grpc.Core;
using Grpc.Net.Client;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>Carries calls over gRPC for .NET, on one channel for each endpoint and lane (decision 0002). Thread-safe.
/// </summary>
/// <param name="open">Makes the channel of a link, and the invoker on it. A channel that is null is not disposed.
/// </param>
internal sealed class NetworkTransport(Func<GrpcLink, (GrpcChannel? Channel, CallInvoker Invoker)> open)
    : IEtcdTransport
{
    private readonly ConcurrentDictionary<(EtcdEndpoint, CallLane, int), GrpcLink> _links = [];
    private readonly Lock _gate = new();
    private bool _isClosed;

    public NetworkTransport(EtcdClientOptions options)
        : this(new GrpcChannels(NetworkOptions.From(options)).Open) =>
        EtcdClientOptionsValidator.ThrowIfPasswordIsExposed(options);

    public bool SingleThreaded => false;

    /// <summary>The number of calls that have begun and not ended.</summary>
    public int OpenCalls => _links.Values.Sum(link => link.OpenCalls);

    public IEtcdCall Open(EtcdEndpoint endpoint, in CallHead head, ICallSink sink)
    {
        ArgumentNullException.ThrowIfNull(endpoint);
        ArgumentNullException.ThrowIfNull(sink);

        // Only a channel can refuse a large answer by its length, before it is in memory.
        GrpcLink link = _links.GetValueOrDefault((endpoint, head.Lane, head.MaxReceiveBytes))
            ?? Add(endpoint, head.Lane, head.MaxReceiveBytes);
        return new GrpcCall(link, head, sink);
    }

    /// <summary>Ends the calls that are open, and closes the channels.</summary>
    public ValueTask DisposeAsync()
    {
        lock (_gate)
        {
            _isClosed = true;
        }

        foreach (GrpcLink link in _links.Values)
        {
            link.Dispose();
        }

        return ValueTask.CompletedTask;
    }

    private GrpcLink Add(EtcdEndpoint endpoint, CallLane lane, int maxReceiveBytes)
    {
        lock (_gate)
        {
            // A client that refreshes its endpoints meets new addresses for as long as it runs.
            if (_links.Count >= Limits.Channels)
            {
                foreach ((var key, GrpcLink idle) in _links.Where(one => one.Value.OpenCalls is 0))
                {
                    _links.TryRemove(key, out _);
                    idle.Dispose();
                }
            }

            GrpcLink link = _links.GetOrAdd(
                (endpoint, lane, maxReceiveBytes),
                _ => new GrpcLink(endpoint, lane, open) { MaxReceiveBytes = maxReceiveBytes });
            if (_isClosed)
            {
                link.Dispose();
            }

            return link;
        }
    }
}
