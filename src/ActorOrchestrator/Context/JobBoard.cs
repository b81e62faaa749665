using System.Collections.Concurrent;

namespace ActorOrchestrator.Context;

/// <summary>What is wrong with the jobs of this process, for its status. Thread-safe.</summary>
/// <param name="time">The clock.</param>
internal sealed class JobBoard(TimeProvider time)
{
    private readonly ConcurrentDictionary<(string Code, string Subject), (Trouble What, TimeSpan At)> _troubles = [];

    /// <summary>One for each code, the oldest, with the number of the others.</summary>
    public IEnumerable<Trouble> Troubles =>
        from same in _troubles.Values.OrderBy(one => one.What.Code, StringComparer.Ordinal)
            .GroupBy(one => one.What.Code, StringComparer.Ordinal)
        let first = same.MinBy(one => one.At)
        let others = same.Count() - 1
        select first.What with
        {
            Reason = others > 0 ? $"{first.What.Reason} (and {others} more)" : first.What.Reason,
            Since = time.GetElapsedTime(0) - first.At,
        };

    /// <returns>Whether it is new.</returns>
    public bool Set(string code, string subject, string reason, bool isFatal = false, bool blocksReadiness = false)
    {
        bool isKnown = _troubles.TryGetValue((code, subject), out (Trouble, TimeSpan At) known);
        var trouble = new Trouble(code, reason, isFatal, TimeSpan.Zero) { BlocksReadiness = blocksReadiness };
        _troubles[(code, subject)] = (trouble, isKnown ? known.At : time.GetElapsedTime(0));
        return !isKnown;
    }

    public void Clear(string code, string subject) => _troubles.TryRemove((code, subject), out _);
}
