using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Wal;

/// <summary>Reads the records of one file of the log, up to the first that is not whole.</summary>
internal sealed class WalReader : IDisposable
{
    private const int WindowBytes = 64 << 10;

    private readonly IDiskFile _file;
    private readonly FileWindow _window;
    private readonly WalSegment _segment;

    /// <summary>Opens a file.</summary>
    /// <exception cref="ServerException">It is no log, or one of a newer version.</exception>
    public WalReader(IDisk disk, string folder, WalSegment segment)
    {
        Path = System.IO.Path.Combine(folder, segment.Name);
        _segment = segment;
        _file = disk.Open(Path, FileAccess.Read) ?? throw StorageErrors.Damaged(Path, 0, "it has disappeared.");
        _window = new FileWindow(_file, WindowBytes);
        try
        {
            FileStart.Check(Path, _window.Peek(0, FileStart.Bytes), FileStart.Wal);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>The file.</summary>
    public string Path { get; }

    /// <summary>Where the next record begins.</summary>
    public long Offset { get; private set; } = FileStart.Bytes;

    /// <summary>That of the last record; the next one continues it.</summary>
    public uint Crc { get; private set; }

    /// <summary>Whether everything before the last record was on the disk when that was written.</summary>
    public bool IsAfterFlush { get; private set; }

    /// <summary>Reads the next record.</summary>
    /// <param name="type">What it holds.</param>
    /// <param name="payload">Valid until the next call.</param>
    /// <returns>False if there is no whole one; <see cref="FindTail"/> says what is there instead.</returns>
    public bool TryRead(out WalRecordType type, out ReadOnlySpan<byte> payload)
    {
        type = default;
        payload = default;
        if (!WalHeader.TryRead(_window.Peek(Offset, WalHeader.Bytes), _segment.Sequence, Offset, out WalHeader header))
        {
            return false;
        }

        ReadOnlySpan<byte> body = _window.Peek(Offset + WalHeader.Bytes, header.BodyBytes);
        if (body.Length < header.BodyBytes || Crc32C.Append(Crc, body) != header.Crc)
        {
            return false;
        }

        Offset += WalHeader.Bytes + header.BodyBytes;
        Crc = header.Crc;
        IsAfterFlush = header.IsAfterFlush;
        type = header.Type;
        payload = body[..header.PayloadBytes];
        return true;
    }

    /// <summary>The first record of the file.</summary>
    /// <exception cref="ServerException">It is damaged: a file has its name only once this record is on the
    /// disk.</exception>
    public WalStart ReadStart() => TryRead(out WalRecordType type, out ReadOnlySpan<byte> payload)
        && type == WalRecordType.Start && WalStart.Read(payload) is var start && start.FirstIndex == _segment.FirstIndex
            ? start
            : throw StorageErrors.Damaged(Path, FileStart.Bytes, "its first record is invalid.");

    /// <summary>What stands where the next record would begin.</summary>
    public WalTail FindTail() => WalTails.Find(_window, _segment.Sequence, Offset);

    /// <inheritdoc/>
    public void Dispose()
    {
        _window.Dispose();
        _file.Dispose();
    }
}
