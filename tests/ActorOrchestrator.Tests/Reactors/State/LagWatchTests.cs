using ActorOrchestrator.Reactors.State;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: a snapshot that cannot keep up is noticed, and one whose keys are quiet in a busy store is not taken for one.
/// Method: looks once a second, with the revisions that each of them would show.
/// </summary>
public sealed class LagWatchTests
{
    private const int WritesPerSecond = 5_000;

    private readonly LagWatch _watch = new(limit: 1_000);

    [Fact]
    public void Who_stands_still_is_noticed_after_a_minute()
    {
        for (int second = 1; second <= 60; second++)
        {
            Assert.Null(Look(revision: 7, second));
        }

        Assert.Equal(TimeSpan.FromSeconds(1), Look(revision: 7, second: 61));
        Assert.Null(Look(revision: 61 * WritesPerSecond, second: 61));
    }

    [Fact]
    public void Who_falls_back_further_and_further_is_noticed()
    {
        TimeSpan? since = null;
        for (int second = 1; second < 1_000 && since is null; second++)
        {
            since = Look(revision: second * WritesPerSecond / 10, second);
        }

        Assert.NotNull(since);
    }

    [Fact]
    public void Who_hears_of_the_store_only_now_and_then_is_not_behind()
    {
        for (int second = 0; second < 1_000; second++)
        {
            Assert.Null(Look(revision: second / 9 * 9 * WritesPerSecond, second));
        }
    }

    private TimeSpan? Look(long revision, int second) =>
        _watch.Since(revision, (second * WritesPerSecond) - revision, TimeSpan.FromSeconds(second));
}
