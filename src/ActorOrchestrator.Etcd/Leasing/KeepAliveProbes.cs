using System.Buffers;
using ActorOrchestrator.Etcd.Channels;

namespace ActorOrchestrator.Etcd.Leasing;

/// <summary>Sends a keep-alive that is overdue to other endpoints too, to find one that answers. Thread-safe.</summary>
/// <remarks>A follower that has passed a keep-alive to a hung leader never answers it, and the next endpoint may be
/// that leader. The late stream is left open meanwhile, so an etcd that is only slow loses nothing.</remarks>
/// <param name="calls">Opens the streams.</param>
/// <param name="onAnswered">Gets an endpoint that has answered. Called without a lock.</param>
internal sealed class KeepAliveProbes(IEtcdCalls calls, Action<EtcdEndpoint> onAnswered) : IDisposable
{
    // All other members of a cluster of five.
    private const int MaxEndpoints = 4;

    private readonly Lock _gate = new();
    private readonly List<IEtcdCall> _open = [];
    private bool _isOver;

    public void Send(long leaseId, EtcdEndpoint except)
    {
        IEnumerable<EtcdEndpoint> others = calls.Endpoints.Where(endpoint => endpoint != except);
        foreach (EtcdEndpoint endpoint in others.OrderBy(_ => calls.NextRandom()).Take(MaxEndpoints))
        {
            _ = SendAsync(leaseId, endpoint);
        }
    }

    public void Dispose()
    {
        IEtcdCall[] open;
        lock (_gate)
        {
            _isOver = true;
            open = [.. _open];
            _open.Clear();
        }

        Array.ForEach(open, call => call.Abort());
    }

    private async Task SendAsync(long leaseId, EtcdEndpoint endpoint)
    {
        try
        {
            OpenStream stream = await calls.OpenStreamAsync(
                EtcdMethods.LeaseKeepAlive, new CallOptions { RequireLeader = true, Endpoint = endpoint },
                CallLane.Streams, readsSlowly: false, new Sink(() => onAnswered(endpoint)), CancellationToken.None)
                .ConfigureAwait(false);
            if (TryKeep(stream.Call))
            {
                stream.Call.Send(new LeaseKeepAliveRequest { ID = leaseId }, last: false);
            }
            else
            {
                stream.Call.Abort();
            }
        }
        catch (Exception failure) when (failure is EtcdException or ObjectDisposedException)
        {
            // No token could be had, or the client is closed. The regular stream meets the same, and logs it.
        }
    }

    private bool TryKeep(IEtcdCall call)
    {
        lock (_gate)
        {
            if (!_isOver)
            {
                _open.Add(call);
            }

            return !_isOver;
        }
    }

    private sealed class Sink(Action onAnswered) : IStreamSink
    {
        public void OnMessage(ReadOnlySequence<byte> message) => onAnswered();

        public void OnEnd(EtcdException? failure)
        {
            // An endpoint that fails is not the one that is looked for.
        }
    }
}
