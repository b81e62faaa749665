using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>All services of etcd's API, without a wire: gRPC, the JSON gateway and calls in the process end here.
/// </summary>
/// <remarks><para>Thread-safe.</para></remarks>
internal interface IEtcdServices
{
    /// <summary>Answers a call with one request and one response.</summary>
    /// <param name="method">One whose sides do not stream.</param>
    /// <param name="request">Of the method's type; belongs to the service from now on.</param>
    /// <param name="call">Who calls.</param>
    /// <exception cref="RefusedException">The client gets its status and text.</exception>
    /// <exception cref="OperationCanceledException"><see cref="ServerCall.Cancelled"/> was cancelled.</exception>
    ValueTask<Reply> CallAsync(EtcdMethod method, IMessage request, ServerCall call);

    /// <summary>Serves a call with several messages, until it ends with OK.</summary>
    /// <param name="method">One of whose sides streams.</param>
    /// <param name="stream">The messages.</param>
    /// <param name="call">Who calls.</param>
    /// <exception cref="RefusedException">The client gets its status and text.</exception>
    /// <exception cref="OperationCanceledException"><see cref="ServerCall.Cancelled"/> was cancelled.</exception>
    Task StreamAsync(EtcdMethod method, IServerStream stream, ServerCall call);
}

/// <summary>The messages of a call with several of them.</summary>
/// <remarks><para>One task may read while another writes; neither does either twice at a time.</para></remarks>
internal interface IServerStream
{
    /// <summary>The next message of the client; null when it will send no more.</summary>
    /// <exception cref="OperationCanceledException">The call is over.</exception>
    ValueTask<IMessage?> ReadAsync();

    /// <summary>Adds a message to what is sent next.</summary>
    void Write(Reply reply);

    /// <summary>Sends what was written. Completes when the client may be sent more: whoever waits for it is as fast
    /// as the client and needs no queue.</summary>
    /// <exception cref="OperationCanceledException">The call is over.</exception>
    ValueTask FlushAsync();
}
