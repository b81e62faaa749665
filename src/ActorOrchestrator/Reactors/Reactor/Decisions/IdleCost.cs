namespace ActorOrchestrator.Reactors.Reactor;

/// <summary>Adds up ticks that only the timer caused and that did nothing, until they cover a minute. Pure.</summary>
internal sealed class IdleCost
{
    private TimeSpan? _lastAt;
    private TimeSpan _covered;
    private TimeSpan _spent;
    private int _ticks;

    public double TicksPerSecond => _ticks / _covered.TotalSeconds;

    public double PercentOfCore => 100 * (_spent / _covered);

    /// <summary>Counts a tick that has just ended.</summary>
    /// <returns>True once: for the tick that completes the minute.</returns>
    public bool Add(TickReasons reasons, TickResult result, TimeSpan took, TimeSpan now)
    {
        TimeSpan gap = now - (_lastAt ?? now);
        _lastAt = now;
        if (_covered >= Limits.IdleReport || reasons is not TickReasons.Timer
            || result is not TickResult.Continue { Groups.IsEmpty: true, Effects.IsEmpty: true })
        {
            return false;
        }

        _ticks++;
        _spent += took;
        _covered += gap;
        return _covered >= Limits.IdleReport;
    }
}
