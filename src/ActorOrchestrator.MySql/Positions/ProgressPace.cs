namespace ActorOrchestrator.MySql.Positions;

/// <summary>Delays the storing of a position that moves only because the log has changes of other tables. Pure.
/// </summary>
/// <remarks>A quiet task or feed on a busy server would otherwise add to etcd's history every second. A position that
/// has come to rest is stored soon, because a cutover waits for it.</remarks>
internal sealed class ProgressPace
{
    private static readonly TimeSpan QuietAfter = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan QuietInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RestingAfter = TimeSpan.FromSeconds(1.5);

    private TimeSpan _activeAt;
    private TimeSpan _movedAt;
    private TimeSpan _storedAt;

    /// <summary>More than the position has changed.</summary>
    public void OnActive(TimeSpan now) => _activeAt = now;

    public void OnMoved(TimeSpan now) => _movedAt = now;

    public void OnStored(TimeSpan now) => _storedAt = now;

    public bool IsQuiet(TimeSpan now) => now - _activeAt >= QuietAfter;

    /// <summary>How long the position is still to be held back; zero if it is not.</summary>
    public TimeSpan Delay(TimeSpan now) => !IsQuiet(now)
        ? TimeSpan.Zero
        : TimeSpan.FromTicks(
            Math.Max(0, Math.Min((_storedAt + QuietInterval).Ticks, (_movedAt + RestingAfter).Ticks) - now.Ticks));
}
