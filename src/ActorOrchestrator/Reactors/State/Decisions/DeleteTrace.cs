namespace ActorOrchestrator.Reactors.State;

/// <summary>Remembers which keys were deleted lately: an absent key looks the same before and after.
/// Pure.</summary>
internal sealed class DeleteTrace
{
    private readonly Dictionary<EtcdKey, long> _deletes = [];
    private long _since;

    public void Note(EtcdKey key, long revision)
    {
        if (_deletes.Count >= Limits.DeletesTraced)
        {
            Forget(revision);
        }

        _deletes[key] = revision;
    }

    /// <summary>What was before a revision is not known any more.</summary>
    public void Forget(long revision)
    {
        _deletes.Clear();
        _since = revision;
    }

    /// <summary>Whether one of the keys may have existed since a revision.</summary>
    public bool MayHave(ImmutableArray<EtcdKey> keys, long since) => keys.Length > 0
        && (since < _since || keys.Any(key => _deletes.GetValueOrDefault(key) > since));
}
