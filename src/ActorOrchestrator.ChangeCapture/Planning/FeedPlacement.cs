using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.Jobs;

namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>Decides which capture runs each feed, with the jobs' <see cref="Placement"/>. Pure.</summary>
/// <remarks>
/// <para>
/// A feed needs its sink type as a label. It weighs 1, or 0 while it is paused or has failed. A feed with a handover in
/// progress counts for its target, so the next plan agrees with the one that started the handover.
/// </para>
/// <para>
/// A capture may lack a feed's secret, or a route to its source. Since failed feeds are no load, such a capture would
/// attract one healthy feed after the other, and break each. So a feed that does not run after a move is moved again,
/// and remembers the capture. Each such move excludes one more capture, so the moves end.
/// </para>
/// </remarks>
internal static class FeedPlacement
{
    /// <param name="feeds">All feeds of the cluster.</param>
    /// <param name="captures">All captures.</param>
    /// <param name="mayBalance">Whether feeds may be moved for balance alone.</param>
    /// <param name="now">The wall clock.</param>
    public static FeedPlan Plan(
        IReadOnlyCollection<PlacedFeed> feeds, IReadOnlyCollection<LiveCapture> captures, bool mayBalance,
        DateTimeOffset now)
    {
        var captureById = captures.ToDictionary(capture => capture.Id, StringComparer.Ordinal);
        var feedByName = feeds.ToDictionary(feed => feed.Name, StringComparer.Ordinal);
        int budget = mayBalance ? Limits.Handovers - feeds.Count(feed => feed.Handover is not null) : 0;
        PlacementPlan plan = Placement.Plan(
            [.. feeds.Select(feed => ToPlaceable(feed, captures, now))],
            captures.Where(capture => !capture.Record.Sinks.IsEmpty).Select(ToCandidate), budget);

        List<FeedMove> moves = [];
        foreach (Move move in plan.Moves)
        {
            // A handover is never changed, even if its target has left: the capture may be committing it right now.
            PlacedFeed feed = feedByName[move.Job.Path];
            if (feed.Handover is not null || (move.To is null && feed.Epoch is 0))
            {
                continue;
            }

            bool isHandover = feed.Capture is not null && move.To is not null;
            AssignmentRecord? next = null;
            if (move.To is not null)
            {
                next = new AssignmentRecord(move.To, captureById[move.To].Since)
                {
                    MovedAt = isHandover ? now : null,
                    FailedOn = move.Job.FailedOn is [] ? null : [.. move.Job.FailedOn],
                };
            }

            moves.Add(new FeedMove(feed, next, isHandover));
        }

        return new FeedPlan(moves, plan.IsUneven);
    }

    private static Placeable ToPlaceable(PlacedFeed feed, IEnumerable<LiveCapture> captures, DateTimeOffset now)
    {
        bool isIdle = feed.IsPaused || feed.Status is { State: FeedState.Failed };
        bool mayLeave = feed is { Handover: null, IsPaused: false, Capture: not null };

        // The snapshot of a table without a key would start over, and a blocked sink may hold half of a batch.
        bool canStopCleanly = feed.Status is { State: FeedState.Normal, Checkpoint.Snapshots.IsEmpty: true };
        ImmutableArray<long> failedOn = feed.Assignment?.FailedOn ?? [];
        return new Placeable(feed.Name)
        {
            Weight = isIdle ? 0 : 1,

            // Any capture can report what is wrong with a feed that has no sink.
            Needs = feed.Sink is "" ? [] : [feed.Sink, .. feed.Labels],
            Member = feed.Handover?.To.Capture ?? feed.Capture?.Id,
            IsImmovable = !mayLeave || !canStopCleanly,
            IsFailing = mayLeave && IsBrokenByMove(feed, now),
            FailedOn = [.. failedOn.Intersect(captures.Select(capture => capture.Since))],
        };
    }

    private static bool IsBrokenByMove(PlacedFeed feed, DateTimeOffset now)
    {
        if (feed.Assignment?.MovedAt is not { } movedAt || feed.Status is not { } status
            || now - movedAt > Limits.MoveProbation)
        {
            return false;
        }

        return status.State is FeedState.Failed
            || (status.State is FeedState.Warning && now - status.Since >= Limits.BlockedAfterMove);
    }

    private static Candidate ToCandidate(LiveCapture capture) =>
        new(capture.Id, int.MaxValue, [.. capture.Record.Sinks, .. capture.Record.Labels ?? []], capture.Since);
}

/// <summary>A capture that has a session.</summary>
/// <param name="Id">Its member id.</param>
/// <param name="Since">The create revision of its key.</param>
/// <param name="Record">The value of that key; without sinks if it cannot be read.</param>
internal sealed record LiveCapture(string Id, long Since, CaptureRecord Record);

/// <summary>A feed, as far as placement is concerned.</summary>
internal sealed record PlacedFeed(string Name, string Sink)
{
    public bool IsPaused { get; init; }

    /// <summary>What its capture needs beside the sink; see <see cref="FeedLabels"/>.</summary>
    public IReadOnlyList<string> Labels { get; init; } = [];

    /// <summary>The revision of its assignment; 0 if it has none.</summary>
    public long Epoch { get; init; }

    public AssignmentRecord? Assignment { get; init; }

    /// <summary>The capture of its assignment; null if that capture has left.</summary>
    public LiveCapture? Capture { get; init; }

    /// <summary>Null until the assigned capture has reported on the feed's current definition.</summary>
    public StatusRecord? Status { get; init; }

    /// <summary>The handover that is in progress, if any.</summary>
    public Handover? Handover => Capture?.Record.HandoverOf(Name, Epoch);
}

/// <summary>A change of a feed's assignment.</summary>
/// <param name="Feed">The feed.</param>
/// <param name="To">Its next assignment; null if no capture has its sink.</param>
/// <param name="IsHandover">Whether its present capture must stop it first.</param>
internal sealed record FeedMove(PlacedFeed Feed, AssignmentRecord? To, bool IsHandover);

/// <param name="Moves">Empty in a balanced cluster.</param>
/// <param name="IsUneven">Whether more feeds should move for balance.</param>
internal sealed record FeedPlan(IReadOnlyList<FeedMove> Moves, bool IsUneven);
