namespace ActorOrchestrator.Cluster.Diagnostics;

/// <summary>Lets a line about a lasting trouble through at first, and then once a minute.</summary>
internal sealed class LogPace(TimeProvider time)
{
    private readonly Lock _gate = new();
    private long? _last;

    public bool IsDue()
    {
        lock (_gate)
        {
            bool isDue = _last is not { } last || time.GetElapsedTime(last) >= Limits.LogInterval;
            _last = isDue ? time.GetTimestamp() : _last;
            return isDue;
        }
    }
}
