using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Commands;
using static ActorOrchestrator.Dashboard.Views.News;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>The changefeeds at one moment.</summary>
internal sealed record FeedsLook(ImmutableArray<ChangefeedInfo> Feeds, WorkloadReport Report) : IModuleLook
{
    public IEnumerable<Flow> Flows => Feeds.Select(feed => new Flow(feed.Feed, feed.ChangesPerSecond, feed.Delay));

    public IEnumerable<NodeEvent> EventsSince(IModuleLook before) =>
        Compare(((FeedsLook)before).Feeds, Feeds, one => one.Feed, OfFeed);

    private static NodeEvent? OfFeed(ChangefeedInfo? old, ChangefeedInfo? now) => (old, now) switch
    {
        ({ } one, null) => Told("changefeed", "", $"Feed {one.Feed} was removed."),
        (_, { } one) when (old?.State, old?.Capture) != (one.State, one.Capture) => Told(
            "changefeed", one.Capture ?? "", $"Feed {one.Feed} {StateOf(one)}. {one.Reason}".TrimEnd())
            with
        { Code = one.Code },
        _ => null,
    };

    private static string StateOf(ChangefeedInfo feed) =>
        feed.State is FeedState.Failed ? "has failed" : $"is {FeedStateText.Of(feed.State)}";
}
