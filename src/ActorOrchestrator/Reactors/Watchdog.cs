namespace ActorOrchestrator.Reactors;

/// <summary>Notices when users' code does not return to the loops of one tree. Thread-safe.</summary>
/// <remarks>
/// A loop that hangs reads no reminder, so this has a timer of its own. It measures the time inside a call, never the
/// time in a mailbox: a busy process does not hang. One timer serves many calls, and none runs while the tree is idle.
/// </remarks>
/// <param name="time">The clock.</param>
/// <param name="onHung">Told the reason, once, on the timer's thread.</param>
internal sealed class Watchdog(TimeProvider time, Action<string> onHung)
{
    /// <summary>Code that observes its budget needs a moment to return.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly List<(long Id, string What, TimeSpan Since, TimeSpan Due)> _calls = [];
    private ITimer? _timer;
    private TimeSpan _wakesAt = TimeSpan.MaxValue;
    private Action? _onIdle;
    private long _lastId;
    private bool _isHurried;
    private bool _hasFired;

    private TimeSpan Now => time.GetElapsedTime(0);

    /// <summary>Watches a call until the result is disposed of.</summary>
    /// <param name="what">Such as "a tick".</param>
    /// <param name="budget">How long it may take.</param>
    public Call Enter(string what, TimeSpan budget)
    {
        TimeSpan now = Now;
        lock (_gate)
        {
            TimeSpan due = now + Grace + (_isHurried ? TimeSpan.Zero : budget);
            _calls.Add((++_lastId, what, now, due));
            WakeBy(due, now);
            return new Call(this, _lastId);
        }
    }

    /// <summary>The tree is out of time: from now on, no call has more than the grace.</summary>
    public void Hurry()
    {
        TimeSpan now = Now;
        lock (_gate)
        {
            _isHurried = true;
            for (int i = 0; i < _calls.Count; i++)
            {
                if (_calls[i].Due > now + Grace)
                {
                    _calls[i] = _calls[i] with { Due = now + Grace };
                    WakeBy(now + Grace, now);
                }
            }
        }
    }

    /// <summary>Whether a call has not returned yet.</summary>
    /// <param name="onIdle">If so, called once, on any thread, when all have.</param>
    public bool IsBusy(Action onIdle)
    {
        lock (_gate)
        {
            if (_calls.Count > 0)
            {
                _onIdle += onIdle;
            }

            return _calls.Count > 0;
        }
    }

    private void Exit(long id)
    {
        Action? idle = null;
        lock (_gate)
        {
            int index = 0;
            while (_calls[index].Id != id)
            {
                index++;
            }

            _calls.RemoveAt(index);
            if (_calls.Count == 0)
            {
                (idle, _onIdle) = (_onIdle, null);
            }
        }

        idle?.Invoke();
    }

    private void WakeBy(TimeSpan due, TimeSpan now)
    {
        if (due < _wakesAt && !_hasFired)
        {
            _wakesAt = due;
            _timer?.Dispose();

            // Timers round down to milliseconds.
            var wait = TimeSpan.FromMilliseconds(Math.Ceiling((due - now).TotalMilliseconds));
            _timer = time.CreateTimer(_ => Check(), null, wait, Timeout.InfiniteTimeSpan);
        }
    }

    private void Check()
    {
        TimeSpan now = Now;
        string reason;
        lock (_gate)
        {
            _wakesAt = TimeSpan.MaxValue;
            if (_calls.Count == 0 || _hasFired)
            {
                return;
            }

            (_, string what, TimeSpan since, TimeSpan due) = _calls.MinBy(call => call.Due);
            if (due > now)
            {
                WakeBy(due, now);
                return;
            }

            _hasFired = true;
            string limit = _isHurried ? "ResignDrain" : "TickBudget";
            reason = FormattableString.Invariant(
                $"{what} has not returned for {(now - since).TotalSeconds:F0} s, and {limit} is over");
        }

        onHung(reason);
    }

    /// <summary>A call that is watched.</summary>
    public readonly struct Call(Watchdog watchdog, long id) : IDisposable
    {
        public void Dispose() => watchdog.Exit(id);
    }
}
