using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>The states of a feed, named as in TiCDC.</summary>
public enum FeedState
{
    /// <summary>It waits for a capture, or is connecting.</summary>
    Pending,

    /// <summary>It sends changes as they come.</summary>
    Normal,

    /// <summary>It is blocked by a problem that may be transient, and keeps retrying.</summary>
    Warning,

    /// <summary>It was paused, or is held because etcd was restored from a backup.</summary>
    Stopped,

    /// <summary>It needs manual intervention, and must then be resumed.</summary>
    Failed,
}

/// <summary>The status of a feed, as stored by its capture up to a second ago.</summary>
/// <param name="Name">The feed.</param>
/// <param name="State">The state of the feed.</param>
public sealed record FeedView(string Name, FeedState State)
{
    /// <summary>The code of <see cref="Reason"/>; null if there is none.</summary>
    public string? Code { get; init; }

    /// <summary>Why its state is not normal.</summary>
    public string? Reason { get; init; }

    /// <summary>When it entered this state; null if no capture has reported it.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>When the next retry is due.</summary>
    public DateTimeOffset? NextTry { get; init; }

    /// <summary>The member that runs it; null for none.</summary>
    public string? Capture { get; init; }

    /// <summary>
    /// The age of the oldest change that may be waiting, to the second. It is measured across two clocks, so clock skew
    /// affects it.
    /// </summary>
    public TimeSpan Delay { get; init; }

    /// <summary>The database server that it reads or has read last, as <c>host:port</c>; null for none.</summary>
    public string? Host { get; init; }

    /// <summary>The source's log retention period; null if it is unlimited or unknown.</summary>
    public TimeSpan? KeepsLog { get; init; }

    /// <summary>The number of changes delivered to the sink, including redeliveries.</summary>
    public long Changes { get; init; }

    /// <summary>The number of changes delivered in the last second.</summary>
    public long ChangesPerSecond { get; init; }

    /// <summary>The position that it resumes from after a crash; null before its first start.</summary>
    public string? Position { get; init; }

    /// <summary>All changes up to this <see cref="Change.Ts"/> are durable in the sink.</summary>
    public long CheckpointTs { get; init; }

    /// <summary>All changes up to this <see cref="Change.Ts"/> have been read.</summary>
    public long ResolvedTs { get; init; }

    /// <summary>The snapshot in progress; null if there is none.</summary>
    public SnapshotProgress? Snapshot { get; init; }

    /// <summary>Warnings that do not stop the feed, each with its code.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>Whether it should run, and no capture does.</summary>
    internal bool HasNoWorker { get; init; }

    /// <summary>Whether it should run, and is held because etcd was restored.</summary>
    internal bool IsHeld { get; init; }

    /// <summary>Its failure, also while it moves and another capture tries again; null for none.</summary>
    internal FeedFailure? OpenFailure { get; init; }

    /// <inheritdoc cref="LogExpiry.DeadlineOf"/>
    internal DateTimeOffset? LogExpiresAt { get; init; }

    /// <summary>Whether it stands until a person acts.</summary>
    internal bool NeedsOperator => State is FeedState.Failed || HasNoWorker || IsHeld;

    internal static FeedView Of(
        string name, Lookup<Stored<FeedRecord>>.Found stored, Snapshot snapshot, FeedKeys keys, DateTimeOffset now)
    {
        Stored<StatusRecord> last = snapshot.Get(keys.Statuses, name).OrElse(new(new StatusRecord()));
        if (stored.Value.Value is not { } feed || last.Value is null)
        {
            return new FeedView(
                name, FeedState.Failed)
            { Code = "AO-CAP-8304", Reason = stored.Value.Fault + last.Fault };
        }

        StatusRecord status = last.Value.Feed.Equals(feed.Id, StringComparison.Ordinal) ? last.Value : new();
        var assigned = snapshot.Get(keys.Assignments, name) as Lookup<Stored<AssignmentRecord>>.Found;
        string? capture = assigned?.Value.Value is { } to
            && snapshot.Find(keys.Captures.At(to.Capture).Key)?.CreateRevision == to.Since ? to.Capture : null;
        FeedView view = Of(name, status, now) with { Capture = capture };
        if (keys.Restore.IsHeld(snapshot))
        {
            return view with
            {
                IsHeld = !feed.Paused,
                State = FeedState.Stopped,
                Code = RestoreGuard.Code,
                Reason = RestoreGuard.Reason,
                Since = null,
                NextTry = null,
                ChangesPerSecond = 0,
            };
        }

        if (status.Revision == stored.State.ModRevision)
        {
            view = view with { OpenFailure = status.OpenFailure() };
        }

        if (capture is not null
            && (status.Epoch, status.Revision) == (assigned?.State.ModRevision, stored.State.ModRevision))
        {
            return view;
        }

        bool isStopped = feed.Paused && capture is null;
        bool isPausing = feed.Paused && capture is not null;
        bool hasCaptures = snapshot.All(keys.Captures).Any();
        return view with
        {
            HasNoWorker = !isStopped && !hasCaptures,
            State = isStopped ? FeedState.Stopped : FeedState.Pending,
            Code = isStopped || isPausing ? null : "AO-CAP-8303",
            Reason = isStopped ? null
                : isPausing ? $"The feed is pausing; {capture} has not confirmed that yet."
                : capture is not null ? $"{capture} has not answered yet."
                : hasCaptures ? FeedLabels.DescribeWait(feed)
                : "No capture is running.",
            Since = null,
            NextTry = null,
            ChangesPerSecond = 0,
        };
    }

    internal static FeedView Of(string name, StatusRecord status, DateTimeOffset now)
    {
        Finding? expiry = LogExpiry.Of(status, now);
        bool isLate = expiry is not null && status.State is FeedState.Normal;
        return new FeedView(name, isLate ? FeedState.Warning : status.State)
        {
            Code = isLate ? expiry?.Code : status.Code,
            Reason = isLate ? expiry?.Reason : status.Reason,
            Since = isLate ? null : status.Since,
            NextTry = status.NextTry > now ? status.NextTry : null,
            Delay = TimeSpan.FromSeconds(Math.Floor(Math.Max(0, (now - status.BehindSince)?.TotalSeconds ?? 0))),
            KeepsLog = status.KeepsLogSeconds is > 0 and <= uint.MaxValue and long seconds
                ? TimeSpan.FromSeconds(seconds)
                : null,
            LogExpiresAt = LogExpiry.DeadlineOf(status, now),
            Host = status.Host,
            Changes = status.Changes,
            ChangesPerSecond = status.ChangesPerSecond,
            Position = status.Checkpoint.Position,
            CheckpointTs = status.Checkpoint.Ts,
            ResolvedTs = status.ResolvedTs,
            Snapshot = status.Checkpoint.Snapshots is [var job, ..]
                ? new SnapshotProgress(job.Table is "" ? null : $"{job.Schema}.{job.Table}", job.Rows, job.Left)
                : null,
            Notes = expiry is null || isLate ? status.Notes : [$"{expiry}", .. status.Notes],
        };
    }
}

/// <summary>The progress of a snapshot. Tables are sent in the order of their names.</summary>
/// <param name="Table">The table that was read last; null before the first.</param>
/// <param name="Rows">The number of rows so far, across all tables.</param>
/// <param name="TablesLeft">The number of tables that are not done; 0 before the first.</param>
public sealed record SnapshotProgress(string? Table, long Rows, int TablesLeft);
