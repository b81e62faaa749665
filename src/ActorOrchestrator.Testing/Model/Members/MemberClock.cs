using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Testing.Model.Members;

/// <summary>Virtual time as an engine sees it: its timers wait while it is paused, and its heartbeat is left to
/// <see cref="Pulse"/>.</summary>
internal sealed class MemberClock(VirtualTime time, Pump pump, Face face) : TimeProvider
{
    private Action? _heartbeat;

    public override long TimestampFrequency => time.TimestampFrequency;

    public override TimeZoneInfo LocalTimeZone => time.LocalTimeZone;

    public override long GetTimestamp() => time.GetTimestamp();

    public override DateTimeOffset GetUtcNow() => time.GetUtcNow();

    /// <summary>The first timer is the heartbeat, which the member makes when it starts.</summary>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (_heartbeat is not null)
        {
            return time.CreateTimer(_ => face.Inbound(() => pump.Enter(() => callback(state))), null, dueTime, period);
        }

        _heartbeat = () => callback(state);
        return time.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Fires the heartbeat.</summary>
    public void Tick() => _heartbeat?.Invoke();
}
