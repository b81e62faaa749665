using System.Runtime.InteropServices;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.Reactors.State;

/// <summary>Remembers how keys were at the last tick, until the next one.</summary>
/// <remarks>It has each key once, so a slow tick cannot make it grow beyond the number of keys.</remarks>
internal sealed class ChangeLog
{
    private Dictionary<EtcdKey, (KeyState? Before, KeyState? After)> _changes = [];
    private bool _isInitial = true;

    /// <summary>Whether there is something that the last tick has not seen.</summary>
    public bool HasChanges => _isInitial || _changes.Count > 0;

    public void Note(EtcdKey key, KeyState? before, KeyState? after)
    {
        if (_isInitial)
        {
            return;
        }

        ref (KeyState? Before, KeyState? After) change =
            ref CollectionsMarshal.GetValueRefOrAddDefault(_changes, key, out bool isKnown);
        change = (isKnown ? change.Before : before, after);
    }

    /// <summary>The changes up to this map; what follows counts from it.</summary>
    public ChangeSet Take(KeyMap now)
    {
        if (_isInitial)
        {
            _isInitial = false;
            return ChangeSet.Initial(now);
        }

        if (_changes.Count == 0)
        {
            return ChangeSet.None;
        }

        Dictionary<EtcdKey, (KeyState? Before, KeyState? After)> changes = _changes;
        _changes = [];
        return ChangeSet.Of(changes);
    }

    /// <summary>A tick has decided nothing: what it was told counts for the next one as well.</summary>
    public void PutBack(ChangeSet changes)
    {
        if (changes.IsInitial)
        {
            _isInitial = true;
            _changes.Clear();
            return;
        }

        foreach (KeyChange change in changes)
        {
            KeyState? after = _changes.TryGetValue(change.Key, out (KeyState? Before, KeyState? After) since)
                ? since.After
                : change.After;
            _changes[change.Key] = (change.Before, after);
        }
    }
}
