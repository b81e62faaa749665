namespace ActorOrchestrator.Testing.Hosting;

/// <summary>The machine's clock with a wall clock that can jump. Timers and timestamps stay real. Thread-safe.
/// </summary>
internal sealed class CalendarClock : TimeProvider
{
    private long _jumped;

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddTicks(Interlocked.Read(ref _jumped));

    /// <summary>Does nothing if the time has passed.</summary>
    public void JumpTo(DateTimeOffset time) => Interlocked.Add(ref _jumped, Math.Max(0, (time - GetUtcNow()).Ticks));
}
