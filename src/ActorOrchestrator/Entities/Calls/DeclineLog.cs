using System.Collections.Concurrent;
using ActorOrchestrator.Context;

namespace ActorOrchestrator.Entities.Calls;

/// <summary>Why direct calls have to be stored. The names are the values of a metric's tag, in lower case.</summary>
internal enum Obstacle
{
    Moved,
    Clock,
    Backlog,
    Full,
    Id,
    Watch,
    Crashes,
    Etcd,
    Slow,
}

/// <summary>Counts the direct calls that have to be stored, and logs why when that lasts. Thread-safe.</summary>
/// <remarks>Such calls still succeed, but write four times as much. Without this, a service that is sized for direct
/// calls would fill its store for no visible reason.</remarks>
internal sealed class DeclineLog(OrchestratorSetting setting)
{
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxGap = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<string, Tally> _kinds = new(StringComparer.Ordinal);

    public void OnTaken(string kind, int calls) => TallyOf(kind).OnTaken(calls);

    public void OnDeclined(string kind, int calls, Obstacle obstacle)
    {
        setting.Telemetry.Jobs.CountDeclined(kind, obstacle.ToString().ToLowerInvariant(), calls);
        if (TallyOf(kind).OnDeclined(calls, obstacle, setting.Now) is { } usual)
        {
            setting.Telemetry.Jobs.CallsDeclined("AO-JOB-0355", kind, Describe(usual));
        }
    }

    private static string Describe(Obstacle obstacle) => obstacle switch
    {
        Obstacle.Moved => "their partitions do not run in this process",
        Obstacle.Clock => "the caller's clock differs from this one by more than 30 seconds",
        Obstacle.Backlog => "their entities have a backlog, or a command that is failing",
        Obstacle.Full => "etcd is nearly full",
        Obstacle.Id => "they repeat the ids of stored commands",
        Obstacle.Watch => "the watch of their inbox is behind",
        Obstacle.Crashes => "their partitions are searching for a command that crashes processes",
        Obstacle.Etcd => "reads of etcd fail",
        _ => "their entities take too long to reply",
    };

    private Tally TallyOf(string kind) => _kinds.GetOrAdd(kind, static _ => new Tally());

    private sealed class Tally
    {
        private readonly Lock _lock = new();
        private readonly Dictionary<Obstacle, long> _declined = [];
        private long _taken;
        private TimeSpan _since;
        private TimeSpan? _lastAt;
        private Obstacle? _logged;

        public void OnTaken(int calls) => Interlocked.Add(ref _taken, calls);

        /// <returns>The usual obstacle, if most calls of a whole period were declined and that is news.</returns>
        public Obstacle? OnDeclined(int calls, Obstacle obstacle, TimeSpan now)
        {
            lock (_lock)
            {
                if (_lastAt is null || now - _lastAt > MaxGap)
                {
                    _logged = null;
                    BeginPeriod(now);
                }

                _lastAt = now;
                _declined[obstacle] = _declined.GetValueOrDefault(obstacle) + calls;
                if (now - _since < Period)
                {
                    return null;
                }

                Obstacle? before = _logged;
                bool areMostDeclined = _declined.Values.Sum() > Volatile.Read(ref _taken);
                _logged = areMostDeclined ? _declined.MaxBy(count => count.Value).Key : null;
                BeginPeriod(now);
                return _logged == before ? null : _logged;
            }
        }

        private void BeginPeriod(TimeSpan now)
        {
            _since = now;
            _declined.Clear();
            Volatile.Write(ref _taken, 0);
        }
    }
}
