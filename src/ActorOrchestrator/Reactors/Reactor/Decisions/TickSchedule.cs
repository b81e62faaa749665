using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Reactor;

/// <summary>When the next tick of a reactor is due, and why. Times are on the monotonic clock. Pure.</summary>
internal sealed class TickSchedule(ReactorOptions options)
{
    private readonly TokenBucket _rate = new(options.Advanced.TickBurst, options.TickInterval);
    private TimeSpan _tickedAt;
    private TimeSpan? _requeueAt;

    public long Ticks { get; private set; }

    /// <summary>Whether a command has asked for a tick that has not started yet.</summary>
    public bool IsRequested { get; set; }

    /// <summary>Whether the last tick has left work that is due. The next one then ignores the rate limit.</summary>
    public bool HasBacklog { get; private set; }

    public bool IsPaused { get; private set; }

    /// <summary>Whether the reactor is told that the process is stopping.</summary>
    public bool IsDraining { get; set; }

    /// <summary>Whether there will be no more ticks.</summary>
    public bool IsOver { get; set; }

    /// <summary>How many ticks in a row have failed.</summary>
    public int Faults { get; private set; }

    /// <summary>When the first of them failed.</summary>
    public TimeSpan FaultsSince { get; private set; }

    /// <summary>No tick before this time; null unless the last one failed.</summary>
    public TimeSpan? FaultUntil { get; private set; }

    /// <summary>When the rate limit allows the next tick.</summary>
    public TimeSpan RateAt => _rate.NextAt;

    private TimeSpan IdleInterval => options.Advanced.IdleTickInterval
        ?? (options.IdleDefault > options.TickInterval ? options.IdleDefault : options.TickInterval);

    private TimeSpan? IdleAt => IdleInterval > TimeSpan.Zero ? _tickedAt + IdleInterval : null;

    public TickReasons Reasons(TimeSpan now, bool hasChanges, bool hasInputs) =>
        (Ticks == 0 ? TickReasons.First : TickReasons.None)
        | (hasChanges ? TickReasons.Changes : TickReasons.None)
        | (hasInputs ? TickReasons.Input : TickReasons.None)
        | (IsRequested ? TickReasons.Requested : TickReasons.None)
        | (IsDraining ? TickReasons.Drain : TickReasons.None)
        | (HasBacklog || _requeueAt <= now ? TickReasons.Requeue : TickReasons.None)
        | (IdleAt <= now ? TickReasons.Timer : TickReasons.None);

    /// <summary>When a tick will be due if nothing happens; null for never.</summary>
    /// <param name="nextChange">When the snapshot will change by itself; null for never.</param>
    public TimeSpan? DueAt(TimeSpan? nextChange) => Earlier(Earlier(IdleAt, _requeueAt), nextChange);

    /// <returns>Whether that is a change.</returns>
    public bool Pause(bool isPaused)
    {
        bool isChange = IsPaused != isPaused;
        IsPaused = isPaused;
        return isChange;
    }

    public void Start(TimeSpan now)
    {
        Ticks++;
        _tickedAt = now;
        _rate.Take(now);
        IsRequested = HasBacklog = false;
    }

    public void Succeed(TimeSpan now, TimeSpan? requeueAfter, bool hasBacklog = false)
    {
        HasBacklog = hasBacklog;
        Faults = 0;
        FaultUntil = null;
        _requeueAt = requeueAfter is { } after
            ? now + TimeSpan.FromTicks(Math.Clamp(after.Ticks, Limits.RequeueMin.Ticks, Limits.RequeueMax.Ticks))
            : null;
    }

    public void Fail(TimeSpan now)
    {
        FaultsSince = Faults == 0 ? now : FaultsSince;
        _requeueAt = FaultUntil = now + Backoff.Doubled(Limits.FaultFirst, Limits.FaultLast, Faults++);
    }

    private static TimeSpan? Earlier(TimeSpan? left, TimeSpan? right) => left is null || right < left ? right : left;
}
