using System.Buffers;
using ActorOrchestrator.Keys.Snapshots;
using Google.Protobuf;

namespace ActorOrchestrator.Keys.Patches;

/// <summary>What the patches of one group see and write: a child of the attempt's overlay.</summary>
/// <remarks>It is merged into the overlay only when the group is accepted; else it leaves no trace.</remarks>
/// <param name="below">What the groups before it have left.</param>
/// <param name="group">The group.</param>
/// <param name="isolation">Against whose changes it is guarded.</param>
/// <param name="attempt">1 for the first time.</param>
/// <param name="lease">The session's.</param>
/// <param name="buffer">Where values are written before they are copied; shared by the groups of a tree.</param>
internal sealed class PatchScope(
    Overlay below, PatchGroup group, Isolation isolation, int attempt, long lease, ArrayBufferWriter<byte> buffer)
    : IPatchScope
{
    /// <summary>What the group leaves behind; null is absent.</summary>
    public Dictionary<EtcdKey, KeyState?> Writes { get; } = [];

    /// <summary>The keys that the store must prove to be as they were read, each with its kind, for metrics.</summary>
    public Dictionary<EtcdKey, string> Guarded { get; } = [];

    /// <summary>A guarded key that is absent, and that leases delete: they leave no trace that an epoch would keep.
    /// </summary>
    public EtcdKey? AbsentOfLeases { get; private set; }

    public Isolation Isolation => isolation;

    public PatchGroup Group => group;

    public long BaseRevision => below.Base.Revision;

    public int Attempt => attempt;

    public Lookup<T> Get<TId, T>(KeyFamily<TId, T> family, TId id)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        return Get(family.At(id));
    }

    public Lookup<T> Get<T>(SingleKey<T> key)
    {
        ArgumentNullException.ThrowIfNull(key);
        if (isolation is not Isolation.WriteSet)
        {
            Guard(key.Key, key.Form.Template, key.Form.Scope);
        }

        return Read(Find(key.Key), key.Form);
    }

    public IEnumerable<KeyValuePair<TId, T>> All<TId, T>(KeyFamily<TId, T> family)
        where TId : notnull, ISpanParsable<TId>
    {
        ArgumentNullException.ThrowIfNull(family);
        var head = ByteString.CopyFrom(family.Head);
        if (isolation is not Isolation.SerializablePrefix || group.GuardPrefix?.Contains(new EtcdKey(head)) is false)
        {
            throw new UnguardedReadException();
        }

        // Such a group is alone in its attempt: beside the base there is only what it has written itself.
        KeyMap now = Writes.Where(write => write.Key.Span.StartsWith(head.Span)).Aggregate(
            below.Base.Keys, (map, write) => write.Value is { } state ? map.Set(state) : map.Remove(write.Key));
        foreach (KeyState state in now.Below(head))
        {
            if (family.TryParse(state.Key, out TId? id) && Read(state, family.Form) is Lookup<T>.Found found)
            {
                yield return new KeyValuePair<TId, T>(id, found.Value);
            }
        }
    }

    /// <summary>A key as this group's patches see it.</summary>
    public KeyState? Find(EtcdKey key) => Writes.TryGetValue(key, out KeyState? written) ? written : below.Find(key);

    /// <summary>Whether no group before this one writes the key.</summary>
    public bool IsStored(EtcdKey key) => ReferenceEquals(Find(key), below.Base.Keys.Find(key));

    /// <summary>Whether the key is absent, and another tree is about to create it.</summary>
    public bool IsHeld(EtcdKey key) => below.Base.Reserved.Find(key) is not null;

    /// <summary>The store must prove that the key is as it was read.</summary>
    public void Guard(EtcdKey key, string template, KeyScope scope)
    {
        Guarded[key] = template;
        if (scope is KeyScope.LeaseBound && below.Find(key) is null)
        {
            AbsentOfLeases = key;
        }
    }

    internal Lookup<T> Read<T>(KeyState? state, KeyForm<T> form) => state is null
        ? Lookup<T>.Absent.Instance
        : below.Base.Malformed.Noting(state.Read(form));

    /// <summary>The state of a key that gets a value. Its revisions stay the old ones until it is committed.</summary>
    internal KeyState Write<T>(SingleKey<T> key, PatchResult<T>.Set set, KeyState? old)
    {
        buffer.ResetWrittenCount();
        key.Form.Codec.Write(set.Value, buffer);
        ReadOnlySpan<byte> value = !group.IsBlind && old?.Read(key.Form) is Lookup<T>.Found
            ? key.Form.Codec.KeepUnknown(old.Value.Span, buffer.WrittenSpan)
            : buffer.WrittenSpan;
        long bound = set.Lease switch
        {
            LeaseBinding.Keep => old?.LeaseId ?? 0,
            LeaseBinding.Session => lease,
            _ => 0,
        };
        return new KeyState(
            key.Key, ByteString.CopyFrom(value), old?.CreateRevision ?? 0, old?.ModRevision ?? 0,
            old?.Version ?? 0, bound).Knowing(key.Form, set.Value);
    }
}

/// <summary>A patch enumerates keys, and nothing guards those that are not there yet.</summary>
internal sealed class UnguardedReadException() : InvalidOperationException(
    "AO-TXN-3012  A patch enumerates keys, and nothing guards those that are not there yet. Call "
    + "group.With(Isolation.SerializablePrefix), with a guarded prefix that has all of them.");
