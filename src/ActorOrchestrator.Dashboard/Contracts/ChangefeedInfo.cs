using System.ComponentModel;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>A changefeed.</summary>
internal sealed record ChangefeedInfo(
    string Feed,
    ChangeCapture.FeedState State,
    DateTimeOffset? Since,
    string? Code,
    [Description("Why its state is not normal.")] string? Reason,
    DateTimeOffset? NextTry,
    [Description("The member that runs it.")] string? Capture,
    [Description("The age of the oldest change that may be waiting.")] TimeSpan Delay,
    long Changes,
    long ChangesPerSecond,
    [Description("The position that it resumes from after a crash.")] string? Position,
    [Description("Changes up to this timestamp are durable in the sink.")] string CheckpointTs,
    [Description("Changes up to this timestamp have been read.")] string ResolvedTs,
    [Description("The snapshot in progress.")] ChangeCapture.SnapshotProgress? Snapshot,
    ImmutableArray<string> Notes,
    [Description("The database server that it reads or has read last.")] string? Host)
{
    public HealthState Health { get; init; }

    [Description("Its state in the words of the dashboard.")]
    public string Status { get; init; } = "";
}
