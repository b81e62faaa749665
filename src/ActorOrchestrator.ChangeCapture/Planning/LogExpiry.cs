using System.Globalization;
using ActorOrchestrator.ChangeCapture.Keys;

namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>Warns before a source deletes the log that a feed still needs. Pure.</summary>
internal static class LogExpiry
{
    public static Finding? Of(StatusRecord status, DateTimeOffset now) =>
        status is { BehindSince: { } since, KeepsLogSeconds: > 0 and <= uint.MaxValue and long seconds }
        && status.State is not FeedState.Failed && (now - since).TotalSeconds * 2 > seconds
            ? new Finding("AO-CAP-8103", string.Create(
                CultureInfo.InvariantCulture,
                $"The source may delete the log that this feed needs as early as "
                + $"{since.AddSeconds(seconds).UtcDateTime:yyyy-MM-dd HH:mm} UTC."))
            : null;
}
