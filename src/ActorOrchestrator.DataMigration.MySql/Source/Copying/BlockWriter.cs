using System.Buffers;
using System.Buffers.Binary;
using System.IO.Hashing;
using System.Text;
using ZstdSharp;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>Writes rows into one file of a copy.</summary>
/// <remarks>A block is a header and a zstd frame. The header has, little-endian: XXH3 of all that follows it in the
/// block, seeded with the block's offset (8 bytes); the frame's size (4); the size of its content (4); its rows (4).
/// The content is JSON values in UTF-8, each ended by a line feed.</remarks>
internal sealed class BlockWriter(CopyFolder folder, int number, FileStream file, Stream output) : IDisposable
{
    public const int HeaderBytes = 20;

    private readonly ArrayBufferWriter<byte> _values = new();
    private readonly ArrayBufferWriter<byte> _block = new();
    private readonly Compressor _compressor = new(level: 1);
    private (long Bytes, long Rows) _chunkStart;
    private int _blockRows;

    public long Bytes { get; private set; }

    public long Rows { get; private set; }

    public void Add(string json)
    {
        Span<byte> space = _values.GetSpan(Encoding.UTF8.GetByteCount(json) + 1);
        int length = Encoding.UTF8.GetBytes(json, space);
        space[length] = (byte)'\n';
        _values.Advance(length + 1);
    }

    public void EndRow()
    {
        _blockRows++;
        if (_values.WrittenCount >= SourceLimits.BlockBytes)
        {
            folder.OnDisk(WriteBlock);
        }
    }

    public CopiedChunk EndChunk()
    {
        if (_blockRows > 0)
        {
            folder.OnDisk(WriteBlock);
        }

        var chunk = new CopiedChunk(number, _chunkStart.Bytes, Bytes - _chunkStart.Bytes, Rows - _chunkStart.Rows);
        _chunkStart = (Bytes, Rows);
        return chunk;
    }

    public void MakeDurable() => folder.Flush(file);

    public void Dispose()
    {
        _compressor.Dispose();
        file.Dispose();
    }

    private void WriteBlock()
    {
        Span<byte> block = _block.GetSpan(HeaderBytes + Compressor.GetCompressBound(_values.WrittenCount));
        int size = _compressor.Wrap(_values.WrittenSpan, block[HeaderBytes..]);
        block = block[..(HeaderBytes + size)];
        BinaryPrimitives.WriteInt32LittleEndian(block[8..], size);
        BinaryPrimitives.WriteInt32LittleEndian(block[12..], _values.WrittenCount);
        BinaryPrimitives.WriteInt32LittleEndian(block[16..], _blockRows);
        BinaryPrimitives.WriteUInt64LittleEndian(block, XxHash3.HashToUInt64(block[8..], Bytes));
        output.Write(block);
        (Bytes, Rows, _blockRows) = (Bytes + block.Length, Rows + _blockRows, 0);
        _values.ResetWrittenCount();
    }
}
