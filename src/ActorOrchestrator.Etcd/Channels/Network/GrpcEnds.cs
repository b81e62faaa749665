using Grpc.Core;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>What a failure of gRPC for .NET proves about a request. Pure.</summary>
internal static class GrpcEnds
{
    private const long RefusedStream = 7;

    public static CallEnd Ok { get; } = new(GrpcStatusCode.OK, "", SendState.Answered);

    public static CallEnd Closed { get; } = NotReached("the client was closed");

    public static CallEnd TooLarge { get; } = new(
        GrpcStatusCode.ResourceExhausted, "the answer is larger than the client takes", SendState.MaybeSent,
        CallFailure.TooLarge);

    /// <summary>The request is proved to be unprocessed.</summary>
    public static CallEnd NotReached(string text, Exception? cause = null) =>
        new(GrpcStatusCode.Unavailable, text, SendState.NotSent, CallFailure.NotReached, cause);

    /// <summary>The answer was lost with the connection or the stream, or it ended without a status.</summary>
    public static CallEnd Lost(GrpcStatusCode status, string text, Exception? cause = null) =>
        new(status, text, SendState.MaybeSent, CallFailure.Lost, cause);

    /// <param name="failure">What the call has thrown.</param>
    /// <param name="hasLeft">Whether a request was given to the connection.</param>
    public static CallEnd Of(Exception failure, bool hasLeft)
    {
        if (failure is RpcException { Status.DebugException: null } told)
        {
            return OfStatus((GrpcStatusCode)(int)told.StatusCode, told.Status.Detail, hasLeft);
        }

        Exception[] causes = [.. Causes((failure as RpcException)?.Status.DebugException ?? failure)];
        string text = causes[^1] is OperationCanceledException
            ? "no answer within the deadline"
            : ConnectFailure.Describe(causes[^1]);
        bool isRefused = causes.Any(cause => cause is HttpProtocolException { ErrorCode: RefusedStream });
        return hasLeft && !isRefused ? Lost(GrpcStatusCode.Unavailable, text, failure) : NotReached(text, failure);
    }

    // gRPC for .NET gives its own statuses the same type as the server's: only their texts tell them apart.
    private static CallEnd OfStatus(GrpcStatusCode status, string text, bool hasLeft) => text switch
    {
        "Received message exceeds the maximum configured message size." => TooLarge,
        _ when text.StartsWith("Bad gRPC response.", StringComparison.Ordinal) =>
            status is GrpcStatusCode.Unavailable or GrpcStatusCode.Unknown
                ? Lost(status, text)
                : new CallEnd(status, text, SendState.MaybeSent, CallFailure.NotGrpc),
        "" or "No grpc-status found on response." or "Failed to deserialize response message."
            or "No message returned from method." or "Call canceled by the client." or "gRPC call disposed." =>
            hasLeft ? Lost(status, text is "" ? $"the call ended as {status}" : text)
                : NotReached($"the call ended as {status} before it was sent"),
        _ => new CallEnd(status, text, SendState.Answered),
    };

    private static IEnumerable<Exception> Causes(Exception failure)
    {
        for (Exception? cause = failure; cause is not null; cause = cause.InnerException)
        {
            yield return cause;
        }
    }
}
