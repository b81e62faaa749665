using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator;

/// <summary>All keys of a prefix as they were at one revision of the store.</summary>
/// <remarks>Immutable and thread-safe; it may be kept. Two snapshots share what they have in common.</remarks>
public sealed partial class Snapshot
{
    private readonly ImmutableArray<ViewSlot> _views;

    internal Snapshot(
        KeyPrefix prefix, long revision, KeyMap keys, KeyMap reserved, ChangeSet changes,
        ImmutableArray<ViewSlot> views, MemberSet members, ImmutableDictionary<EtcdKey, QuarantinedKey> quarantine)
    {
        Prefix = prefix;
        Revision = revision;
        Keys = keys;
        Reserved = reserved;
        Changes = changes;
        Members = members;
        Quarantine = quarantine;
        _views = views;
    }

    /// <summary>The prefix of all its keys.</summary>
    public KeyPrefix Prefix { get; }

    /// <summary>The revision of the store that it shows.</summary>
    public long Revision { get; }

    /// <summary>How many keys it has.</summary>
    public int Count => Keys.Count;

    /// <summary>The changes since the previous tick's snapshot.</summary>
    public ChangeSet Changes { get; }

    /// <summary>The members of the orchestrator.</summary>
    /// <remarks>If their keys lie outside <see cref="Prefix"/>, a reactor has a second watch for them, and they may be
    /// a moment older or newer than <see cref="Revision"/>. <c>ReadAsync</c> finds only those below the prefix.
    /// </remarks>
    public MemberSet Members { get; }

    /// <summary>Keys whose value could not be read, with the reason.</summary>
    public ImmutableDictionary<EtcdKey, QuarantinedKey> Quarantine { get; }

    internal KeyMap Keys { get; }

    /// <summary>The orchestrator's own keys.</summary>
    internal KeyMap Reserved { get; }

    /// <summary>Those of them that are writes which members ask for.</summary>
    internal KeyMap Orders { get; init; } = KeyMap.Empty;

    /// <summary>What typed reads of this snapshot could not read.</summary>
    internal MalformedReads Malformed { get; } = new();

    /// <summary>Finds the raw state of a key of any kind.</summary>
    /// <returns>Null if it is absent.</returns>
    public KeyState? Find(EtcdKey key) => Keys.Find(key);

    /// <summary>The value of an id.</summary>
    /// <example><code>
    /// string text = snapshot.Get(Stock, "tea").TryGet(out long left) ? $"{left} left" : "unknown item";
    /// </code></example>
    public Lookup<T> Get<TId, T>(KeyFamily<TId, T> family, TId id)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        return Get(family.At(id));
    }

    /// <summary>The value of a key.</summary>
    public Lookup<T> Get<T>(SingleKey<T> key)
    {
        ArgumentNullException.ThrowIfNull(key);
        return Keys.Find(key.Key) is { } state ? Malformed.Noting(state.Read(key.Form)) : Lookup<T>.Absent.Instance;
    }

    /// <summary>All ids of a family with their values, in the order of keys. Values that cannot be read are left out;
    /// they are in <see cref="Quarantine"/> from the next tick on.</summary>
    /// <remarks>To find out which ids are gone, use <see cref="Lookups"/>: it has them all.</remarks>
    public IEnumerable<KeyValuePair<TId, T>> All<TId, T>(KeyFamily<TId, T> family)
        where TId : notnull, ISpanParsable<TId> =>
        Entries(family).Select(entry => KeyValuePair.Create(entry.Key, entry.Value.Value));

    /// <summary>As <see cref="All"/>, with the revisions of each key.</summary>
    /// <param name="family">The family.</param>
    /// <param name="below">Only ids that begin with these names; for ids that are paths.</param>
    public IEnumerable<KeyValuePair<TId, Lookup<T>.Found>> Entries<TId, T>(
        KeyFamily<TId, T> family, params ReadOnlySpan<string> below)
        where TId : notnull, ISpanParsable<TId> =>
        Lookups(family, below).Where(entry => entry.Value is Lookup<T>.Found)
            .Select(entry => KeyValuePair.Create(entry.Key, (Lookup<T>.Found)entry.Value));

    /// <summary>All ids of a family, in the order of keys, also those whose value cannot be read. Each lookup is
    /// <see cref="Lookup{T}.Found"/> or <see cref="Lookup{T}.Malformed"/>.</summary>
    /// <inheritdoc cref="Entries" path="/param"/>
    /// <example><code>HashSet&lt;string&gt; jobs = [.. snapshot.Lookups(Jobs).Select(job => job.Key)];</code></example>
    public IEnumerable<KeyValuePair<TId, Lookup<T>>> Lookups<TId, T>(
        KeyFamily<TId, T> family, params ReadOnlySpan<string> below)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        ReadOnlySpan<byte> names = below.IsEmpty ? [] : System.Text.Encoding.UTF8.GetBytes($"{KeyPath.Join(below)}/");
        return Read(family, Google.Protobuf.ByteString.CopyFrom([.. family.Head, .. names]));
    }

    /// <summary>A view that was added to the reactor.</summary>
    /// <exception cref="InvalidOperationException">It was not added, or it has thrown (AO-STA-2403).</exception>
    internal TView View<TView>()
        where TView : class, IView<TView>
    {
        foreach (ViewSlot slot in _views)
        {
            if (slot.Type == typeof(TView))
            {
                return slot.Fault is { } fault
                    ? throw new InvalidOperationException($"AO-STA-2403  The view {typeof(TView).Name} threw: {fault}")
                    : (TView)slot.Value;
            }
        }

        throw new InvalidOperationException(
            $"There is no view {typeof(TView).Name}. Call AddView<{typeof(TView).Name}>() beside the reactor.");
    }

    private IEnumerable<KeyValuePair<TId, Lookup<T>>> Read<TId, T>(
        KeyFamily<TId, T> family, Google.Protobuf.ByteString head)
        where TId : notnull, ISpanParsable<TId>
    {
        foreach (KeyState state in Keys.Below(head))
        {
            if (family.TryParse(state.Key, out TId? id))
            {
                yield return KeyValuePair.Create(id, Malformed.Noting(state.Read(family.Form)));
            }
        }
    }
}

/// <summary>A key whose value cannot be read. It is quarantined until it changes, so that it stops nothing
/// else.</summary>
/// <param name="Key">The key.</param>
/// <param name="Code">Such as AO-STA-2401.</param>
/// <param name="Reason">The codec's error message.</param>
/// <param name="ModRevision">The revision of the value that cannot be read.</param>
public sealed record QuarantinedKey(EtcdKey Key, string Code, string Reason, long ModRevision);
