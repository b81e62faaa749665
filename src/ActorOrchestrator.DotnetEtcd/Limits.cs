namespace ActorOrchestrator.DotnetEtcd;

/// <summary>Bounds on everything that can grow or wait, each with its reason.</summary>
internal static class Limits
{
    /// <summary>Messages of a stream that wait to be sent: one for each watch of a large client.</summary>
    public const int WaitingMessages = 65_536;

    /// <summary>Bytes that a slow reader may be behind before its stream is not read any further.</summary>
    public const int UnreadBytes = 1 << 20;

    /// <summary>gRPC's deadline comes this much after the client's own, which has the better message.</summary>
    public static readonly TimeSpan DeadlineGrace = TimeSpan.FromMilliseconds(50);
}
