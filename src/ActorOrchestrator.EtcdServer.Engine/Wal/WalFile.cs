using System.Buffers;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Wal;

/// <summary>The file at the end of the log.</summary>
/// <remarks><para>Where it does not grow, a flush has no metadata to write. So zeros are written ahead, and records
/// over them.</para></remarks>
internal sealed class WalFile : IDisposable
{
    private const int RewrittenAtOnce = 256 << 10;
    private const int ReservedUpTo = 64 << 10;

    // Not a large object: near a heap limit the runtime can refuse one although half of the heap is free.
    private static readonly byte[] Zeros = new byte[64 << 10];

    private readonly IDiskFile _file;
    private readonly WalSegment _segment;
    private readonly int _reservedBytes;
    private long _flushed;
    private long _length;

    private WalFile(IDiskFile file, WalSegment segment, int reservedBytes)
    {
        _file = file;
        _segment = segment;
        _reservedBytes = reservedBytes;
    }

    /// <summary>Where the next record goes.</summary>
    public long Position { get; private set; }

    /// <summary>That of the last record.</summary>
    public uint Crc { get; private set; }

    /// <summary>Whether everything is on the disk.</summary>
    public bool IsFlushed => _flushed == Position;

    /// <summary>Begins a file. When it has its name, its first record is on the disk.</summary>
    public static WalFile Create(IDisk disk, string folder, WalSegment segment, WalStart start, int reservedBytes)
    {
        string path = Path.Combine(folder, segment.Name);
        string unfinished = path + DataFolder.Unfinished;
        var file = new WalFile(disk.Create(unfinished), segment, reservedBytes);
        try
        {
            Span<byte> head = stackalloc byte[FileStart.Bytes];
            FileStart.Write(head, FileStart.Wal);
            file._file.Write(head, 0);
            file.Position = FileStart.Bytes;
            byte[] record = Rent(start.Size, out Span<byte> payload);
            start.WriteTo(payload);
            file.Append(WalRecordType.Start, record, start.Size);
            file.Flush();
            disk.Rename(unfinished, path);
            disk.FlushFolder(folder);
            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Goes on with a file, behind its last whole record. What is there is on the disk afterwards.</summary>
    public static WalFile Reopen(IDisk disk, string folder, WalSegment segment, WalScan scan, int reservedBytes)
    {
        string path = Path.Combine(folder, segment.Name);
        IDiskFile opened = disk.Open(path, FileAccess.ReadWrite)
            ?? throw StorageErrors.Damaged(path, 0, "it has disappeared.");
        var file = new WalFile(opened, segment, reservedBytes) { Position = scan.End, Crc = scan.Crc };
        try
        {
            if (scan.Tail != WalTail.Empty)
            {
                opened.SetLength(scan.End);
            }

            file._length = opened.Length;
            file.Rewrite(scan.Flushed);
            file.Flush();
            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>A buffer for a record, which <see cref="Append"/> gives back.</summary>
    /// <param name="payloadBytes">How much the record holds.</param>
    /// <param name="payload">To be filled.</param>
    public static byte[] Rent(int payloadBytes, out Span<byte> payload)
    {
        byte[] record = ArrayPool<byte>.Shared.Rent(WalHeader.Bytes + WalHeader.BodyBytesOf(payloadBytes));
        payload = record.AsSpan(WalHeader.Bytes, payloadBytes);
        return record;
    }

    /// <summary>Writes a record.</summary>
    /// <param name="type">What it holds.</param>
    /// <param name="record">From <see cref="Rent"/>.</param>
    /// <param name="payloadBytes">The same as there.</param>
    public void Append(WalRecordType type, byte[] record, int payloadBytes)
    {
        Span<byte> body = record.AsSpan(WalHeader.Bytes, WalHeader.BodyBytesOf(payloadBytes));
        body[payloadBytes..].Fill(WalHeader.EndMark);
        Crc = Crc32C.Append(Crc, body);
        new WalHeader(type, payloadBytes, Crc, IsFlushed).WriteTo(record, _segment.Sequence, Position);
        _file.Write(record.AsSpan(0, WalHeader.Bytes + body.Length), Position);
        Position += WalHeader.Bytes + body.Length;
        ArrayPool<byte>.Shared.Return(record);

        // For large records, writing every byte twice costs more than the metadata.
        if (Position > _length && body.Length <= ReservedUpTo)
        {
            Reserve();
        }
    }

    /// <summary>Waits until everything is on the disk.</summary>
    public void Flush()
    {
        _file.Flush();
        _flushed = Position;
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    /// <summary>Writes again what is there from an offset on.</summary>
    /// <remarks><para>After a flush that failed, the system takes what it could not write for written: it can be read,
    /// and no later flush brings it to the disk.</para></remarks>
    private void Rewrite(long offset)
    {
        byte[] buffer = ArrayPool<byte>.Shared.Rent(RewrittenAtOnce);
        int count;
        while ((count = _file.Read(buffer.AsSpan(0, (int)Math.Min(buffer.Length, Position - offset)), offset)) > 0)
        {
            _file.Write(buffer.AsSpan(0, count), offset);
            offset += count;
        }

        ArrayPool<byte>.Shared.Return(buffer);
    }

    private void Reserve()
    {
        for (int done = 0; done < _reservedBytes; done += Zeros.Length)
        {
            _file.Write(Zeros.AsSpan(0, Math.Min(Zeros.Length, _reservedBytes - done)), Position + done);
        }

        _length = Position + _reservedBytes;
    }
}
