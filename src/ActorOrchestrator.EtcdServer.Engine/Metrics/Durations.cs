namespace ActorOrchestrator.EtcdServer.Metrics;

/// <summary>How long something took, each time: a histogram. Thread-safe and cheap to add to.</summary>
/// <param name="first">The upper end of the first bucket; each further one is twice as long.</param>
/// <param name="buckets">How many buckets have an end.</param>
internal sealed class Durations(TimeSpan first, int buckets)
{
    private readonly long[] _counts = new long[buckets + 1];
    private long _sum;

    /// <summary>How many buckets have an end. One more holds what is longer.</summary>
    public int Buckets => buckets;

    /// <summary>All durations together.</summary>
    public TimeSpan Sum => TimeSpan.FromTicks(Volatile.Read(ref _sum));

    /// <summary>Adds one.</summary>
    public void Add(TimeSpan duration)
    {
        var bucket = 0;
        for (long end = first.Ticks; bucket < buckets && duration.Ticks > end; end *= 2)
        {
            bucket++;
        }

        Interlocked.Increment(ref _counts[bucket]);
        Interlocked.Add(ref _sum, duration.Ticks);
    }

    /// <summary>The upper end of a bucket.</summary>
    public TimeSpan EndOf(int bucket) => first * (1L << bucket);

    /// <summary>How many fell into a bucket alone.</summary>
    public long CountOf(int bucket) => Volatile.Read(ref _counts[bucket]);
}
