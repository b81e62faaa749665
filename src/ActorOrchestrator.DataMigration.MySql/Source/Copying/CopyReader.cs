using System.Buffers;
using System.Buffers.Binary;
using System.IO.Compression;
using System.IO.Hashing;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>Reads the rows of a copy, one block at a time. A position is the number of rows before it.</summary>
/// <param name="folder">Its files.</param>
/// <param name="format">Of their blocks.</param>
/// <param name="chunkAt">The chunks by their number, in the order of loading; null behind the last.</param>
/// <param name="start">The position behind the rows that are loaded.</param>
internal sealed class CopyReader(CopyFolder folder, int format, Func<int, ChunkView?> chunkAt, LogPosition start)
{
    public const string Part = "copy";

    private readonly ArrayBufferWriter<byte> _block = new();
    private readonly ArrayBufferWriter<byte> _content = new();
    private readonly StoredCells _cells = new(format);
    private RowSlab _slab = new();
    private ReadOnlyMemory<byte> _values;
    private bool _areValuesReused;
    private int _chunk;
    private long _chunkBytes;
    private long _row;

    public long BytesDone { get; private set; }

    private LogPosition Position => _row > start.Offset ? new(Part, _row) : start;

    public static CopyReader Of(CopyFolder folder, CopyManifest manifest, LogPosition start)
    {
        ChunkView[] chunks =
        [
            .. from table in manifest.Tables
               from chunk in table.Chunks.Index()
               select new ChunkView(table, chunk.Item, IsWhole: true, chunk.Index == table.Chunks.Length - 1),
        ];
        return new CopyReader(folder, manifest.Format, chunks.ElementAtOrDefault, start);
    }

    /// <returns>A heartbeat if the next rows are not there yet; null at the end.</returns>
    public LogEvent? Read()
    {
        while (chunkAt(_chunk) is var (table, chunk, isWhole, endsTable))
        {
            if (!_values.IsEmpty)
            {
                return ReadRun(table);
            }

            if (_chunkBytes is 0 && isWhole && _row + chunk.Rows <= start.Offset)
            {
                (_row, _chunkBytes, BytesDone) = (_row + chunk.Rows, chunk.Bytes, BytesDone + chunk.Bytes);
            }

            if (_chunkBytes < chunk.Bytes)
            {
                folder.OnDisk(() => ReadBlock(chunk));
                continue;
            }

            if (!isWhole)
            {
                return new LogEvent.Heartbeat(Position, Position, 0);
            }

            (_chunk, _chunkBytes) = (_chunk + 1, 0);
            if (endsTable)
            {
                return new TableCopied(Position, new TableName(table.Schema, table.Name));
            }
        }

        return null;
    }

    private LogEvent.Row ReadRun(CopiedTable table)
    {
        int width = table.Columns.Length;
        var values = new ByteReader(_values);
        for (long loaded = (start.Offset - _row) * width; loaded > 0; loaded--)
        {
            _cells.Read(ref values);
        }

        _row = Math.Max(_row, start.Offset);
        RowSlab slab = _slab.WithRoomFor(width);
        (int first, long bytes, long before) = (slab.Count, slab.Bytes, _row);
        for (; !values.IsEmpty && slab.TryReserve(width); _row++)
        {
            for (int at = 0; at < width; at++)
            {
                slab.Add(_cells.Read(ref values), isBorrowed: _areValuesReused);
            }
        }

        (_values, _slab) = (values.IsEmpty ? default : values.Rest(), slab.WithRoomFor(0));
        return new LogEvent.Row(new(Part, before), Position, 0, new(table.Schema, table.Name))
        {
            Values = RowFields.Of(table.Columns, new RowImage(slab, first, width)),
            Run = new RowRun((int)(_row - before - 1), slab.Bytes - bytes),
            SortedBy = table.SortedBy,
            IsVerified = true,
        };
    }

    private void ReadBlock(CopiedChunk chunk)
    {
        using FileStream file = folder.Read(chunk.File);
        if (file.Length < chunk.Offset + chunk.Bytes)
        {
            throw folder.Damaged("a file is too short");
        }

        long offset = file.Position = chunk.Offset + _chunkBytes;
        Span<byte> header = stackalloc byte[BlockWriter.HeaderBytes];
        file.ReadExactly(header);
        long size = (long)header.Length + BinaryPrimitives.ReadUInt32LittleEndian(header[8..]);
        if (size > Math.Min(chunk.Bytes - _chunkBytes, Array.MaxLength))
        {
            throw folder.Damaged("a block has a wrong size");
        }

        int contentSize = BinaryPrimitives.ReadInt32LittleEndian(header[12..]);
        _areValuesReused = contentSize is not 0;
        Memory<byte> block = _areValuesReused
            ? _block.GetMemory((int)size)[..(int)size]
            : GC.AllocateUninitializedArray<byte>((int)size);
        header.CopyTo(block.Span);
        file.ReadExactly(block.Span[header.Length..]);
        if (XxHash3.HashToUInt64(block.Span[8..], offset) != BinaryPrimitives.ReadUInt64LittleEndian(header))
        {
            throw folder.Damaged("a block has a wrong checksum");
        }

        (_chunkBytes, BytesDone) = (_chunkBytes + size, BytesDone + size);
        int rows = BinaryPrimitives.ReadInt32LittleEndian(header[16..]);
        if (_row + rows <= start.Offset)
        {
            _row += rows;
        }
        else if (_areValuesReused)
        {
            Memory<byte> content = _content.GetMemory(contentSize);
            _values = ZstandardDecoder.TryDecompress(block.Span[header.Length..], content.Span, out int length)
                ? content[..length]
                : throw folder.Damaged("a block cannot be decompressed");
        }
        else
        {
            _values = block[header.Length..];
        }
    }
}
