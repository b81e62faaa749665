using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;

namespace ActorOrchestrator.ChangeCapture.Tests.Planning;

/// <summary>Goal: a quiet feed on a busy server writes its status seldom, and news are never held back. Method: the
/// position moves every second.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class StatusPaceTests
{
    private readonly StatusPace _pace = new();

    [Theory]
    [InlineData(0, 1, 10)]
    [InlineData(1, 1, 100)]
    [InlineData(0, 20, 100)]
    public void Only_a_feed_that_is_caught_up_and_has_no_changes_writes_less(int changes, int delay, int writes)
    {
        StatusRecord?[] due = [.. Enumerable.Range(0, 200).Select(second => Due(second, second * changes, delay))];

        Assert.Equal(writes, due[100..].OfType<StatusRecord>().Count());
        Assert.Equal(writes == 10, due.OfType<StatusRecord>().Last().BehindSince is null);
    }

    [Fact]
    public void A_change_is_stored_at_once_and_a_position_soon_after_it_has_come_to_rest()
    {
        Assert.Null(Enumerable.Range(0, 43).Select(second => Due(second)).ToList()[^1]);

        Assert.Equal("42", Due(44, position: 42)?.Checkpoint.Position);
        Assert.Null(Due(45));
        Assert.NotNull(Due(46, changes: 1));
    }

    private StatusRecord? Due(int second, long changes = 0, int delay = 1, int? position = null)
    {
        DateTimeOffset now = DateTimeOffset.UnixEpoch.AddSeconds(second);
        var status = new StatusRecord
        {
            State = FeedState.Normal,
            Changes = changes,
            Checkpoint = new Cursor { Position = $"{position ?? second}", Ts = second },
            ResolvedTs = second,
            BehindSince = now.AddSeconds(-delay),
        };
        return _pace.Due(status, now, TimeSpan.FromSeconds(second));
    }
}
