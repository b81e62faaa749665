namespace ActorOrchestrator.Reactors.State;

/// <summary>Tells a snapshot that cannot keep up from one whose prefix is quiet in a busy store.</summary>
/// <remarks>Both are many revisions behind at any moment. The quiet one reaches every revision soon after it was made,
/// when it is asked or when a key of its own changes.</remarks>
/// <param name="limit">How many revisions are no lag.</param>
internal sealed class LagWatch(long limit)
{
    private TimeSpan _since;
    private long _store;

    /// <summary>Looks at it now: who asks regularly learns of a lag that lasts.</summary>
    /// <param name="revision">Of the snapshot.</param>
    /// <param name="lag">How many more revisions the store has.</param>
    /// <param name="now">The time.</param>
    /// <returns>Since when a revision is waited for that should have come long ago; null if none is.</returns>
    public TimeSpan? Since(long revision, long lag, TimeSpan now)
    {
        if (lag < limit)
        {
            _store = 0;
        }
        else if (revision >= _store)
        {
            (_since, _store) = (now, revision + lag);
        }

        return _store > 0 && now - _since >= Limits.LagPatience ? _since : null;
    }
}
