using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>One change of one key: a value, or its deletion. It is kept as it is sent.</summary>
/// <remarks>
/// <para>Immutable but for <see cref="Previous"/>, so every thread may read it. The encoding is that of
/// <c>mvccpb.KeyValue</c>: answers, events, hashes and snapshots copy it instead of writing it anew.</para>
/// </remarks>
internal sealed partial class Record
{
    private const byte KeyTag = 0x0A, CreatedTag = 0x10, ModifiedTag = 0x18;
    private const byte VersionTag = 0x20, ValueTag = 0x2A, LeaseTag = 0x30;

    // This object and the array, and its places in the tree and in the log.
    private const int OverheadBytes = 136;

    // A record lives until it is compacted, so the collector would copy it into each older generation. For a large one
    // that costs more than writing it to the log.
    private const int PinnedAbove = 4 << 10;

    private readonly int _keyLength;
    private readonly int _valueStart;
    private readonly int _valueLength;
    private byte[] _encoded;

    private Record(byte[] encoded, int keyLength, int valueStart, int valueLength) =>
        (_encoded, _keyLength, _valueStart, _valueLength) = (encoded, keyLength, valueStart, valueLength);

    /// <summary>The revision of the change.</summary>
    public required long Main { get; init; }

    /// <summary>Its place among the changes of that revision, from 0.</summary>
    public required int Sub { get; init; }

    /// <summary>The revision that created the key; 0 for a deletion.</summary>
    public long Created { get; private init; }

    /// <summary>How often the key was written since then; 0 for a deletion.</summary>
    public long Version { get; private init; }

    /// <summary>The lease that the key belongs to; 0 for none.</summary>
    public long Lease { get; private init; }

    /// <summary>Whether the key was deleted.</summary>
    public bool IsTombstone => Version == 0;

    /// <summary>The change of the same key before this one; null for the first, and where it was compacted.</summary>
    public Record? Previous { get; set; }

    /// <summary>The key.</summary>
    public ReadOnlyMemory<byte> Key => _encoded.AsMemory(KeyStart, _keyLength);

    /// <summary>The key, for comparisons.</summary>
    public ReadOnlySpan<byte> KeySpan => _encoded.AsSpan(KeyStart, _keyLength);

    /// <summary>The value; empty for a deletion.</summary>
    public ReadOnlyMemory<byte> Value => _encoded.AsMemory(_valueStart, _valueLength);

    /// <summary>The <c>KeyValue</c> of answers and events. Of a deletion: key and revision only.</summary>
    public ReadOnlyMemory<byte> Encoded => _encoded;

    /// <summary>The part of <see cref="Encoded"/> that holds nothing but the key.</summary>
    public ReadOnlySpan<byte> EncodedKey => _encoded.AsSpan(0, KeyStart + _keyLength);

    /// <summary>The part of <see cref="Encoded"/> before the value.</summary>
    public ReadOnlySpan<byte> EncodedBeforeValue => _encoded.AsSpan(0, _valueLength == 0
        ? _valueStart
        : _valueStart - 1 - CodedOutputStream.ComputeLengthSize(_valueLength));

    /// <summary>The part of <see cref="Encoded"/> behind the value.</summary>
    public ReadOnlySpan<byte> EncodedAfterValue => _encoded.AsSpan(_valueStart + _valueLength);

    /// <summary>An estimate of the memory that it takes.</summary>
    public int SizeBytes => OverheadBytes + _encoded.Length;

    // Nearly every key is shorter than that, and this is asked for at every comparison.
    private int KeyStart => _keyLength <= 0x7F ? 2 : 1 + CodedOutputStream.ComputeLengthSize(_keyLength);

    /// <summary>A key gets a value.</summary>
    public static Record Put(
        ReadOnlySpan<byte> key, ReadOnlySpan<byte> value, long main, int sub, long created, long version, long lease)
    {
        int size = Encoder.SizeOf(key) + Encoder.SizeOf(created) + Encoder.SizeOf(main)
            + Encoder.SizeOf(version) + Encoder.SizeOf(value) + Encoder.SizeOf(lease);
        byte[] encoded = GC.AllocateUninitializedArray<byte>(size, pinned: size > PinnedAbove);
        var encoder = new Encoder(encoded);
        encoder.Write(KeyTag, key);
        encoder.Write(CreatedTag, created);
        encoder.Write(ModifiedTag, main);
        encoder.Write(VersionTag, version);
        int valueStart = encoder.Write(ValueTag, value);
        encoder.Write(LeaseTag, lease);
        return new Record(encoded, key.Length, valueStart, value.Length)
        {
            Main = main,
            Sub = sub,
            Created = created,
            Version = version,
            Lease = lease,
        };
    }

    /// <summary>A key goes.</summary>
    public static Record Tombstone(ReadOnlySpan<byte> key, long main, int sub)
    {
        byte[] encoded = new byte[Encoder.SizeOf(key) + Encoder.SizeOf(main)];
        var encoder = new Encoder(encoded);
        encoder.Write(KeyTag, key);
        encoder.Write(ModifiedTag, main);
        return new Record(encoded, key.Length, 0, 0) { Main = main, Sub = sub };
    }

    /// <summary>Lets the collector move its bytes, so that the gaps around them can be released. Any thread: readers
    /// find the same bytes in the old array and in the new one.</summary>
    public void Unpin()
    {
        if (_encoded.Length > PinnedAbove)
        {
            Volatile.Write(ref _encoded, [.. _encoded]);
        }
    }

    /// <summary>The newest change of the key up to a revision; null if there is none.</summary>
    /// <remarks><para>Where the revision may be compacted meanwhile, <see cref="Horizon"/> keeps it.</para></remarks>
    public Record? At(long revision)
    {
        Record? record = this;
        while (record is not null && record.Main > revision)
        {
            record = record.Previous;
        }

        return record;
    }

    /// <summary>The pair before this change, as events show it (H7).</summary>
    /// <returns>Null for a key that was created, and where it is compacted.</returns>
    public Record? PairBefore(long compactRevision) =>
        Created != Main && Main > compactRevision && At(Main - 1) is { IsTombstone: false } pair ? pair : null;

    /// <summary>The message, for where one is needed. It shares the memory.</summary>
    public KeyValue ToMessage(bool keysOnly = false) => new()
    {
        Key = UnsafeByteOperations.UnsafeWrap(Key),
        CreateRevision = Created,
        ModRevision = Main,
        Version = Version,
        Value = keysOnly ? ByteString.Empty : UnsafeByteOperations.UnsafeWrap(Value),
        Lease = Lease,
    };

    /// <inheritdoc/>
    public override string ToString() => $"{Main}.{Sub} {(IsTombstone ? "DELETE" : "PUT")} ({_keyLength} B)";
}
