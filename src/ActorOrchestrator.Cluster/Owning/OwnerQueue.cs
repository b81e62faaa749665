namespace ActorOrchestrator.Cluster.Owning;

/// <summary>The commands of an owner proxy, from their arrival to their answer. Pure; one thread at a time.</summary>
/// <remarks>A command is sent again only if a leader has turned it away, or if it only reads. After that, and after
/// each change of the leader, one command goes alone until one is taken: so none overtakes a waiting one.</remarks>
/// <typeparam name="T">What the proxy needs to send a command and to answer its sender.</typeparam>
internal sealed class OwnerQueue<T>(int size, TimeSpan timeout)
{
    private readonly SortedDictionary<long, Entry> _waiting = [];
    private readonly Dictionary<long, Entry> _sent = [];
    private long _lastId;
    private long _term;
    private bool _isTaking;
    private bool _isPaused;

    public int Count => _waiting.Count + _sent.Count;

    /// <returns>False if it is full.</returns>
    public bool TryAdd(T item, bool onlyReads, TimeSpan now) =>
        Count < size && _waiting.TryAdd(++_lastId, new Entry(item, onlyReads, now + timeout, 0));

    /// <summary>What is to be sent to the present leader now, in the order of arrival.</summary>
    public List<(long Id, T Item)> Send()
    {
        List<(long Id, T Item)> due = [];
        bool mayProbe = _waiting.Count > 0 && !_isTaking && !_isPaused && _sent.Values.All(one => one.Term != _term);
        foreach ((long id, Entry entry) in _waiting.Take(_isTaking ? int.MaxValue : mayProbe ? 1 : 0).ToList())
        {
            _waiting.Remove(id);
            _sent[id] = entry with { Term = _term };
            due.Add((id, entry.Item));
        }

        return due;
    }

    /// <returns>False if the answer comes too late.</returns>
    public bool TryAnswer(long id, out T item)
    {
        bool isKnown = _sent.Remove(id, out Entry entry);
        _isTaking |= isKnown && entry.Term == _term;
        item = entry.Item;
        return isKnown;
    }

    /// <summary>The receiver did not lead, or was not ready. Nothing is sent before the next <see cref="Tick"/>.
    /// </summary>
    public void TurnedAway(long id)
    {
        if (_sent.Remove(id, out Entry entry))
        {
            (_waiting[id], _isTaking, _isPaused) = (entry, false, true);
        }
    }

    /// <summary>The former leader may be dead, so its answers are not waited for long.</summary>
    public void LeaderChanged(TimeSpan now)
    {
        (_term, _isTaking) = (_term + 1, false);
        foreach ((long id, Entry entry) in _sent.ToList())
        {
            if (entry.OnlyReads)
            {
                TurnedAway(id);
            }
            else if (entry.Deadline > now + Limits.FormerLeader)
            {
                _sent[id] = entry with { Deadline = now + Limits.FormerLeader };
            }
        }
    }

    /// <summary>Takes out the commands whose time is over.</summary>
    public List<(T Item, bool WasSent)> Tick(TimeSpan now)
    {
        _isPaused = false;
        return
        [
            .. Expire(_sent, now).Select(item => (item, true)), .. Expire(_waiting, now).Select(item => (item, false)),
        ];
    }

    /// <summary>Takes out the commands that were not sent.</summary>
    public List<T> Clear() => Expire(_waiting, TimeSpan.MaxValue);

    private static List<T> Expire(IDictionary<long, Entry> entries, TimeSpan now)
    {
        var late = entries.Where(pair => pair.Value.Deadline <= now).ToList();
        late.ForEach(pair => entries.Remove(pair.Key));
        return late.ConvertAll(pair => pair.Value.Item);
    }

    private readonly record struct Entry(T Item, bool OnlyReads, TimeSpan Deadline, long Term);
}
