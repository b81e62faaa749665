using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>The feeds that a capture runs, for its metrics and its health check. Thread-safe.</summary>
internal sealed class FeedMeters : IDisposable
{
    private readonly ConcurrentDictionary<string, FeedView> _feeds = new(StringComparer.Ordinal);
    private readonly Meter _meter;
    private readonly Counter<long> _changes;
    private readonly Histogram<double> _writes;
    private readonly Counter<double> _throttled;

    public FeedMeters(string cluster)
    {
        _meter = new Meter("ActorOrchestrator", version: null, [new("cluster", cluster)]);
        _changes = _meter.CreateCounter<long>(
            "actororchestrator.feed.changes", "{change}", "Changes that are durable in the sink.");
        _writes = _meter.CreateHistogram<double>(
            "actororchestrator.feed.write.duration", "s", "Time until a batch is durable, retries included.");
        _throttled = _meter.CreateCounter<double>(
            "actororchestrator.feed.throttled", "s", "Time for which Kafka's brokers have throttled the feed.");
        _meter.CreateObservableGauge(
            "actororchestrator.feed.delay",
            () => Feeds.Select(feed => new Measurement<double>(feed.Delay.TotalSeconds, Tag(feed.Name))),
            "s",
            "The age of the oldest change that may be waiting.");
        _meter.CreateObservableGauge(
            "actororchestrator.feed.state",
            () => Feeds.Select(feed => new Measurement<int>(1, Tag(feed.Name), new("state", Word(feed.State)))),
            "1",
            "1 for the feed's current state.");
    }

    public IEnumerable<FeedView> Feeds => _feeds.Values.OrderBy(feed => feed.Name, StringComparer.Ordinal);

    public static string Word(FeedState state) => $"{state}".ToLowerInvariant();

    public void Show(FeedView feed) => _feeds[feed.Name] = feed;

    public void Forget(string feed) => _feeds.TryRemove(feed, out _);

    public void Written(string feed, int changes, TimeSpan took)
    {
        _changes.Add(changes, Tag(feed));
        _writes.Record(took.TotalSeconds, Tag(feed));
    }

    public void Throttled(string feed, TimeSpan time) => _throttled.Add(time.TotalSeconds, Tag(feed));

    public void Dispose() => _meter.Dispose();

    private static KeyValuePair<string, object?> Tag(string feed) => new("feed", feed);
}
