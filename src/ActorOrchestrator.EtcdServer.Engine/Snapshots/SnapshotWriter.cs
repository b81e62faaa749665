using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Snapshots;

/// <summary>Writes a snapshot. One thread at a time.</summary>
internal sealed class SnapshotWriter : IDisposable
{
    private readonly ISnapshotOutput _file;
    private readonly IncrementalHash _digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private byte[] _block = ArrayPool<byte>.Shared.Rent(SnapshotBlock.Bytes);
    private int _used = SnapshotBlock.HeaderBytes;
    private uint _section = SnapshotBlock.Meta;
    private int _items;
    private long _itemsBefore;
    private long _written;
    private uint _crc;

    /// <summary>Begins a snapshot.</summary>
    /// <param name="file">Gets its bytes; disposed with this object.</param>
    /// <param name="meta">What it stands for.</param>
    public SnapshotWriter(ISnapshotOutput file, SnapshotMeta meta)
    {
        _file = file;
        Put(SnapshotMetaBytes.Of(meta));
    }

    /// <summary>Adds an item.</summary>
    /// <param name="section">Not before that of the last item.</param>
    /// <param name="item">Copied.</param>
    /// <exception cref="ServerException">It cannot be written; the member can go on.</exception>
    public void Add(SnapshotSection section, ReadOnlySpan<byte> item)
    {
        if ((uint)section < _section)
        {
            throw new ArgumentOutOfRangeException(nameof(section), section,
                "Sections must be written in ascending order.");
        }

        if ((uint)section != _section || _used + sizeof(int) + item.Length > SnapshotBlock.Bytes)
        {
            Seal();
            _section = (uint)section;
        }

        _items++;
        Put(item);
    }

    /// <summary>Ends it. A file is then on the disk and was read again, and counts once it is marked.</summary>
    /// <exception cref="ServerException">It cannot be written; the member can go on.</exception>
    public void Complete()
    {
        Seal();
        _section = SnapshotBlock.End;
        Span<byte> count = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(count, _itemsBefore);
        Put(count);
        Seal();

        Span<byte> end = stackalloc byte[SnapshotBlock.PageBytes];
        end.Clear();
        Write(end[..(int)(-_written & (SnapshotBlock.PageBytes - 1))]);
        _file.Write(end[.._digest.GetHashAndReset(end)]);
        _file.Complete();
    }

    /// <summary>Deletes what was written, unless it is complete.</summary>
    public void Dispose()
    {
        ArrayPool<byte>.Shared.Return(_block);
        _block = [];
        _digest.Dispose();
        _file.Dispose();
    }

    /// <summary>Adds bytes with their count to the block, which is empty if they do not fit.</summary>
    private void Put(ReadOnlySpan<byte> item)
    {
        int end = checked(_used + sizeof(int) + item.Length);
        if (end > _block.Length)
        {
            ArrayPool<byte>.Shared.Return(_block);
            _block = ArrayPool<byte>.Shared.Rent(end);
        }

        BinaryPrimitives.WriteInt32LittleEndian(_block.AsSpan(_used), item.Length);
        item.CopyTo(_block.AsSpan(_used + sizeof(int)));
        _used = end;
    }

    private void Seal()
    {
        if (_written == 0)
        {
            Span<byte> start = stackalloc byte[FileStart.Bytes];
            FileStart.Write(start, FileStart.Snapshot);
            Write(start);
        }

        if (_used > SnapshotBlock.HeaderBytes)
        {
            Span<byte> block = _block.AsSpan(0, _used);
            _crc = SnapshotBlock.Seal(block, _items, _section, _crc);
            Write(block);
            _itemsBefore += _items;
            _items = 0;
            _used = SnapshotBlock.HeaderBytes;
        }
    }

    private void Write(ReadOnlySpan<byte> bytes)
    {
        _digest.AppendData(bytes);
        _file.Write(bytes);
        _written += bytes.Length;
    }
}
