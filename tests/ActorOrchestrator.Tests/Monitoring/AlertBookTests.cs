using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.Tests.Monitoring;

/// <summary>
/// Goal: an alert that lasts is raised once and ended once; one of a single poll is not raised.
/// Method: polls by hand.
/// </summary>
public sealed class AlertBookTests
{
    [Fact]
    public void An_alert_is_raised_at_its_second_poll_whatever_its_text()
    {
        var book = new AlertBook();
        string?[] polls = ["once", null, "for 2 s", "for 4 s", "for 6 s", null];

        IEnumerable<string> told = polls
            .Select(text => book.Take(text is null ? [] : [new Alert(Severity.Warning, Area.Task, "t", text)]))
            .Select(change => $"+{change.Begun.Length}-{change.Ended.Length}");

        Assert.Equal("+0-0 +0-0 +0-0 +1-0 +0-0 +0-1", string.Join(' ', told));
    }
}
