using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Wal;

/// <summary>Reads the whole log, file by file, without changing anything.</summary>
/// <param name="disk">Where it is.</param>
/// <param name="folder">Its folder.</param>
/// <param name="segments">Its files, at least one, as <see cref="WalSegment.Of"/> finds them.</param>
/// <param name="replay">Gets the records.</param>
internal sealed class WalScan(IDisk disk, string folder, ImmutableArray<WalSegment> segments, WalReplay replay)
{
    private string? _last;
    private MemberIdentity _identity;

    /// <summary>Where the last whole record of the last file ends.</summary>
    public long End { get; private set; }

    /// <summary>Up to where the last file was surely on the disk once: what follows may be known to the system's memory
    /// alone.</summary>
    public long Flushed { get; private set; }

    /// <summary>That of the last record.</summary>
    public uint Crc { get; private set; }

    /// <summary>What follows it.</summary>
    public WalTail Tail { get; private set; }

    /// <summary>Written since the last mark.</summary>
    public long BytesSinceMark { get; private set; }

    /// <summary>Whose log it is.</summary>
    public static MemberIdentity IdentityOf(IDisk disk, string folder, WalSegment segment)
    {
        using var reader = new WalReader(disk, folder, segment);
        return reader.ReadStart().Identity;
    }

    /// <summary>Reads everything.</summary>
    /// <exception cref="ServerException">Something is damaged; the message says where.</exception>
    public void ReadAll()
    {
        foreach (var _ in Records())
        {
            // The replay gets them.
        }
    }

    /// <summary>Reads on to the end while the caller asks for the next record.</summary>
    /// <exception cref="ServerException">Something is damaged; the message says where.</exception>
    public IEnumerable<(string Path, long Offset, WalRecordType Type)> Records()
    {
        foreach (WalSegment segment in segments)
        {
            using var reader = new WalReader(disk, folder, segment);
            Begin(reader);
            WalRecordType? type = WalRecordType.Start;
            for (long offset = FileStart.Bytes; type is not null; type = TryTake(reader))
            {
                yield return (reader.Path, offset, type.Value);
                offset = reader.Offset;
            }

            End = reader.Offset;
            Crc = reader.Crc;
            Tail = reader.FindTail();
            if (Tail == WalTail.Damaged)
            {
                throw StorageErrors.Damaged(reader.Path, End, "a record has changed since it was written.");
            }
        }
    }

    private void Begin(WalReader reader)
    {
        WalStart start = reader.ReadStart();
        if (_last is not null && (start.Identity != _identity || start.PreviousCrc != Crc))
        {
            throw StorageErrors.Damaged(_last, End, $"{reader.Path} does not continue where this file ends.");
        }

        Flushed = reader.Offset; // A file gets its name after that.
        _last = reader.Path;
        _identity = start.Identity;
        replay.Begin(start);
    }

    private WalRecordType? TryTake(WalReader reader)
    {
        long offset = reader.Offset;
        if (!reader.TryRead(out WalRecordType type, out ReadOnlySpan<byte> payload))
        {
            return null;
        }

        if (replay.Add(type, payload) is { } problem)
        {
            throw StorageErrors.Damaged(reader.Path, offset, problem);
        }

        Flushed = reader.IsAfterFlush ? offset : Flushed;
        BytesSinceMark = type == WalRecordType.Mark ? 0 : BytesSinceMark + reader.Offset - offset;
        return type;
    }
}
