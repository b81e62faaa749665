namespace ActorOrchestrator.Runtime;

/// <summary>A time limit that is set and cleared for each commit, and hardly ever reached. It keeps one reminder
/// running instead of starting and cancelling one each time.</summary>
/// <typeparam name="TReminder">When the loop gets it, it asks <see cref="IsReached"/>.</typeparam>
internal sealed class Deadline<TReminder>(ICarrier carrier)
    where TReminder : IInnerMessage, new()
{
    private TimeSpan? _at;
    private TimeSpan _remindsAt = TimeSpan.MaxValue;

    public void Set(TimeSpan now, TimeSpan after)
    {
        _at = now + after;
        if (_at < _remindsAt)
        {
            _remindsAt = _at.Value;
            carrier.Remind<TReminder>(after);
        }
    }

    public void Clear() => _at = null;

    /// <summary>True once for each limit that has passed. If it has moved on, the reminder follows it.</summary>
    public bool IsReached(TimeSpan now)
    {
        (TimeSpan? at, _at, _remindsAt) = (_at, null, TimeSpan.MaxValue);
        if (at > now)
        {
            Set(now, at.Value - now);
        }

        return at <= now;
    }
}
