using ActorOrchestrator.Deciding.Pacing;
using ActorOrchestrator.Running.Tree;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Deciding.Pacing;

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
            times => TreeSetting.Doubled(first, last, times).TotalMilliseconds));
        Assert.Equal(last, TreeSetting.Doubled(first, last, 8));
        Assert.Equal(last, TreeSetting.Doubled(first, last, int.MaxValue));
    }

    [Fact]
    public void Pauses_are_spread_within_their_bounds()
    {
        TreeSetting tree = new TreeStand().Setting;

        ExpectSpread(2.5, 5, () => tree.ConflictPause(2));
        ExpectSpread(5, 10, () => tree.ConflictPause(4));
        ExpectSpread(40, 80, () => tree.ConflictPause(100));
        ExpectSpread(25, 75, () => tree.TransientPause(0, storeFull: false));
        ExpectSpread(2_500, 7_500, () => tree.TransientPause(50, storeFull: false));
        ExpectSpread(30_000, 90_000, () => tree.TransientPause(50, storeFull: true));
        ExpectSpread(800, 1_200, () => tree.Around(TimeSpan.FromSeconds(1)));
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
