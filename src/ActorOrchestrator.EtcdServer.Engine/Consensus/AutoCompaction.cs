namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Which revision to compact to, as time goes by. Pure: the time is told.</summary>
/// <param name="mode">By age or by number.</param>
/// <param name="retention">Seconds, or revisions; more than 0.</param>
internal sealed class AutoCompaction(AutoCompactionMode mode, long retention)
{
    private const int LooksOfOnePeriod = 10;

    private static readonly TimeSpan RevisionInterval = TimeSpan.FromMinutes(5);

    // What the revision was at the last looks; the oldest is one period old.
    private readonly Queue<long> _looks = new();
    private TimeSpan _next = mode is AutoCompactionMode.Revision
        ? RevisionInterval
        : TimeSpan.FromSeconds(retention) / LooksOfOnePeriod;

    /// <summary>What is to be compacted now.</summary>
    /// <param name="sinceStart">Monotonic time.</param>
    /// <param name="revision">The newest one.</param>
    /// <param name="compacted">The last revision that was compacted to.</param>
    /// <returns>The revision; null for nothing.</returns>
    public long? Look(TimeSpan sinceStart, long revision, long compacted)
    {
        if (sinceStart < _next)
        {
            return null;
        }

        long to;
        if (mode is AutoCompactionMode.Revision)
        {
            _next = sinceStart + RevisionInterval;
            to = revision - retention;
        }
        else
        {
            _next = sinceStart + (TimeSpan.FromSeconds(retention) / LooksOfOnePeriod);
            _looks.Enqueue(revision);
            to = _looks.Count > LooksOfOnePeriod ? _looks.Dequeue() : 0;
        }

        return to > Math.Max(compacted, 0) ? to : null;
    }
}
