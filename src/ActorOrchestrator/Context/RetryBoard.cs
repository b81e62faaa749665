using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Context;

/// <summary>The retry loops of this process that have failed for 30 seconds. Together they are one trouble, which the
/// health checks and the alerts show. Thread-safe.</summary>
/// <param name="log">Gets the code and the reason, once for each cause while it lasts.</param>
internal sealed class RetryBoard(TimeProvider time, Action<string, string> log)
{
    public const string Code = "AO-JOB-0350";

    // A watch that is interrupted twice in a minute has worked in between.
    private const int MinFailures = 3;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    // A watch or a campaign does not return while it works, so its loop cannot report a success. An attempt that has
    // not failed for this long counts as one.
    private static readonly TimeSpan Recovery = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly HashSet<Streak> _overdue = [];

    /// <summary>At most one, which names the loop that has failed for the longest time.</summary>
    public IEnumerable<Trouble> Troubles
    {
        get
        {
            lock (_lock)
            {
                TimeSpan now = Now;
                _overdue.RemoveWhere(streak => !streak.IsFailingAt(now));
                if (_overdue.MinBy(streak => streak.FirstAt) is not { } oldest)
                {
                    return [];
                }

                string others = _overdue.Count > 1 ? $" (and {_overdue.Count - 1} more)" : "";
                return [new Trouble(Code, oldest.Reason + others, IsFatal: false, now - oldest.FirstAt)];
            }
        }
    }

    private TimeSpan Now => time.GetElapsedTime(0);

    /// <param name="work">What is retried, such as "deleting expired ids".</param>
    /// <param name="maxPause">Between two attempts, if that is more than a few seconds.</param>
    public Streak For(string work, TimeSpan maxPause = default) => new(this, work, maxPause);

    private void Raise(Streak streak, TimeSpan now)
    {
        if (_overdue.Add(streak) && !_overdue.Any(other => other != streak && other.HasSameCause(streak, now)))
        {
            log(Code, streak.Reason);
        }
    }

    /// <summary>The failures in a row of one loop.</summary>
    internal sealed class Streak(RetryBoard board, string work, TimeSpan maxPause)
    {
        private volatile StoreFailure? _cause;
        private TimeSpan _lastAt;
        private long _failures;

        public TimeSpan FirstAt { get; private set; }

        public string Reason => $"{work} keeps failing, and is retried: {_cause?.Text}";

        public void Fail(StoreFailure cause)
        {
            lock (board._lock)
            {
                TimeSpan now = board.Now;
                if (!IsFailingAt(now))
                {
                    board._overdue.Remove(this);
                    FirstAt = now;
                    _failures = 0;
                }

                _cause = cause;
                _lastAt = now;
                _failures++;
                if (_failures >= MinFailures && now - FirstAt >= Patience)
                {
                    board.Raise(this, now);
                }
            }
        }

        /// <summary>The loop has succeeded or ended. Without an earlier failure, this takes no lock.</summary>
        public void End()
        {
            if (_cause is null)
            {
                return;
            }

            lock (board._lock)
            {
                _cause = null;
                board._overdue.Remove(this);
            }
        }

        public bool IsFailingAt(TimeSpan now) => _cause is not null && now - _lastAt < maxPause + Recovery;

        public bool HasSameCause(Streak other, TimeSpan now) =>
            IsFailingAt(now) && string.Equals(_cause?.Code, other._cause?.Code, StringComparison.Ordinal);
    }
}
