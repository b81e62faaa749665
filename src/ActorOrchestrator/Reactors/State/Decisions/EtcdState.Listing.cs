using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Reactors.Watcher;

namespace ActorOrchestrator.Reactors.State;

/// <content>Reading all keys, the first time and anew (W1, W9), and what cannot be read.</content>
internal sealed partial class EtcdState
{
    private List<KeyState> _listed = [];
    private List<KeyState> _listedOwn = [];
    private bool _isLoaded;

    /// <summary>Keys whose values cannot be read.</summary>
    public ImmutableDictionary<EtcdKey, QuarantinedKey> Quarantine { get; private set; } =
        ImmutableDictionary<EtcdKey, QuarantinedKey>.Empty;

    public void BeginList() => (_listed, _listedOwn) = ([], []);

    /// <summary>Takes a page in. What is known already stays the same object: its value need not be read again, and the
    /// page's copy is free at once.</summary>
    public void AddPage(ImmutableArray<KeyState> page)
    {
        _listed.EnsureCapacity(_listed.Count + page.Length);
        foreach (KeyState state in page)
        {
            // The first time, users' keys are told from others while the next page is under way: the first tick waits.
            KeyState? known = _isLoaded ? _keys.Find(state.Key) ?? _reserved.Find(state.Key) : null;
            List<KeyState> to = _isLoaded || !IsOwn(state) ? _listed : _listedOwn;
            to.Add(known?.ModRevision == state.ModRevision ? known : state);
        }
    }

    /// <summary>The pages were all: from here on the state is that of this revision, in one step.</summary>
    /// <returns>The keys that are different, and how many of them the watch should have told.</returns>
    public (int Changes, int Missed) CompleteList(long revision)
    {
        (List<KeyState> listed, List<KeyState> own) = (_listed, _listedOwn);
        BeginList();
        if (!_isLoaded)
        {
            Load(listed, own);
            Revision = revision;
            _marker = _marker with { Since = revision };
            _deletes.Forget(revision);
            return (listed.Count + own.Count, 0);
        }

        ImmutableArray<FeedChange> changes = [.. Difference(listed, revision)];
        int missed = changes.Count(change => change.State is { } state && state.ModRevision <= Revision);
        Apply(revision, changes);

        // Markers and keys may have come and gone in between.
        _marker = _marker with { Since = revision };
        _deletes.Forget(revision);
        return (changes.Length, missed);
    }

    /// <summary>Sets keys aside that somebody could not read, if they still are as they were then.</summary>
    /// <returns>Those that were not aside before.</returns>
    public ImmutableArray<QuarantinedKey> SetAside(ImmutableArray<QuarantinedKey> malformed)
    {
        ImmutableArray<QuarantinedKey> fresh = [.. malformed.Where(one =>
            _keys.Find(one.Key)?.ModRevision == one.ModRevision && !Quarantine.ContainsKey(one.Key))];
        foreach (QuarantinedKey one in fresh)
        {
            if (Quarantine.Count >= Limits.Quarantined)
            {
                Quarantine = Quarantine.Remove(Quarantine.Values.MinBy(other => other.ModRevision)!.Key);
            }

            Quarantine = Quarantine.Add(one.Key, one);
        }

        return fresh;
    }

    /// <summary>Forgets that a key could not be read; null forgets all.</summary>
    /// <returns>How many there were.</returns>
    public int Release(EtcdKey? key)
    {
        int before = Quarantine.Count;
        Quarantine = key is { } one ? Quarantine.Remove(one) : Quarantine.Clear();
        return before - Quarantine.Count;
    }

    private bool IsOwn(KeyState state) =>
        form.Keys.IsReserved(state.Key) || state.IsHold;

    // All at once: the map is built in one go, and no change is noted for each key.
    private void Load(List<KeyState> keys, List<KeyState> own)
    {
        _isLoaded = true;
        foreach (KeyState state in own)
        {
            Apply(new FeedChange(state.Key, state, state.ModRevision));
        }

        _keys = KeyMap.FromOrdered(keys);
        foreach (KeyState state in form.Views.IsEmpty && form.Schemas.IsEmpty ? [] : keys)
        {
            _unknown.Note(state.Key, wasThere: false, isThere: true);
            _broken = _broken.AddRange(_views.Apply(new KeyChange(state.Key, null, state, IsInitial: true), _keys));
        }
    }

    /// <summary>What is to be done to the present keys to become the listed ones. Both are in the order of keys.
    /// </summary>
    private IEnumerable<FeedChange> Difference(List<KeyState> listed, long revision)
    {
        var present = new HashSet<EtcdKey>(listed.Count);
        foreach (KeyState state in listed)
        {
            present.Add(state.Key);
            if (!ReferenceEquals(_keys.Find(state.Key) ?? _reserved.Find(state.Key), state))
            {
                yield return new FeedChange(state.Key, state, state.ModRevision);
            }
        }

        foreach (KeyState gone in _keys.Concat(_reserved).Where(state => !present.Contains(state.Key)))
        {
            yield return new FeedChange(gone.Key, null, revision);
        }
    }
}
