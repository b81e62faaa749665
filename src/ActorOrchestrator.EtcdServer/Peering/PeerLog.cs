using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer.Peering;

/// <summary>What a member tells about its connections with the others.</summary>
internal static partial class PeerLog
{
    [LoggerMessage(7210, LogLevel.Error, "{Code} Cannot listen for other members; retrying.")]
    public static partial void NotListening(ILogger log, string code, Exception why);

    [LoggerMessage(7211, LogLevel.Warning, "{Code} Cannot reach member {MemberId:x} at {Address}; retrying: {Why}.")]
    public static partial void Unreachable(ILogger log, string code, ulong memberId, string address, string why);

    [LoggerMessage(7212, LogLevel.Information, "Connected to member {MemberId:x} at {Address}.")]
    public static partial void Connected(ILogger log, ulong memberId, string address);

    [LoggerMessage(7213, LogLevel.Information, "Listening for other members on {Address}.")]
    public static partial void Listening(ILogger log, EtcdEndpoint address);

    [LoggerMessage(7214, LogLevel.Warning, "{Code} Still waiting for a leader, or for its data.{Hint}")]
    public static partial void Waiting(ILogger log, string code, string hint);
}
