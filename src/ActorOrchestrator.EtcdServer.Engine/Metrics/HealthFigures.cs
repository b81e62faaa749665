using System.Collections.Concurrent;

namespace ActorOrchestrator.EtcdServer.Metrics;

/// <summary>What each check of <c>/livez</c> and <c>/readyz</c> has found. Thread-safe.</summary>
internal sealed class HealthFigures
{
    private readonly ConcurrentDictionary<(string Group, string Name), Check> _checks = new();

    /// <summary>Those that were run at least once.</summary>
    public IEnumerable<Check> All => _checks.Values
        .OrderBy(check => check.Group, StringComparer.Ordinal).ThenBy(check => check.Name, StringComparer.Ordinal);

    /// <summary>A check was run.</summary>
    /// <param name="group"><c>livez</c> or <c>readyz</c>.</param>
    /// <param name="name">One of the server's own, so that there are few.</param>
    /// <param name="isHealthy">What it found.</param>
    public void Add(string group, string name, bool isHealthy)
    {
        Check check = _checks.GetOrAdd((group, name), static key => new(key.Group, key.Name, new(), new(), new()));
        check.Last.Value = isHealthy ? 1 : 0;
        (isHealthy ? check.Successes : check.Errors).Increment();
    }

    /// <summary>One check.</summary>
    public sealed record Check(string Group, string Name, Figure Last, Figure Successes, Figure Errors);
}
