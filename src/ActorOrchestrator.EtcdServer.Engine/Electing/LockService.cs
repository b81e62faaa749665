using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Watching;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Electing;

/// <summary>Locks for clients that have nothing but gRPC.</summary>
internal sealed class LockService(IEtcdServices services, IKeyEvents events, TimeProvider time)
{
    private readonly InnerCalls _calls = new(services);
    private readonly KeyQueue _queue = new(services, events, time);

    /// <summary>Serves Lock and Unlock.</summary>
    /// <inheritdoc cref="IEtcdServices.CallAsync"/>
    public async ValueTask<Reply> CallAsync(IMessage request, ServerCall call)
    {
        switch (request)
        {
            case LockRequest wanted:
                KeyQueue.Place place = await _queue.EnterAsync(wanted.Name, wanted.Lease, ByteString.Empty, call)
                    .ConfigureAwait(false);
                return new Reply(new LockResponse { Header = place.Header, Key = place.Key });
            case UnlockRequest held:
                DeleteRangeResponse deleted = await _calls
                    .AskAsync(EtcdMethods.DeleteRange, new DeleteRangeRequest { Key = held.Key }, call)
                    .ConfigureAwait(false);
                return new Reply(new UnlockResponse { Header = deleted.Header });
            default:
                throw new ArgumentException($"{request.Descriptor.Name} is not a lock request.", nameof(request));
        }
    }
}
