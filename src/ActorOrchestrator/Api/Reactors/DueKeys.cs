namespace ActorOrchestrator.Api.Reactors;

/// <summary>Which ids are to be looked at, and when: each once, whoever asked for it. Not thread-safe.</summary>
internal sealed class DueKeys<TId>
    where TId : notnull
{
    private readonly Dictionary<TId, Entry> _entries = [];
    private readonly SortedSet<Entry> _waiting = new(Entry.ByTime);
    private long _made;

    /// <summary>When the first one is due; null if none is.</summary>
    public DateTimeOffset? Next => _waiting.Min?.At;

    /// <summary>An id is due at a time, instead of any other.</summary>
    public void Set(TId id, DateTimeOffset at)
    {
        Remove(id);
        var entry = new Entry(id, at, ++_made);
        _entries.Add(id, entry);
        _waiting.Add(entry);
    }

    /// <summary>The ids that are due, the earliest first, at most so many.</summary>
    public ImmutableArray<TId> Take(DateTimeOffset now, int most)
    {
        var taken = ImmutableArray.CreateBuilder<TId>();
        while (taken.Count < most && _waiting.Min is { } first && first.At <= now)
        {
            taken.Add(first.Id);
            Remove(first.Id);
        }

        return taken.DrainToImmutable();
    }

    /// <summary>An id is not due any more.</summary>
    public void Remove(TId id)
    {
        if (_entries.Remove(id, out Entry? entry))
        {
            _waiting.Remove(entry);
        }
    }

    private sealed record Entry(TId Id, DateTimeOffset At, long Number)
    {
        public static IComparer<Entry> ByTime { get; } = Comparer<Entry>.Create(static (left, right) =>
            left.At.CompareTo(right.At) is var time and not 0 ? time : left.Number.CompareTo(right.Number));
    }
}
