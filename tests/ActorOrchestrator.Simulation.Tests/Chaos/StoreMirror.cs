using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Chaos;

/// <summary>What the store held at each revision, also after it was compacted.</summary>
internal sealed class StoreMirror
{
    private readonly Queue<ImmutableArray<Event>> _written = [];
    private readonly List<ImmutableSortedDictionary<string, KeyValue>> _states =
        [ImmutableSortedDictionary.Create<string, KeyValue>(StringComparer.Ordinal)];

    public StoreMirror(ModelEtcd etcd) => etcd.Kernel.Journal.OnRevision += (_, events) => _written.Enqueue(events);

    public long Revision => _states.Count - 1;

    public ImmutableSortedDictionary<string, KeyValue> At(long revision) => _states[(int)revision];

    /// <summary>What the last revisions have written, for messages.</summary>
    public string Last(int revisions) => string.Join(
        "; ",
        from revision in Enumerable.Range(Math.Max(0, (int)Revision - revisions), (int)Math.Min(revisions, Revision))
        from kv in At(revision + 1).Values
        where kv.ModRevision == revision + 1
        select $"{revision + 1}: {kv.Key.ToStringUtf8()}={kv.Value.ToStringUtf8()}");

    /// <summary>Takes in what was written since the last call.</summary>
    /// <returns>The revisions, with their events.</returns>
    public IEnumerable<(long Revision, ImmutableArray<Event> Events)> Follow()
    {
        while (_written.TryDequeue(out ImmutableArray<Event> events))
        {
            long revision = events[0].Kv.ModRevision;
            var state = _states[^1].ToBuilder();
            foreach (Event one in events)
            {
                if (one.Type is Event.Types.EventType.Delete)
                {
                    state.Remove(one.Kv.Key.ToStringUtf8());
                }
                else
                {
                    state[one.Kv.Key.ToStringUtf8()] = one.Kv;
                }
            }

            while (_states.Count < revision)
            {
                _states.Add(_states[^1]);
            }

            _states.Add(state.ToImmutable());
            yield return (revision, events);
        }
    }
}
