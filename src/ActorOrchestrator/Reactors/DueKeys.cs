namespace ActorOrchestrator.Reactors;

/// <summary>Which ids are to be reconciled, and when: each once. Times are monotonic. Not thread-safe.</summary>
internal sealed class DueKeys<TId>
    where TId : notnull
{
    private readonly Dictionary<TId, Entry> _entries = [];
    private readonly SortedSet<Entry> _waiting = new(Entry.ByTime);
    private long _made;

    /// <summary>When the first one is due; null if none is.</summary>
    public TimeSpan? Next => _waiting.Min?.At;

    /// <summary>An id is due at a time, instead of any other.</summary>
    public void Set(TId id, TimeSpan at)
    {
        Remove(id);
        var entry = new Entry(id, at, ++_made);
        _entries.Add(id, entry);
        _waiting.Add(entry);
    }

    /// <summary>An id is due at a time, unless it has its place already.</summary>
    public void Add(TId id, TimeSpan at)
    {
        if (!_entries.ContainsKey(id))
        {
            Set(id, at);
        }
    }

    /// <summary>Takes the ids that are due, the earliest first, as far as they are enumerated.</summary>
    public IEnumerable<TId> Take(TimeSpan now)
    {
        while (_waiting.Min is { } first && first.At <= now)
        {
            Remove(first.Id);
            yield return first.Id;
        }
    }

    /// <summary>An id is not due any more.</summary>
    public void Remove(TId id)
    {
        if (_entries.Count > 0 && _entries.Remove(id, out Entry? entry))
        {
            _waiting.Remove(entry);
        }
    }

    private sealed record Entry(TId Id, TimeSpan At, long Number)
    {
        public static IComparer<Entry> ByTime { get; } = Comparer<Entry>.Create(static (left, right) =>
            left.At.CompareTo(right.At) is var time and not 0 ? time : left.Number.CompareTo(right.Number));
    }
}
