using ActorOrchestrator.EtcdServer.Metrics;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>Counts calls, and logs those that the server failed at.</summary>
internal sealed partial class CallLedger(ServerMetrics metrics, ILogger log)
{
    /// <summary>A call has begun.</summary>
    public void Began(ServedMethod method) => metrics.Grpc.Started(method);

    /// <summary>A call has ended.</summary>
    public void Ended(ServedMethod method, GrpcStatusCode status) => metrics.Grpc.Handled(method, status);

    /// <summary>A call has failed.</summary>
    /// <returns>What the client is told.</returns>
    public CallOutcome Failed(ServedMethod method, Exception failure, CallLife life)
    {
        var outcome = CallOutcome.Of(failure, life.Over);
        if (!outcome.IsExpected)
        {
            CallFailed(log, "AO-SRV-7201", method.Method.Path, failure);
        }

        Ended(method, outcome.Status);
        return outcome;
    }

    [LoggerMessage(7201, LogLevel.Error, "{Code} A call of {Method} failed in the server.")]
    private static partial void CallFailed(ILogger log, string code, string method, Exception failure);
}
