using System.Buffers;
using ActorOrchestrator.EtcdServer.Grpc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Electing;

/// <summary>Calls of other services, in the name of who called.</summary>
/// <param name="services">Check permissions as for any caller.</param>
internal sealed class InnerCalls(IEtcdServices services)
{
    /// <summary>Asks one thing.</summary>
    /// <exception cref="RefusedException">With the text of the refusal, but no status: so does etcd.</exception>
    public async ValueTask<TResponse> AskAsync<TRequest, TResponse>(
        EtcdMethod<TRequest, TResponse> method, TRequest request, ServerCall call)
        where TRequest : class, IMessage<TRequest>
        where TResponse : class, IMessage<TResponse>
    {
        Reply reply;
        try
        {
            reply = await services.CallAsync(method, request, call).ConfigureAwait(false);
        }
        catch (RefusedException refusal)
        {
            throw new RefusedException(refusal.Error with { Status = GrpcStatusCode.Unknown });
        }

        // It may have written its parts already, and never have been a message.
        var bytes = new ArrayBufferWriter<byte>(reply.CalculateSize() + 1);
        reply.WriteTo(bytes);
        return method.Responses.ParseFrom(bytes.WrittenSpan);
    }

    /// <summary>Gives a lease its full time again.</summary>
    /// <exception cref="RefusedException">There is no leader, or the caller may not.</exception>
    public Task KeepAliveAsync(long lease, ServerCall call) => services.StreamAsync(
        EtcdMethods.LeaseKeepAlive, new OneRequest(new LeaseKeepAliveRequest { ID = lease }), call);

    /// <summary>A stream of one request, whose answer nobody needs: a lease that has ended takes its key along, and
    /// that is seen.</summary>
    private sealed class OneRequest(IMessage request) : IServerStream
    {
        private IMessage? _next = request;

        public ValueTask<IMessage?> ReadAsync() => new(Interlocked.Exchange(ref _next, null));

        public void Write(Reply reply)
        {
        }

        public ValueTask FlushAsync() => ValueTask.CompletedTask;
    }
}
