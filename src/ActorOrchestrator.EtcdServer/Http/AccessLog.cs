using System.Net;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>What the server tells about who may come in.</summary>
internal static partial class AccessLog
{
    [LoggerMessage(7050, LogLevel.Information, "Serving metrics and health on {Address}.")]
    public static partial void ServingMetrics(ILogger log, EtcdEndpoint address);

    [LoggerMessage(7205, LogLevel.Warning, "{Code} The client at {Client} was rejected: {Why}.")]
    public static partial void Refused(ILogger log, string code, IPEndPoint? client, string why);

    [LoggerMessage(7207, LogLevel.Warning, "{Code} {Count} more client attempts were rejected since then.")]
    public static partial void RefusedMore(ILogger log, string code, long count);

    [LoggerMessage(7206, LogLevel.Warning, "{Code} {Address} serves every client, since it has no TLS.")]
    public static partial void Open(ILogger log, string code, EtcdEndpoint address);
}
