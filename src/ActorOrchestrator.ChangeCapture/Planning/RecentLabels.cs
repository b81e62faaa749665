namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>The labels of the captures that run, or have just left. A replica that stops leaves its feeds while its
/// actors may still handle commands. Pure.</summary>
internal sealed class RecentLabels
{
    private static readonly TimeSpan Linger = TimeSpan.FromSeconds(10);

    // The time at which a label was first missed; null while a capture has it.
    private readonly SortedDictionary<string, TimeSpan?> _missedAt = new(StringComparer.Ordinal);

    /// <summary>In ordinal order.</summary>
    public IEnumerable<string> All => _missedAt.Keys;

    /// <returns>When to call it again; null if no label lingers.</returns>
    public TimeSpan? Update(IEnumerable<string> present, TimeSpan now)
    {
        foreach ((string label, TimeSpan? missedAt) in _missedAt.ToArray())
        {
            _missedAt[label] = missedAt ?? now;
            if (now - missedAt >= Linger)
            {
                _missedAt.Remove(label);
            }
        }

        foreach (string label in present)
        {
            _missedAt[label] = null;
        }

        return _missedAt.Values.Min() + Linger - now;
    }
}
