using ActorOrchestrator.Runtime;
using FsCheck;
using FsCheck.Fluent;

namespace ActorOrchestrator.Tests.Runtime;

/// <summary>
/// Goal: in any span of length t at most capacity + t / interval things happen (T2, E10).
/// Method: random times at which somebody wants to, and every span between two that were allowed.
/// </summary>
public sealed class TokenBucketTests
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    [Fact]
    public void T2_The_rate_is_kept_in_every_span()
    {
        Gen<(int, int[])> runs =
            from capacity in Gen.Choose(1, 4)
            from waits in Gen.Frequency((5, Gen.Choose(0, 20)), (1, Gen.Choose(40, 300))).ArrayOf()
            select (capacity, waits);
        Prop.ForAll(runs.ToArbitrary(), run =>
        {
            (int capacity, int[] waits) = run;
            var bucket = new TokenBucket(capacity, Interval);
            var taken = new List<TimeSpan>();
            TimeSpan now = TimeSpan.Zero;
            foreach (int wait in waits)
            {
                now += TimeSpan.FromMilliseconds(wait);
                Assert.Equal(bucket.NextAt <= now, bucket.MayTake(now));
                if (bucket.MayTake(now))
                {
                    bucket.Take(now);
                    taken.Add(now);
                }
            }

            for (int first = 0; first < taken.Count; first++)
            {
                for (int last = first; last < taken.Count; last++)
                {
                    Assert.True(last - first + 1 <= capacity + ((taken[last] - taken[first]) / Interval));
                }
            }
        }).QuickCheckThrowOnFailure();
    }

    [Fact]
    public void T2_It_is_full_at_first_and_after_a_pause()
    {
        var bucket = new TokenBucket(2, Interval);
        foreach (int second in new[] { 0, 1 })
        {
            var now = TimeSpan.FromSeconds(second);
            bucket.Take(now);
            Assert.True(bucket.MayTake(now));
            bucket.Take(now);
            Assert.False(bucket.MayTake(now));
            Assert.Equal(now + Interval, bucket.NextAt);
        }
    }

    [Fact]
    public void T2_Who_passes_the_bucket_makes_others_wait_for_one_interval_at_most()
    {
        var bucket = new TokenBucket(2, Interval);
        for (int i = 0; i < 1_000; i++)
        {
            bucket.Take(TimeSpan.Zero);
        }

        Assert.Equal(Interval, bucket.NextAt);
    }
}
