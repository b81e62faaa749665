using System.CommandLine;
using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Operations;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.Cli.Commands.Feed;

/// <summary><c>ao feed list</c>.</summary>
internal sealed class FeedList()
    : FeedVerb("list", "Lists all feeds. Exits with 5 if a feed has failed or no capture is running.", "ao feed list")
{
    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, FeedKeys keys, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        ImmutableArray<FeedView> feeds = await new FeedClient(etcd, keys.Cluster, call.Shell.Time).ListAsync(stop);
        var report = new Report(
            ["feed", "state", new("delay", "s"), "perSecond", "capture", "snapshot", new("reason", IsLong: true)],
            [
                .. feeds.Select(feed => new Row(
                    feed.Name, StateOf(feed), feed.Delay, feed.ChangesPerSecond, feed.Capture,
                    feed.Snapshot is null ? null : feed.Snapshot.Table ?? "waits", feed.Reason)),
            ])
        {
            Note = feeds.IsEmpty ? $"There are no feeds under {keys.Root}. Create one with `ao feed apply FILE`."
                : null,
        };
        JsonNode document = JsonText.Document(report);
        foreach ((int row, FeedView feed) in feeds.Index())
        {
            document[row]!["health"] = Values.Word(FeedAlerts.HealthOf(feed));
        }

        call.Print(report with { Document = document });
        return feeds.Any(feed => feed.NeedsOperator) ? ExitCodes.Unhealthy : ExitCodes.Done;
    }
}

/// <summary><c>ao feed show</c>.</summary>
internal sealed class FeedShow : FeedVerb
{
    private readonly Argument<string> _feed = Required<string>("NAME", "The name of the feed.");

    public FeedShow()
        : base(
            "show", "Shows the status of a feed. Exits with 5 if it has failed or no capture is running.",
            "ao feed show shop") =>
        Add(_feed);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, FeedKeys keys, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        FeedView feed = await new FeedClient(etcd, keys.Cluster, call.Shell.Time)
            .GetAsync(call.Arguments.GetRequiredValue(_feed), stop);
        bool isForPeople = call.Settings.Output is OutputFormat.Table;

        // People would read the state twice, as "running" and as "normal".
        HealthState health = FeedAlerts.HealthOf(feed);
        string? healthText = isForPeople && health is HealthState.Normal ? null : Values.Word(health);
        (Column Column, object? Value)[] facts =
        [
            ("feed", feed.Name), ("state", StateOf(feed)), ("since", feed.Since), ("code", feed.Code),
            ("reason", feed.Reason), ("nextTry", feed.NextTry), (new("delay", "s"), feed.Delay),
            (new("logIsKept", "h"), feed.KeepsLog?.TotalHours), ("changes", feed.Changes),
            ("perSecond", feed.ChangesPerSecond), ("position", feed.Position), ("checkpointTs", $"{feed.CheckpointTs}"),
            ("resolvedTs", $"{feed.ResolvedTs}"),
            ("snapshot", feed.Snapshot is not { } under ? "done" : under.Table ?? "waits"),
            ("snapshotRows", feed.Snapshot?.Rows), ("tablesLeft", feed.Snapshot?.TablesLeft), ("capture", feed.Capture),
            ("host", feed.Host), ("health", healthText),
        ];
        call.Print(
            Report.One([.. facts.Where(fact => fact.Value is not null || !isForPeople)]).With("notes", feed.Notes));
        return feed.NeedsOperator ? ExitCodes.Unhealthy : ExitCodes.Done;
    }
}
