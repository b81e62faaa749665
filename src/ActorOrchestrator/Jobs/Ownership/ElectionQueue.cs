using static ActorOrchestrator.Reactors.Mirror.MirrorProtocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Follows the keys of the election. Offers show neither the order of the candidates, nor those without jobs.
/// </summary>
internal sealed class ElectionQueue(JobHost host, Action onChanged)
{
    private readonly Dictionary<EtcdKey, KeyState> _keys = [];
    private Action? _unfollow;

    /// <summary>The leases of the other candidates, in the order in which they would lead.</summary>
    public IEnumerable<long> Successors =>
        _keys.Values.OrderBy(key => key.CreateRevision).Select(key => key.LeaseId).Where(lease => lease != host.Lease);

    public void Follow() => _unfollow ??= host.Follow("election", KeyPrefix.Own(host.Setting.ElectionName), OnKeys);

    public void Unfollow()
    {
        _unfollow?.Invoke();
        _unfollow = null;
        _keys.Clear();
    }

    private void OnKeys(Mirrored mirrored)
    {
        foreach (KeyChange change in mirrored.Changes)
        {
            _keys.Remove(change.Key);
            if (change.After is { } key)
            {
                _keys[change.Key] = key;
            }
        }

        onChanged();
    }
}
