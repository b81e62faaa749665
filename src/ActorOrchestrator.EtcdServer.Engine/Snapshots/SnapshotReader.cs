using System.Buffers.Binary;
using System.Security.Cryptography;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Snapshots;

/// <summary>Reads a snapshot from its beginning to its end. One thread at a time.</summary>
/// <remarks><para>Every method throws <see cref="ServerException"/> if the file is damaged. No item of a damaged block
/// is shown.</para></remarks>
internal sealed class SnapshotReader : IDisposable
{
    private readonly IDiskFile _file;
    private readonly string _path;
    private readonly IncrementalHash? _digest;
    private readonly FileWindow _window;
    private SnapshotBlock _block;
    private long _offset = FileStart.Bytes;
    private long _blockEnd;
    private int _itemsLeft;
    private long _itemsBefore;
    private bool _isAtEnd;

    /// <summary>Opens a snapshot.</summary>
    /// <param name="file">Disposed with this object, also if it is none.</param>
    /// <param name="path">For messages.</param>
    /// <param name="checksDigest">Whether the SHA-256 of the whole is compared too. CRCs always are.</param>
    public SnapshotReader(IDiskFile file, string path, bool checksDigest = false)
    {
        _file = file;
        _path = path;
        _digest = checksDigest ? IncrementalHash.CreateHash(HashAlgorithmName.SHA256) : null;
        _window = new FileWindow(file, SnapshotBlock.Bytes);
        try
        {
            ReadOnlySpan<byte> start = _window.Peek(0, FileStart.Bytes);
            FileStart.Check(path, start, FileStart.Snapshot);
            _digest?.AppendData(start);
            NextBlock();
            Ensure(_block.Section == SnapshotBlock.Meta, "its metadata is missing.");
            Meta = SnapshotMetaBytes.Read(Item());
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>What it stands for.</summary>
    public SnapshotMeta Meta { get; }

    /// <summary>Reads a whole snapshot and compares all that can be compared.</summary>
    /// <param name="file">Disposed.</param>
    /// <param name="path">For messages.</param>
    public static SnapshotMeta Verify(IDiskFile file, string path)
    {
        using var reader = new SnapshotReader(file, path, checksDigest: true);
        reader.ReadToEnd();
        return reader.Meta;
    }

    /// <summary>Checks what is left of it.</summary>
    public void ReadToEnd()
    {
        while (TryRead(out _, out _))
        {
            // Reading is all that it takes.
        }
    }

    /// <summary>Reads the next item, in the order written.</summary>
    /// <param name="section">Which part it belongs to.</param>
    /// <param name="item">Valid until the next call.</param>
    /// <returns>False at the end; by then everything was there.</returns>
    public bool TryRead(out SnapshotSection section, out ReadOnlySpan<byte> item)
    {
        while (_itemsLeft == 0 && !_isAtEnd)
        {
            NextBlock();
            _itemsLeft = _block.Items;
            _itemsBefore += _block.Items;
            if (_block.Section == SnapshotBlock.End)
            {
                Finish();
            }
        }

        section = (SnapshotSection)_block.Section;
        item = _isAtEnd ? default : Item();
        _itemsLeft--;
        return !_isAtEnd;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _window.Dispose();
        _digest?.Dispose();
        _file.Dispose();
    }

    private void NextBlock()
    {
        // What is left of the file bounds the buffer, whatever a damaged header says.
        ReadOnlySpan<byte> header = _window.Peek(_offset, SnapshotBlock.HeaderBytes);
        SnapshotBlock block = header.Length < SnapshotBlock.HeaderBytes ? default : SnapshotBlock.Read(header);
        Ensure(block.BodyBytes > 0 && block.BodyBytes <= _file.Length - _offset, "a block is incomplete.");

        ReadOnlySpan<byte> bytes = _window.Peek(_offset, SnapshotBlock.HeaderBytes + block.BodyBytes);
        Ensure(
            bytes.Length == SnapshotBlock.HeaderBytes + block.BodyBytes
            && SnapshotBlock.CrcOf(_block.Crc, bytes) == block.Crc,
            "a block has changed since it was written.");
        _digest?.AppendData(bytes);
        _block = block;
        _blockEnd = _offset + bytes.Length;
        _offset += SnapshotBlock.HeaderBytes;
    }

    /// <summary>The next item of the block, which is in the window as a whole.</summary>
    private ReadOnlySpan<byte> Item()
    {
        Ensure(_offset + sizeof(int) <= _blockEnd, "an item is incomplete.");
        int length = BinaryPrimitives.ReadInt32LittleEndian(_window.Peek(_offset, sizeof(int)));
        Ensure(length >= 0 && _offset + sizeof(int) + length <= _blockEnd, "an item is incomplete.");
        ReadOnlySpan<byte> item = _window.Peek(_offset + sizeof(int), length);
        _offset += sizeof(int) + length;
        return item;
    }

    private void Finish()
    {
        long items = BinaryPrimitives.ReadInt64LittleEndian(Item());
        Ensure(items == _itemsBefore, "items are missing.");

        int padding = (int)(-_offset & (SnapshotBlock.PageBytes - 1));
        ReadOnlySpan<byte> end = _window.Peek(_offset, padding + SHA256.HashSizeInBytes);
        Ensure(
            end.Length == padding + SHA256.HashSizeInBytes && _file.Length == _offset + end.Length
            && !end[..padding].ContainsAnyExcept((byte)0),
            "its end is missing, or is followed by extra data.");
        if (_digest is not null)
        {
            _digest.AppendData(end[..padding]);
            Ensure(end[padding..].SequenceEqual(_digest.GetHashAndReset()), "its digest does not match.");
        }

        _isAtEnd = true;
    }

    private void Ensure(bool condition, string otherwise)
    {
        if (!condition)
        {
            throw StorageErrors.Damaged(_path, _offset, otherwise);
        }
    }
}
