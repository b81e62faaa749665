using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.ChangeCapture.Operations;

/// <summary>Judges the health of feeds. Pure.</summary>
internal static class FeedAlerts
{
    public static HealthState HealthOf(FeedView feed) => feed.State switch
    {
        FeedState.Failed => HealthState.Failed,
        _ when feed.IsHeld => HealthState.Failed,
        _ when feed.HasNoWorker => HealthState.NoWorker,
        FeedState.Warning => HealthState.Retrying,
        FeedState.Stopped => HealthState.Paused,
        FeedState.Pending => HealthState.Waiting,
        _ => HealthState.Normal,
    };

    public static WorkloadReport ReportOf(ImmutableArray<FeedView> feeds, DateTimeOffset now) =>
        new([.. feeds.SelectMany(feed => AlertsOf(feed, now))])
        {
            Held = [.. feeds.Where(feed => feed.Code is RestoreGuard.Code).Select(feed => $"feed {feed.Name}")],
        };

    private static IEnumerable<Alert> AlertsOf(FeedView feed, DateTimeOffset now)
    {
        if (feed is { State: not FeedState.Failed, OpenFailure: { } failure })
        {
            yield return Alert.Of(HealthState.Failed, Area.Changefeed, feed.Name, failure.Reason ?? "") with
            {
                Code = failure.Code,
                Since = failure.Since,
            };
        }

        if (feed is { State: FeedState.Failed or FeedState.Warning or FeedState.Pending, Code: not LogExpiry.Code })
        {
            string text = feed.HasNoWorker
                ? "There is no worker. Start one with `ao node --with cdc`."
                : feed.Reason ?? "The feed is connecting.";
            yield return Alert.Of(HealthOf(feed), Area.Changefeed, feed.Name, text) with
            {
                Code = feed.Code,
                Since = feed.Since,
            };
        }

        if (feed.LogExpiresAt is { } expiry)
        {
            yield return new Alert(
                Severity.Warning, Area.Changefeed, feed.Name,
                $"The source may purge the binlog that this feed still needs {TimeLeft.Until(expiry, now)}. Let the "
                + "feed catch up, or raise the source's binlog retention.")
            {
                Code = LogExpiry.Code,
                Deadline = expiry,
            };
        }
    }
}
