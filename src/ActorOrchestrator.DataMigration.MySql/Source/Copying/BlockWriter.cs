using System.Buffers;
using System.Buffers.Binary;
using System.Diagnostics;
using System.IO.Compression;
using System.IO.Hashing;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>Writes rows into one file of a copy.</summary>
/// <remarks>A block is a header and a zstd frame. The header has, little-endian: XXH3 of all that follows it in the
/// block, seeded with the block's offset (8 bytes); the frame's size (4); the size of its content (4); its rows (4).
/// The content is <see cref="StoredCells"/>. If its size is given as 0, it stands in the place of the frame.</remarks>
internal sealed class BlockWriter(CopyFolder folder, int number, FileStream file, Stream output) : IDisposable
{
    public const int HeaderBytes = 20;

    /// <summary>Compressing a block takes two more copies of it, and reading it one.</summary>
    private const int MaxCompressedBytes = 2 << 20;

    private readonly Payload _values = new();
    private readonly ArrayBufferWriter<byte> _content = new();
    private readonly ArrayBufferWriter<byte> _block = new();
    private (long Bytes, long Rows) _chunkStart;
    private int _blockRows;

    public long Bytes { get; private set; }

    public long Rows { get; private set; }

    /// <summary>The blocks since the last <see cref="EndChunk"/>. Others can read them.</summary>
    public CopiedChunk Chunk => new(number, _chunkStart.Bytes, Bytes - _chunkStart.Bytes, Rows - _chunkStart.Rows);

    public void Add(in Cell cell) => StoredCells.Write(_values, cell);

    /// <returns>Whether it has ended a block.</returns>
    public bool EndRow()
    {
        _blockRows++;
        if (_values.Length >= SourceLimits.BlockBytes)
        {
            folder.OnDisk(WriteBlock);
        }

        return _blockRows is 0;
    }

    public CopiedChunk EndChunk()
    {
        if (_blockRows > 0)
        {
            folder.OnDisk(WriteBlock);
        }

        CopiedChunk chunk = Chunk;
        _chunkStart = (Bytes, Rows);
        return chunk;
    }

    public void MakeDurable() => folder.Flush(file);

    public void Dispose() => file.Dispose();

    private void WriteBlock()
    {
        bool isCompressed = _values.Length <= MaxCompressedBytes;
        ReadOnlyMemory<byte>[] pieces = isCompressed ? [Compress()] : [.. _values.Pieces()];
        int size = pieces.Sum(piece => piece.Length);
        Span<byte> header = stackalloc byte[HeaderBytes];
        BinaryPrimitives.WriteInt32LittleEndian(header[8..], size);
        BinaryPrimitives.WriteInt32LittleEndian(header[12..], isCompressed ? (int)_values.Length : 0);
        BinaryPrimitives.WriteInt32LittleEndian(header[16..], _blockRows);
        var hash = new XxHash3(Bytes);
        hash.Append(header[8..]);
        Array.ForEach(pieces, piece => hash.Append(piece.Span));
        BinaryPrimitives.WriteUInt64LittleEndian(header, hash.GetCurrentHashAsUInt64());
        output.Write(header);
        Array.ForEach(pieces, piece => output.Write(piece.Span));
        (Bytes, Rows, _blockRows) = (Bytes + HeaderBytes + size, Rows + _blockRows, 0);
        _values.Clear();
    }

    private Memory<byte> Compress()
    {
        _content.ResetWrittenCount();
        foreach (ReadOnlyMemory<byte> piece in _values.Pieces())
        {
            _content.Write(piece.Span);
        }

        Memory<byte> frame = _block.GetMemory((int)ZstandardEncoder.GetMaxCompressedLength(_content.WrittenCount));
        return ZstandardEncoder.TryCompress(_content.WrittenSpan, frame.Span, out int size, quality: 1, windowLog2: 0)
            ? frame[..size]
            : throw new UnreachableException("Zstandard failed to compress a block into a buffer of sufficient size.");
    }
}
