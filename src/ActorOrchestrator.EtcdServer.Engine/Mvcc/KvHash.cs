using System.Buffers.Binary;
using System.Numerics;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>M9: the number of a history, a CRC-32C as etcd makes it over its file.</summary>
internal struct KvHash
{
    private const byte Separator = (byte)'_', Deleted = (byte)'t';

    private uint _crc = uint.MaxValue;

    /// <summary>The hash of a history without a change: the name of the bucket.</summary>
    public KvHash() => Add("key"u8);

    /// <summary>The number.</summary>
    public readonly uint Value => ~_crc;

    /// <summary>Adds the next change.</summary>
    public void Add(Record record)
    {
        Span<byte> revision = stackalloc byte[18];
        BinaryPrimitives.WriteInt64BigEndian(revision, record.Main);
        revision[8] = Separator;
        BinaryPrimitives.WriteInt64BigEndian(revision[9..], record.Sub);
        revision[17] = Deleted;

        // etcd stores no revision with a deletion.
        Add(record.IsTombstone ? revision : revision[..17]);
        Add(record.IsTombstone ? record.EncodedKey : record.Encoded.Span);
    }

    /// <summary>Adds a number.</summary>
    public void Add(long number) => _crc = BitOperations.Crc32C(_crc, (ulong)number);

    /// <summary>Adds bytes.</summary>
    public void Add(ReadOnlySpan<byte> bytes)
    {
        while (bytes.Length >= sizeof(ulong))
        {
            _crc = BitOperations.Crc32C(_crc, BinaryPrimitives.ReadUInt64LittleEndian(bytes));
            bytes = bytes[sizeof(ulong)..];
        }

        foreach (byte value in bytes)
        {
            _crc = BitOperations.Crc32C(_crc, value);
        }
    }
}
