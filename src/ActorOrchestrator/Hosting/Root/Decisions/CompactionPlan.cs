namespace ActorOrchestrator.Hosting.Root;

/// <summary>Decides up to which revision the leader compacts: by time, and sooner if the store fills. Pure.</summary>
internal sealed class CompactionPlan(TimeSpan interval)
{
    private const double ShareThatHurries = 0.5;

    // If current values fill the store, a compaction frees nothing. So the next one waits for this much growth.
    private const double MinGrowth = 0.05;

    private TimeSpan? _notedAt;
    private long _notedRevision;
    private long _lastRevision;
    private double _lowestShare;

    public bool IsDue(TimeSpan now) => _notedAt is not { } notedAt || now - notedAt >= interval;

    /// <param name="now">On the monotonic clock.</param>
    /// <param name="revision">Of the store.</param>
    /// <param name="share">How much of its quota the store uses; 0 if that is not known.</param>
    /// <returns>0 for no compaction.</returns>
    public long Next(TimeSpan now, long revision, double share)
    {
        long target = 0;
        if (IsDue(now))
        {
            target = _notedRevision;
            _notedRevision = revision;
            _notedAt = now;
        }

        _lowestShare = Math.Min(_lowestShare, share);
        if (share >= ShareThatHurries && share - _lowestShare >= MinGrowth && _lastRevision > 0)
        {
            // The history since the last call stays, for watches and reads that are under way.
            target = _lastRevision;
            _lowestShare = share;
        }

        _lastRevision = revision;
        return target;
    }
}
