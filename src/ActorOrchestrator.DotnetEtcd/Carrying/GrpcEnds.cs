using ActorOrchestrator.Etcd.Channels.H2;
using Grpc.Core;

namespace ActorOrchestrator.DotnetEtcd.Carrying;

/// <summary>What a failure of gRPC for .NET proves about a request. Pure.</summary>
internal static class GrpcEnds
{
    public static CallEnd TooLarge { get; } = new(
        GrpcStatusCode.ResourceExhausted, "the answer is larger than the client takes", SendState.MaybeSent,
        CallFailure.TooLarge);

    /// <param name="failure">What the call has thrown.</param>
    /// <param name="hasLeft">Whether a request was given to the connection.</param>
    /// <param name="isClosed">Whether the transport is disposed.</param>
    public static CallEnd Of(Exception failure, bool hasLeft, bool isClosed)
    {
        if (!isClosed && failure is RpcException { Status.DebugException: null } told)
        {
            return OfStatus((GrpcStatusCode)(int)told.StatusCode, told.Status.Detail, hasLeft);
        }

        Exception[] causes = [.. Causes((failure as RpcException)?.Status.DebugException ?? failure)];
        string text = isClosed ? "the client was closed"
            : causes[^1] is OperationCanceledException ? "no answer within the deadline"
            : ConnectFailure.Describe(causes[^1]);
        bool isRefused =
            causes.Any(cause => cause is HttpProtocolException { ErrorCode: (long)H2ErrorCode.RefusedStream });
        return hasLeft && !isRefused
            ? CallEnds.Lost(GrpcStatusCode.Unavailable, text, failure)
            : CallEnds.NotReached(text, failure);
    }

    // gRPC for .NET gives its own statuses the same type as the server's: only their texts tell them apart.
    private static CallEnd OfStatus(GrpcStatusCode status, string text, bool hasLeft) => text switch
    {
        "Received message exceeds the maximum configured message size." => TooLarge,
        _ when text.StartsWith("Bad gRPC response.", StringComparison.Ordinal) =>
            status is GrpcStatusCode.Unavailable or GrpcStatusCode.Unknown
                ? CallEnds.Lost(status, text)
                : new CallEnd(status, text, SendState.MaybeSent, CallFailure.NotGrpc),
        "" or "No grpc-status found on response." or "Failed to deserialize response message."
            or "No message returned from method." or "Call canceled by the client." or "gRPC call disposed." =>
            hasLeft ? CallEnds.Lost(status, text is "" ? $"the call ended as {status}" : text)
                : CallEnds.NotReached($"the call ended as {status} before it was sent"),
        _ => CallEnds.Answered(status, text),
    };

    private static IEnumerable<Exception> Causes(Exception failure)
    {
        for (Exception? cause = failure; cause is not null; cause = cause.InnerException)
        {
            yield return cause;
        }
    }
}
