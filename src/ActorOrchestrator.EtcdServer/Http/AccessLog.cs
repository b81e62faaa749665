using System.Net;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>What the server tells about who may come in.</summary>
internal static partial class AccessLog
{
    [LoggerMessage(7050, LogLevel.Information, "Serving metrics and health on {Address}.")]
    public static partial void ServingMetrics(ILogger log, EtcdEndpoint address);

    [LoggerMessage(7216, LogLevel.Information, "Only holders of the cluster secret {Id} in {File} are served.")]
    public static partial void Secret(ILogger log, string id, string file);

    [LoggerMessage(
        7215, LogLevel.Warning,
        "{Code} No secret can be saved in the user's home folder, so no other process can connect. Set {Setting}.")]
    public static partial void TemporarySecret(ILogger log, string code, string setting);

    [LoggerMessage(7205, LogLevel.Warning, "{Code} The client at {Client} was rejected: {Why}.")]
    public static partial void Refused(ILogger log, string code, IPEndPoint? client, string why);

    [LoggerMessage(7207, LogLevel.Warning, "{Code} {Count} more client attempts were rejected since then.")]
    public static partial void RefusedMore(ILogger log, string code, long count);

    [LoggerMessage(7206, LogLevel.Warning, "{Code} {Address} serves every client, since it has no TLS.")]
    public static partial void Open(ILogger log, string code, EtcdEndpoint address);
}
