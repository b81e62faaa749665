using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Sources.MySql;

namespace ActorOrchestrator.ChangeCapture.Commands;

/// <summary>Decides whether the commands for a feed have taken effect. Pure.</summary>
/// <remarks>A feed is pending until its capture has reported on the latest command, so a status from before the command
/// is never mistaken for its result.</remarks>
internal static class FeedWait
{
    /// <returns>What the feed is waiting for; null if it is running, or has stopped after a pause.</returns>
    /// <exception cref="FeedException">The feed has failed.</exception>
    public static string? Check(FeedView feed)
    {
        if (feed.State is FeedState.Failed)
        {
            throw new FeedException(feed.Code ?? "AO-CAP-8305", $"The feed {feed.Name} has failed. {feed.Reason}");
        }

        // A feed that is close to the end of the binlog's retention warns but is running.
        bool isRunning = feed.State is FeedState.Normal
            || feed is { State: FeedState.Warning, Code: LogExpiry.Code };
        bool isPaused = feed is { State: FeedState.Stopped, IsHeld: false };
        if (isRunning || isPaused)
        {
            return null;
        }

        return $"{feed.Name} ({FeedStateText.Of(feed.State)}): {feed.Reason ?? "It is connecting."}";
    }

    /// <returns>What the feed is waiting for; null if it has sent all snapshots.</returns>
    /// <exception cref="FeedException">The feed has failed, or is paused.</exception>
    public static string? CheckSnapshot(FeedView feed)
    {
        if (Check(feed) is { } waiting)
        {
            return waiting;
        }

        if (feed.State is FeedState.Stopped)
        {
            throw new FeedException(
                "AO-CAP-8302", $"The feed {feed.Name} is paused, and sends no snapshot until it is resumed.");
        }

        if (feed.Snapshot is not null && feed.Notes.FirstOrDefault(SnapshotWait.IsNote) is { } note)
        {
            return $"{feed.Name}: {note}";
        }

        return feed.Snapshot is { } snapshot
            ? $"{feed.Name} is sending the snapshot of {snapshot.Table ?? "its first table"}."
            : null;
    }
}
