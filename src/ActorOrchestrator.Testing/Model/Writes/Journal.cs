using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.Testing.Model.Writes;

/// <summary>What the cluster has applied, each entry once: for the history, for faults, and for backups.</summary>
internal sealed class Journal
{
    // A simulation that writes more must do without backups of what follows.
    private const int EntriesMax = 1_000_000;

    private readonly List<(long Revision, InternalRaftRequest Request)> _entries = [];
    private long _index;
    private long _revision = 1;

    /// <summary>Told of each revision, with the entry that has made it. Must not call a member.</summary>
    public Action<InternalRaftRequest, ImmutableArray<Event>>? OnRevision { get; set; }

    /// <summary>A member has applied an entry. The first one to do so counts.</summary>
    public void OnApplied(long index, InternalRaftRequest request, MvccStore store)
    {
        if (index <= _index)
        {
            return;
        }

        _index = index;
        bool isNew = store.Revision > _revision;
        _revision = store.Revision;
        bool isOfStore = isNew || request is not { LeaseGrant: null, LeaseRevoke: null, Compaction: null };
        if (isOfStore && _entries.Count < EntriesMax)
        {
            _entries.Add((_revision, request));
        }

        if (isNew)
        {
            OnRevision?.Invoke(request, [.. store.Changed.ToArray().Select(EventOf)]);
        }
    }

    /// <summary>Refuses a revision that there is no backup of.</summary>
    /// <exception cref="InvalidOperationException">It is beyond the limit.</exception>
    public void Demand(long revision)
    {
        if (revision > 1 && _entries[^1].Revision < revision)
        {
            throw new InvalidOperationException(
                $"The state of revision {revision} is not available: the model's log keeps {EntriesMax} entries.");
        }
    }

    /// <summary>Forgets everything after the entry that reached a revision.</summary>
    /// <returns>The entries up to that one.</returns>
    public IEnumerable<InternalRaftRequest> GoBackTo(long revision)
    {
        int kept = revision <= 1 ? 0 : _entries.FindIndex(entry => entry.Revision == revision) + 1;
        _entries.RemoveRange(kept, _entries.Count - kept);
        _revision = Math.Max(1, revision);
        return _entries.Select(entry => entry.Request);
    }

    private static Event EventOf(Record change) => new()
    {
        Type = change.IsTombstone ? Event.Types.EventType.Delete : Event.Types.EventType.Put,
        Kv = change.ToMessage(),
    };
}
