using System.Collections;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator;

/// <summary>The keys that have changed since the previous tick's snapshot: each key once, in key order.</summary>
/// <remarks>Keys that changed back to their previous state are omitted. In the first tick every key is new.</remarks>
public sealed class ChangeSet : IReadOnlyCollection<KeyChange>
{
    private readonly KeyMap? _initial;
    private readonly Dictionary<EtcdKey, (KeyState? Before, KeyState? After)> _noted;
    private KeyChange[]? _changes;

    private ChangeSet(KeyMap? initial, Dictionary<EtcdKey, (KeyState? Before, KeyState? After)> noted)
    {
        _initial = initial;
        _noted = noted;
    }

    internal bool IsInitial => _initial is not null;

    /// <summary>How many keys have changed.</summary>
    public int Count => _initial?.Count ?? Changes.Length;

    // Made for who asks, on its thread: many reactors look at their keys, not at what has changed. Two threads may make
    // it at once; both get the same.
    private KeyChange[] Changes => _changes ??= Net(_noted);

    internal static ChangeSet None { get; } = new(null, []);

    /// <summary>Whether a key of the family has changed.</summary>
    public bool Touches<TId, T>(KeyFamily<TId, T> family)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        if (_initial is not null)
        {
            return _initial.Below(Google.Protobuf.ByteString.CopyFrom(family.Head))
                .Any(state => family.TryParse(state.Key, out _));
        }

        foreach (KeyChange change in Changes)
        {
            if (family.TryParse(change.Key, out _))
            {
                return true;
            }
        }

        return false;
    }

    /// <inheritdoc/>
    public IEnumerator<KeyChange> GetEnumerator() => _initial is null
        ? ((IEnumerable<KeyChange>)Changes).GetEnumerator()
        : _initial.Select(state => new KeyChange(state.Key, null, state, IsInitial: true)).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>Every key of a map, without a copy of them.</summary>
    internal static ChangeSet Initial(KeyMap map) => new(map, []);

    /// <summary>Each key as it was and as it is. The dictionary is not changed by anybody from now on.</summary>
    internal static ChangeSet Of(Dictionary<EtcdKey, (KeyState? Before, KeyState? After)> noted) => new(null, noted);

    private static KeyChange[] Net(Dictionary<EtcdKey, (KeyState? Before, KeyState? After)> noted)
    {
        var changes = new List<KeyChange>(noted.Count);
        foreach ((EtcdKey key, (KeyState? before, KeyState? after)) in noted)
        {
            if (!IsSame(before, after))
            {
                changes.Add(new KeyChange(key, before, after, IsInitial: false));
            }
        }

        changes.Sort(static (left, right) => left.Key.CompareTo(right.Key));
        return [.. changes];
    }

    // A key that was deleted and created anew with the same value is another key.
    private static bool IsSame(KeyState? before, KeyState? after) => (before, after) switch
    {
        (null, null) => true,
        ({ } old, { } now) => old.CreateRevision == now.CreateRevision && old.LeaseId == now.LeaseId
            && old.Value.Equals(now.Value),
        _ => false,
    };
}
