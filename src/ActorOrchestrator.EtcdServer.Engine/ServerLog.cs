using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer;

/// <summary>What the server tells whoever runs it.</summary>
internal static partial class ServerLog
{
    [LoggerMessage(7000, LogLevel.Information, "{Name} is ready to serve client requests on {Endpoints}.")]
    public static partial void Serving(ILogger log, string name, string endpoints);

    [LoggerMessage(7005, LogLevel.Information, "The data folder was repaired after its last use: {Repair}")]
    public static partial void Repaired(ILogger log, string repair);

    [LoggerMessage(7004, LogLevel.Error, "{Code} The server had to stop.")]
    public static partial void Failed(ILogger log, string code, Exception why);

    [LoggerMessage(7006, LogLevel.Warning, "{Code} No snapshot could be written; the log grows until the next try.")]
    public static partial void NoSnapshot(ILogger log, string code, Exception why);
}
