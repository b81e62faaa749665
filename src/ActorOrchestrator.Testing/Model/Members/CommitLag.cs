namespace ActorOrchestrator.Testing.Model.Members;

/// <summary>Makes a follower apply late by telling it late what is committed. It stores and acknowledges entries in
/// time, so it delays no other member. Times are ticks of the clock.</summary>
internal sealed class CommitLag
{
    // Beyond this, later commits share the instant of the next one that finds room.
    private const int WaitingMax = 100_000;

    private readonly Queue<(long Due, long Commit)> _waiting = [];
    private long _known;
    private long _newest;

    /// <summary>How much later than the leader it applies.</summary>
    public TimeSpan By { get; set; }

    /// <summary>Whether anything is held back, or will be.</summary>
    public bool IsOn => By > TimeSpan.Zero || _waiting.Count > 0;

    /// <summary>The commit index that the member may hear of now.</summary>
    /// <param name="commit">What the leader says.</param>
    /// <param name="now">The instant.</param>
    /// <param name="isNew">Whether the leader has to say it again after <see cref="By"/>.</param>
    public long Hold(long commit, long now, out bool isNew)
    {
        isNew = IsOn && commit > _newest && _waiting.Count < WaitingMax;
        if (isNew)
        {
            _waiting.Enqueue((now + By.Ticks, _newest = commit));
        }
        else if (!IsOn)
        {
            _known = _newest = Math.Max(_newest, commit);
        }

        while (_waiting.TryPeek(out (long Due, long Commit) first) && first.Due <= now)
        {
            _known = _waiting.Dequeue().Commit;
        }

        return Math.Min(commit, _known);
    }
}
