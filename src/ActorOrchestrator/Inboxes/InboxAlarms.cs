using ActorOrchestrator.Context;

namespace ActorOrchestrator.Inboxes;

/// <summary>Wakes the inboxes of a process at times of the wall clock, with one timer for all of them.</summary>
internal sealed class InboxAlarms(LoopContext loop)
{
    private const string Timer = "#inbox-alarms";

    // Timers count monotonic time, and the wall clock can be set meanwhile.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MinWait = TimeSpan.FromMilliseconds(1);

    private readonly SortedSet<Alarm> _alarms = new(Comparer<Alarm>.Create(
        static (one, other) => (one.At, one.Number).CompareTo((other.At, other.Number))));

    private long _made;

    public Alarm Add(DateTimeOffset at, Action wake)
    {
        var alarm = new Alarm(at, ++_made, wake);
        _alarms.Add(alarm);
        if (ReferenceEquals(_alarms.Min, alarm))
        {
            StartTimer();
        }

        return alarm;
    }

    public void Remove(Alarm alarm) => _alarms.Remove(alarm);

    /// <summary>Wakes those whose time has come.</summary>
    public void Check()
    {
        DateTimeOffset now = loop.Setting.Time.GetUtcNow();
        Alarm[] due = [.. _alarms.TakeWhile(alarm => alarm.At <= now)];
        _alarms.ExceptWith(due);
        StartTimer();
        Array.ForEach(due, alarm => alarm.Wake());
    }

    private void StartTimer()
    {
        if (_alarms.Min?.At - loop.Setting.Time.GetUtcNow() is { } left)
        {
            loop.After(Timer, TimeSpan.FromTicks(Math.Clamp(left.Ticks, MinWait.Ticks, MaxWait.Ticks)), Check);
        }
    }

    public sealed record Alarm(DateTimeOffset At, long Number, Action Wake);
}
