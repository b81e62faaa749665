using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;

namespace ActorOrchestrator.ChangeCapture.Tests.Planning;

public sealed class FeedPlacementTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddYears(50);
    private static readonly LiveCapture A = Capture("a", 1);
    private static readonly LiveCapture B = Capture("b", 2);

    [Fact]
    public void A_running_feed_is_handed_over_and_a_feed_without_a_capture_is_assigned()
    {
        Assert.Equal("f0 handed to b", Plan([Running(0, A), Running(1, A)], A, B));
        Assert.Equal("f1 assigned to b", Plan([Running(0, A), Running(1, Capture("gone", 9), isGone: true)], A, B));
    }

    [Fact]
    public void A_difference_of_one_moves_nothing() =>
        Assert.Equal("", Plan([Running(0, A), Running(1, A), Running(2, B)], A, B));

    [Fact]
    public void A_feed_goes_only_to_a_capture_with_its_sink()
    {
        PlacedFeed[] feeds = [Running(0, A) with { Sink = "kafka" }, Running(1, A)];

        Assert.Equal("f0 unassigned", Plan(feeds, A, B));
        Assert.Equal("f0 handed to c", Plan(feeds, A, Capture("c", 3, "kafka")));
        Assert.Equal("", Plan([new PlacedFeed("new", "kafka")], A, B));
    }

    [Fact]
    public void Paused_and_failed_feeds_are_no_load_and_stay()
    {
        PlacedFeed[] idle = [Running(0, B) with { IsPaused = true }, InState(Running(1, B), FeedState.Failed)];

        Assert.Equal("f2 handed to b", Plan([.. idle, Running(2, A), Running(3, A)], A, B));
        Assert.Equal("", Plan([.. idle, Running(2, B)], A, B));
    }

    [Fact]
    public void A_feed_that_could_not_stop_without_repeating_stays()
    {
        var snapshot = new StatusRecord { State = FeedState.Normal, Checkpoint = new() { Snapshots = [new()] } };
        PlacedFeed[] feeds =
        [
            Running(0, A) with { Status = snapshot }, InState(Running(1, A), FeedState.Warning),
            Running(2, A) with { Status = null },
        ];

        Assert.Equal("", Plan(feeds, A, B));
    }

    [Fact]
    public void A_handover_in_progress_counts_for_its_target_and_is_never_changed()
    {
        LiveCapture a = A with { Record = A.Record with { Handovers = [new("f0", 10, new("b", 2))] } };
        PlacedFeed[] feeds = [Running(0, a), Running(1, a)];

        Assert.Equal("", Plan(feeds, a, B));
        Assert.Equal("", Plan(feeds, a));
    }

    [Fact]
    public void Only_a_few_feeds_move_at_once()
    {
        FeedPlan plan = FeedPlacement.Plan([.. Enumerable.Range(0, 200).Select(n => Running(n, A))], [A, B], true, Now);

        Assert.Equal((Limits.Handovers, true), (plan.Moves.Count, plan.IsUneven));
    }

    [Theory]
    [InlineData(FeedState.Failed, 10, 0, "f0 handed to a")]
    [InlineData(FeedState.Failed, 600, 0, "")]
    [InlineData(FeedState.Warning, 60, 40, "f0 handed to a")]
    [InlineData(FeedState.Warning, 60, 5, "")]
    public void A_feed_that_does_not_run_soon_after_a_move_is_moved_again(
        FeedState state, int secondsSinceMove, int secondsInState, string expected)
    {
        PlacedFeed feed = Running(0, B) with
        {
            Assignment = new("b", 2) { MovedAt = Now.AddSeconds(-secondsSinceMove) },
            Status = new StatusRecord { State = state, Since = Now.AddSeconds(-secondsInState) },
        };

        Assert.Equal(expected, Plan([feed], A, B));
        Assert.Equal("", Plan([feed with { Assignment = feed.Assignment with { FailedOn = [A.Since] } }], A, B));
    }

    private static LiveCapture Capture(string id, long since, string sink = "http") =>
        new(id, since, new CaptureRecord([sink]));

    private static PlacedFeed Running(int number, LiveCapture capture, bool isGone = false) => new($"f{number}", "http")
    {
        Epoch = 10,
        Assignment = new(capture.Id, capture.Since),
        Capture = isGone ? null : capture,
        Status = new StatusRecord { State = FeedState.Normal },
    };

    private static PlacedFeed InState(PlacedFeed feed, FeedState state) =>
        feed with { Status = new StatusRecord { State = state } };

    private static string Plan(PlacedFeed[] feeds, params LiveCapture[] captures) => string.Join(
        ", ",
        FeedPlacement.Plan(feeds, captures, mayBalance: true, Now).Moves.Select(move => move switch
        {
            { To: null } => $"{move.Feed.Name} unassigned",
            { IsHandover: true } => $"{move.Feed.Name} handed to {move.To.Capture}",
            _ => $"{move.Feed.Name} assigned to {move.To.Capture}",
        }));
}
