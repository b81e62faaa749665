using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.MySql.Schemas.Servers;

/// <summary>The foreign keys that one ALTER TABLE drops from a target's table and adds to it.</summary>
/// <remarks>Each key of the source has at most one counterpart in the target, and no two have the same. That is the key
/// of the same name, or else one on the same columns, which an operator or another source may have named.</remarks>
internal sealed class ForeignKeyDraft
{
    private readonly Dictionary<string, ForeignKey> _counterparts = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The target's keys that are no counterpart.</summary>
    private readonly List<ForeignKey> _spare;

    /// <param name="target">The keys that the target's table has.</param>
    /// <param name="source">Those of the source's table before the statement, with the names of the routes.</param>
    public ForeignKeyDraft(ImmutableArray<ForeignKey> target, ImmutableArray<ForeignKey> source)
    {
        _spare = [.. target];
        Pair(source, IsNamesake);
        Pair(source, (key, other) => key.ActsLike(other));
        Pair(source, (key, other) => key.Ties(other));
    }

    public List<ForeignKey> Dropped { get; } = [];

    public List<ForeignKey> Added { get; } = [];

    public void Drop(DropForeignKey drop)
    {
        if (_counterparts.Remove(drop.Name, out ForeignKey? counterpart))
        {
            Dropped.Add(counterpart);
        }
    }

    /// <summary>Adds the keys that the target does not have yet.</summary>
    /// <param name="keys">New keys of the source.</param>
    /// <param name="isNeeded">Whether a missing one is added now.</param>
    /// <exception cref="DdlException">The target has a key of its own on those columns with another action, or a
    /// different key of that name.</exception>
    public void Add(ImmutableArray<ForeignKey> keys, Func<ForeignKey, bool> isNeeded)
    {
        // A key that an earlier attempt has added may have been taken for the counterpart of the one that it replaces.
        foreach (ForeignKey key in keys)
        {
            _ = _counterparts.Remove(key.Name);
            if (Dropped.Find(other => IsNamesake(key, other) && key.ActsLike(other)) is { } done)
            {
                _ = Dropped.Remove(done);
                _counterparts[key.Name] = done;
            }
        }

        Pair(keys, (key, other) => IsNamesake(key, other) && key.ActsLike(other));
        Pair(keys, (key, other) => key.ActsLike(other));
        foreach (ForeignKey key in keys.Where(key => isNeeded(key) && !_counterparts.ContainsKey(key.Name)))
        {
            if (_spare.Find(spare => key.Ties(spare) || HaveSameName(key, spare)) is { } other)
            {
                throw new DdlException("AO-DDL-5205", $"the table has {other}, but the source's table has {key}.");
            }

            if (!_counterparts.Values.Any(taken => IsNamesake(key, taken) && key.ActsLike(taken)))
            {
                Added.Add(key);
            }
        }
    }

    private static bool IsNamesake(ForeignKey key, ForeignKey other) => key.Ties(other) && HaveSameName(key, other);

    private static bool HaveSameName(ForeignKey key, ForeignKey other) =>
        key.Name.Equals(other.Name, StringComparison.OrdinalIgnoreCase);

    private void Pair(ImmutableArray<ForeignKey> keys, Func<ForeignKey, ForeignKey, bool> matches)
    {
        foreach (ForeignKey key in keys.Where(key => !_counterparts.ContainsKey(key.Name)))
        {
            if (_spare.Find(other => matches(key, other)) is { } counterpart)
            {
                _ = _spare.Remove(counterpart);
                _counterparts[key.Name] = counterpart;
            }
        }
    }
}
