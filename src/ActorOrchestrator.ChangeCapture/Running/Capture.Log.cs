using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>The log events of this package.</summary>
internal static partial class CaptureLog
{
    [LoggerMessage(8001, LogLevel.Information, "Feed {Feed} is {State}, at {Position}.")]
    public static partial void FeedIs(this ILogger log, string feed, string state, string? position);

    [LoggerMessage(8002, LogLevel.Information, "Feed {Feed} has finished its snapshot.")]
    public static partial void SnapshotDone(this ILogger log, string feed);

    [LoggerMessage(8003, LogLevel.Information, "Feed {Feed} discards its position {Position}, as requested.")]
    public static partial void PositionGivenUp(this ILogger log, string feed, string position);

    [LoggerMessage(8004, LogLevel.Warning, "{Code} Feed {Feed}: {Reason}")]
    public static partial void FeedWarns(this ILogger log, string code, string feed, string reason);

    [LoggerMessage(8005, LogLevel.Error, "{Code} Feed {Feed} has failed: {Reason}")]
    public static partial void FeedFailed(this ILogger log, string code, string feed, string reason, Exception? bug);

    [LoggerMessage(8006, LogLevel.Information, "Feed {Feed} has read a DDL, {Ddl}, before {Position}.")]
    public static partial void DdlRead(this ILogger log, string feed, string ddl, string? position);

    [LoggerMessage(8007, LogLevel.Information, "Feed {Feed} was handed over to {Capture}.")]
    public static partial void HandedOver(this ILogger log, string feed, string capture);

    [LoggerMessage(8012, LogLevel.Information, "Feed {Feed} sends with {Client}.")]
    public static partial void SinkUses(this ILogger log, string feed, string client);

    [LoggerMessage(8010, LogLevel.Warning, "Feed {Feed} could not deliver a batch to the application.")]
    public static partial void HandlerFailed(this ILogger log, string feed, Exception failure);

    [LoggerMessage(
        8011, LogLevel.Warning, "Feed {Feed} stops after waiting {Seconds} s for its sink. It may repeat that write.")]
    public static partial void WriteAbandoned(this ILogger log, string feed, double seconds);
}
