namespace ActorOrchestrator.Etcd.Channels;

/// <summary>A clock whose timers fire on a thread of its own, one at a time, instead of on the thread pool.</summary>
/// <remarks>The thread lives while a timer is set. Callbacks must not block, and timers fire once.</remarks>
internal sealed class ThreadTimers : TimeProvider
{
    private readonly TimeProvider _clock;

    // An object, since Monitor.Wait does not work with a Lock.
    private readonly object _gate = new();
    private readonly SortedSet<Timer> _timers = new(Comparer<Timer>.Create(static (a, b) => a.Due.CompareTo(b.Due)));
    private long _changes;
    private bool _hasThread;

    private ThreadTimers(TimeProvider clock) => _clock = clock;

    public override long TimestampFrequency => _clock.TimestampFrequency;

    private static TimeSpan Now => EtcdDefaults.Clock.GetElapsedTime(0);

    /// <summary>Replaces the system's timers. A clock with timers of its own, such as a test's, keeps them.</summary>
    public static TimeProvider For(TimeProvider clock)
    {
        Func<TimerCallback, object?, TimeSpan, TimeSpan, ITimer> create = clock.CreateTimer;
        return create.Method.DeclaringType == typeof(TimeProvider) ? new ThreadTimers(clock) : clock;
    }

    public override long GetTimestamp() => _clock.GetTimestamp();

    public override DateTimeOffset GetUtcNow() => _clock.GetUtcNow();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new Timer(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    private bool Set(Timer timer, TimeSpan after, bool isLast)
    {
        lock (_gate)
        {
            if (timer.IsDisposed)
            {
                return false;
            }

            timer.IsDisposed = isLast;
            _timers.Remove(timer);
            if (after != Timeout.InfiniteTimeSpan)
            {
                timer.Due = (Now + after, ++_changes);
                _timers.Add(timer);
            }

            if (_hasThread)
            {
                Monitor.Pulse(_gate);
            }
            else if (_timers.Count > 0)
            {
                new Thread(Run) { IsBackground = true, Name = "etcd timers" }.UnsafeStart();
                _hasThread = true;
            }

            return true;
        }
    }

    private void Run()
    {
        while (TakeDue() is { } timer)
        {
            timer.Fire();
        }
    }

    /// <returns>Null when no timer is left.</returns>
    private Timer? TakeDue()
    {
        lock (_gate)
        {
            while (_timers.Min is { } first)
            {
                double left = (first.Due.At - Now).TotalMilliseconds;
                if (left <= 0)
                {
                    _timers.Remove(first);
                    return first;
                }

                Monitor.Wait(_gate, (int)Math.Min(Math.Ceiling(left), int.MaxValue));
            }

            _hasThread = false;
            return null;
        }
    }

    private sealed class Timer(ThreadTimers owner, Action fire) : ITimer
    {
        /// <summary>Its place in the set; the number makes it unique.</summary>
        public (TimeSpan At, long Number) Due { get; set; }

        public bool IsDisposed { get; set; }

        public void Fire() => fire();

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            ArgumentOutOfRangeException.ThrowIfGreaterThan(period, TimeSpan.Zero);
            return owner.Set(this, dueTime, isLast: false);
        }

        public void Dispose() => owner.Set(this, Timeout.InfiniteTimeSpan, isLast: true);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
