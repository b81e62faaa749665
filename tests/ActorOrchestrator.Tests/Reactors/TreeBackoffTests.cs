using ActorOrchestrator.Reactors;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Tests.Reactors;

/// <summary>
/// Goal: pauses grow as the specification says, and a tree that fails too often is given up (section 3, C6, C7).
/// Method: failures at given times; many draws of each random pause.
/// </summary>
public sealed class TreeBackoffTests
{
    [Fact]
    public void A_tree_is_built_anew_five_times_in_five_minutes()
    {
        var backoff = new TreeBackoff();
        TimeSpan now = TimeSpan.Zero;

        Assert.Equal([1, 2, 4, 8, 16, null], Enumerable.Range(0, 6).Select(_ => backoff.Next(now)?.TotalSeconds));
    }

    [Fact]
    public void Failures_are_forgotten_after_five_minutes()
    {
        var backoff = new TreeBackoff();
        for (int minute = 0; minute < 100; minute += 2)
        {
            // At most three are remembered at any time.
            TimeSpan? pause = backoff.Next(TimeSpan.FromMinutes(minute));
            Assert.InRange(pause!.Value, TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(4));
        }
    }

    [Fact]
    public void A_pause_doubles_up_to_its_end_and_never_overflows()
    {
        var first = TimeSpan.FromMilliseconds(5);
        var last = TimeSpan.FromSeconds(1);

        Assert.Equal([5, 5, 10, 20], Enumerable.Range(-1, 4).Select(
            times => Backoff.Doubled(first, last, times).TotalMilliseconds));
        Assert.Equal(last, Backoff.Doubled(first, last, 8));
        Assert.Equal(last, Backoff.Doubled(first, last, int.MaxValue));
    }

    [Fact]
    public void Pauses_are_spread_within_their_bounds()
    {
        var pauses = new Pauses(new Random(1));

        ExpectSpread(10, 20, () => pauses.AfterConflicts(2));
        ExpectSpread(20, 40, () => pauses.AfterConflicts(4));
        ExpectSpread(40, 80, () => pauses.AfterConflicts(100));
        ExpectSpread(25, 75, () => pauses.AfterFailures(0));
        ExpectSpread(2_500, 7_500, () => pauses.AfterFailures(50));
        ExpectSpread(800, 1_200, () => pauses.Around(TimeSpan.FromSeconds(1)));
    }

    // All draws lie between the two, and come near both.
    private static void ExpectSpread(double least, double most, Func<TimeSpan> draw)
    {
        double[] all = [.. Enumerable.Range(0, 1_000).Select(_ => draw().TotalMilliseconds)];
        double near = (most - least) / 20;
        Assert.InRange(all.Min(), least, least + near);
        Assert.InRange(all.Max(), most - near, most);
    }
}
