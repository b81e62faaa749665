using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Operations;
using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.ChangeCapture.Tests.Operations;

/// <summary>
/// Goal: a feed that may lose its binlog has one alert with the deadline, also while it is paused.
/// Method: statuses made by hand.
/// </summary>
public sealed class FeedAlertsTests
{
    [Theory]
    [InlineData(FeedState.Stopped, 11, false)]
    [InlineData(FeedState.Stopped, 13, true)]
    [InlineData(FeedState.Normal, 13, true)]
    public void A_feed_that_is_behind_by_half_of_the_retention_has_an_alert(FeedState state, int hours, bool alerts)
    {
        DateTimeOffset now = DateTimeOffset.UnixEpoch.AddYears(57);
        var status = new StatusRecord { State = state, BehindSince = now.AddHours(-hours), KeepsLogSeconds = 86_400 };

        WorkloadReport report = FeedAlerts.ReportOf([FeedView.Of("f", status, now)], now);

        Assert.Equal(
            alerts ? [("AO-CAP-8103", now.AddHours(24 - hours))] : [],
            report.Alerts.Select(alert => (alert.Code!, alert.Deadline!.Value)));
    }
}
