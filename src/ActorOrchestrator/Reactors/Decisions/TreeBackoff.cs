namespace ActorOrchestrator.Reactors;

/// <summary>How long a tree that failed waits before it is built anew, and when it is not any more. Pure.</summary>
internal sealed class TreeBackoff
{
    private readonly Queue<TimeSpan> _failures = new();

    /// <summary>Notes a failure.</summary>
    /// <returns>The pause before the next build; null if it has failed too often.</returns>
    public TimeSpan? Next(TimeSpan now)
    {
        while (_failures.TryPeek(out TimeSpan oldest) && now - oldest > Limits.RebuildWindow)
        {
            _failures.Dequeue();
        }

        _failures.Enqueue(now);
        return _failures.Count > Limits.Rebuilds
            ? null
            : Backoff.Doubled(Limits.RebuildFirst, Limits.RebuildLast, _failures.Count - 1);
    }
}
