namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>Finds who watches a key, in a time that does not depend on how many watch others (H4).</summary>
/// <remarks><para>Not thread-safe.</para></remarks>
internal sealed class WatchIndex<T>
    where T : class
{
    private readonly Dictionary<byte[], Members<T>> _keys = new(KeyComparer.Instance);
    private readonly IntervalTree<T> _ranges = new();

    /// <returns>Whether nobody has watched exactly these keys until now.</returns>
    public bool Add(in WatchedKeys keys, T member)
    {
        if (!keys.IsSingle)
        {
            return _ranges.Add(keys, member);
        }

        bool isKnown = _keys.TryGetValue(keys.Key, out Members<T> members);
        members.Add(member);
        _keys[keys.Key] = members;
        return !isKnown;
    }

    /// <returns>Whether nobody watches exactly these keys any more.</returns>
    public bool Remove(in WatchedKeys keys, T member)
    {
        if (!keys.IsSingle)
        {
            return _ranges.Remove(keys, member);
        }

        if (_keys.TryGetValue(keys.Key, out Members<T> members))
        {
            members.Remove(member);
            if (!members.IsEmpty)
            {
                _keys[keys.Key] = members;
                return false;
            }
        }

        return _keys.Remove(keys.Key);
    }

    /// <summary>Appends those who watch a key.</summary>
    /// <param name="key">A member is found once for each of its ranges that holds it.</param>
    /// <param name="found">Gets them.</param>
    /// <param name="round">Not 0: a range that was found in this round already is passed over.</param>
    public void Find(ReadOnlySpan<byte> key, List<T> found, long round = 0)
    {
        if (_keys.Count > 0
            && _keys.GetAlternateLookup<ReadOnlySpan<byte>>().TryGetValue(key, out Members<T> members))
        {
            members.CopyTo(found);
        }

        _ranges.Find(key, found, round);
    }
}
