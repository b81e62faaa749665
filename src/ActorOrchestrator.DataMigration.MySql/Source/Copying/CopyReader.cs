using System.Buffers;
using System.Buffers.Binary;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using System.Text;
using ActorOrchestrator.DataMigration.Connectors;
using ZstdSharp;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>Reads the rows of a complete copy, one block at a time. A position is the number of rows before it.
/// </summary>
internal sealed class CopyReader : IDisposable
{
    private const string Part = "copy";

    private readonly CopyFolder _folder;
    private readonly Queue<(CopiedTable Table, CopiedChunk Chunk)> _chunks;
    private readonly SourceProgress _size;
    private readonly long _firstRow;
    private readonly ArrayBufferWriter<byte> _block = new();
    private readonly ArrayBufferWriter<byte> _content = new();
    private readonly Decompressor _decompressor;
    private ReadOnlyMemory<byte> _values;
    private long _chunkBytes;
    private long _bytes;
    private long _row;

    public CopyReader(CopyFolder folder, long firstRow)
    {
        CopyManifest manifest = folder.ReadManifest() ?? throw folder.Damaged("the manifest is missing");
        (_folder, _firstRow, _decompressor) = (folder, firstRow, new Decompressor());
        _chunks = new(from table in manifest.Tables from chunk in table.Chunks select (table, chunk));
        _size = new SourceProgress
        {
            BytesKnown = _chunks.Sum(each => each.Chunk.Bytes),
            RowsKnown = _chunks.Sum(each => each.Chunk.Rows),
        };
        while (_chunks.Count > 0 && _chunks.Peek().Chunk is var loaded && _row + loaded.Rows <= firstRow)
        {
            (_row, _bytes) = (_row + loaded.Rows, _bytes + loaded.Bytes);
            _chunks.Dequeue();
        }
    }

    public SourceProgress Progress => _size with { BytesDone = _bytes };

    /// <returns>Null at the end.</returns>
    public LogEvent.Row? Read()
    {
        while (!_values.IsEmpty || NextBlock())
        {
            CopiedTable table = _chunks.Peek().Table;
            string[] values = new string[table.Columns.Length];
            ReadOnlySpan<byte> rest = _values.Span;
            for (int i = 0; i < values.Length; i++)
            {
                int end = rest.IndexOf((byte)'\n');
                values[i] = Encoding.UTF8.GetString(rest[..end]);
                rest = rest[(end + 1)..];
            }

            _values = _values[^rest.Length..];
            if (++_row > _firstRow)
            {
                return new LogEvent.Row(new(Part, _row - 1), new(Part, _row), 0, new(table.Schema, table.Name))
                {
                    Values = new RowFields(table.Columns, ImmutableCollectionsMarshal.AsImmutableArray(values)),
                    IsVerified = true,
                };
            }
        }

        return _row == _size.RowsKnown ? null : throw _folder.Damaged("its rows do not match its manifest");
    }

    public void Dispose() => _decompressor.Dispose();

    private bool NextBlock()
    {
        while (_values.IsEmpty && _chunks.Count > 0)
        {
            if (_chunkBytes < _chunks.Peek().Chunk.Bytes)
            {
                _folder.OnDisk(ReadBlock);
                continue;
            }

            _chunks.Dequeue();
            _chunkBytes = 0;
        }

        return !_values.IsEmpty;
    }

    private void ReadBlock()
    {
        CopiedChunk chunk = _chunks.Peek().Chunk;
        using FileStream file = _folder.Read(chunk.File);
        if (file.Length < chunk.Offset + chunk.Bytes)
        {
            throw _folder.Damaged("a file is too short");
        }

        long offset = file.Position = chunk.Offset + _chunkBytes;
        Span<byte> header = stackalloc byte[BlockWriter.HeaderBytes];
        file.ReadExactly(header);
        long size = (long)header.Length + BinaryPrimitives.ReadUInt32LittleEndian(header[8..]);
        if (size > Math.Min(chunk.Bytes - _chunkBytes, Array.MaxLength))
        {
            throw _folder.Damaged("a block has a wrong size");
        }

        Span<byte> block = _block.GetSpan((int)size)[..(int)size];
        header.CopyTo(block);
        file.ReadExactly(block[header.Length..]);
        if (XxHash3.HashToUInt64(block[8..], offset) != BinaryPrimitives.ReadUInt64LittleEndian(header))
        {
            throw _folder.Damaged("a block has a wrong checksum");
        }

        (_chunkBytes, _bytes) = (_chunkBytes + size, _bytes + size);
        int rows = BinaryPrimitives.ReadInt32LittleEndian(header[16..]);
        if (_row + rows <= _firstRow)
        {
            _row += rows;
            return;
        }

        Memory<byte> content = _content.GetMemory(BinaryPrimitives.ReadInt32LittleEndian(header[12..]));
        _values = content[.._decompressor.Unwrap(block[header.Length..], content.Span)];
    }
}
