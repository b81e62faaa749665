using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator;

/// <summary>An existing key, as of one revision.</summary>
/// <remarks>Its value is decoded once, on first use, however many snapshots share it.</remarks>
public sealed class KeyState
{
    private volatile object? _read;

    /// <summary>Creates the state of a key.</summary>
    /// <param name="key">The key.</param>
    /// <param name="value">Its value; may be empty.</param>
    /// <param name="createRevision">When it was created.</param>
    /// <param name="modRevision">When it was last written.</param>
    /// <param name="version">How often it was written since its creation.</param>
    /// <param name="leaseId">The lease that it is attached to; 0 for none.</param>
    public KeyState(
        EtcdKey key, ByteString value, long createRevision, long modRevision, long version = 1, long leaseId = 0)
    {
        ArgumentNullException.ThrowIfNull(value);
        Key = key;
        Value = value;
        CreateRevision = createRevision;
        ModRevision = modRevision;
        Version = version;
        LeaseId = leaseId;
    }

    /// <summary>The key.</summary>
    public EtcdKey Key { get; }

    /// <summary>Its value as bytes.</summary>
    public ByteString Value { get; }

    /// <summary>The revision of its creation.</summary>
    public long CreateRevision { get; }

    /// <summary>The revision of its last write.</summary>
    public long ModRevision { get; }

    /// <summary>How often it was written since its creation.</summary>
    public long Version { get; }

    /// <summary>The lease that it is attached to; 0 for none.</summary>
    public long LeaseId { get; }

    /// <summary>What the values of holds begin with; no user's value may.</summary>
    internal static ReadOnlySpan<byte> HoldMark => "\0AO-HOLD\0"u8;

    /// <summary>Whether it only keeps an absent key occupied. Users see such a key as absent.</summary>
    internal bool IsHold => Value.Span.StartsWith(HoldMark);

    internal static KeyState Of(KeyValue kv) =>
        new(new EtcdKey(kv.Key), kv.Value, kv.CreateRevision, kv.ModRevision, kv.Version, kv.Lease);

    /// <summary>The revision alone does not say it: a store that was restored uses revisions again.</summary>
    internal bool IsSameAs(KeyState other) => Value == other.Value
        && (CreateRevision, ModRevision, Version, LeaseId)
        == (other.CreateRevision, other.ModRevision, other.Version, other.LeaseId);

    /// <summary>The value as its codec reads it.</summary>
    internal Lookup<T> Read<T>(KeyForm<T> form)
    {
        // Two threads may read it at once; both get the same.
        if (_read is Lookup<T> known && ReferenceEquals(known.Form, form))
        {
            return known;
        }

        Lookup<T> read;
        try
        {
            read = new Lookup<T>.Found(form.Codec.Read(Value.Span), this);
        }
        catch (Exception fault)
        {
            // Whatever a codec throws says that it does not understand the value (L11).
            read = new Lookup<T>.Malformed("AO-STA-2401", fault.Message, this);
        }

        read.Form = form;
        _read = read;
        return read;
    }

    /// <summary>Notes what the value was made of, so that it need not be read.</summary>
    internal KeyState Knowing<T>(KeyForm<T> form, T value)
    {
        _read = new Lookup<T>.Found(value, this) { Form = form };
        return this;
    }
}
