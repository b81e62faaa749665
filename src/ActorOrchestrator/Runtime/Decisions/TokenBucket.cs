namespace ActorOrchestrator.Runtime;

/// <summary>Lets something happen at a steady rate, and a few times at once after a pause. Pure.</summary>
/// <remarks>In any span of length <c>t</c> it allows at most <c>capacity + t / interval</c>.</remarks>
/// <param name="capacity">How many at once.</param>
/// <param name="interval">How long until another one is allowed.</param>
internal sealed class TokenBucket(int capacity, TimeSpan interval)
{
    // When the bucket is full again; each token taken puts it off by one interval.
    private TimeSpan _fullAt = TimeSpan.MinValue;

    /// <summary>When the next one is allowed; not later than now if one is.</summary>
    public TimeSpan NextAt => _fullAt == TimeSpan.MinValue ? TimeSpan.MinValue : _fullAt - (interval * (capacity - 1));

    public bool MayTake(TimeSpan now) => NextAt <= now;

    /// <summary>Takes a token, also if none is left: then the next one is allowed after one interval, and no later.
    /// </summary>
    public void Take(TimeSpan now)
    {
        TimeSpan fullAt = (_fullAt > now ? _fullAt : now) + interval;
        TimeSpan emptyUntil = now + (interval * capacity);
        _fullAt = fullAt < emptyUntil ? fullAt : emptyUntil;
    }
}
