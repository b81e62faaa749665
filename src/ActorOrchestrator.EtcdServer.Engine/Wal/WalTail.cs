using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Wal;

/// <summary>What stands behind the last whole record of a file.</summary>
internal enum WalTail
{
    /// <summary>Nothing but zeros.</summary>
    Empty,

    /// <summary>What a power cut left of records that nobody was promised: some of their sectors.</summary>
    Torn,

    /// <summary>A record that was on the disk and has changed since.</summary>
    Damaged,
}

/// <summary>Tells a torn end of the log from a damaged one.</summary>
/// <remarks><para>The space behind the last record holds zeros, so a sector that was not written any more shows as
/// zeros.</para></remarks>
internal static class WalTails
{
    private const int SectorBytes = 512;
    private const int StepBytes = 64 << 10;

    /// <summary>Looks at a file from where no whole record begins.</summary>
    public static WalTail Find(FileWindow file, ulong sequence, long offset)
    {
        long end = EndOfContent(file, offset);
        return end == offset ? WalTail.Empty
            : !WasFlushed(file, sequence, offset, end) && MayBeTorn(file, sequence, offset, end) ? WalTail.Torn
            : WalTail.Damaged;
    }

    /// <summary>Behind the last byte that is no zero.</summary>
    private static long EndOfContent(FileWindow file, long offset)
    {
        long end = offset;
        for (ReadOnlySpan<byte> bytes; !(bytes = file.Peek(offset, StepBytes)).IsEmpty; offset += bytes.Length)
        {
            int last = bytes.LastIndexOfAnyExcept((byte)0);
            end = last < 0 ? end : offset + last + 1;
        }

        return end;
    }

    /// <summary>Whether a later record says that this place was on the disk before.</summary>
    private static bool WasFlushed(FileWindow file, ulong sequence, long offset, long end)
    {
        for (long at = offset + WalHeader.Bytes; at < end; at += WalHeader.Bytes)
        {
            if (WalHeader.TryRead(file.Peek(at, WalHeader.Bytes), sequence, at, out WalHeader later)
                && later.IsAfterFlush)
            {
                return true;
            }
        }

        return false;
    }

    private static bool MayBeTorn(FileWindow file, ulong sequence, long offset, long end)
    {
        if (!WalHeader.TryRead(file.Peek(offset, WalHeader.Bytes), sequence, offset, out WalHeader header))
        {
            // Either its sector is missing, or the file was cut within the header.
            return IsZero(file, offset, WalHeader.Bytes) || end <= offset + WalHeader.Bytes;
        }

        long recordEnd = offset + WalHeader.Bytes + header.BodyBytes;
        long sector = (offset / SectorBytes + 1) * SectorBytes;
        while (sector < recordEnd && !IsZero(file, sector, (int)Math.Min(SectorBytes, recordEnd - sector)))
        {
            sector += SectorBytes;
        }

        // The last byte of a record is never a zero: content that ends before it was cut.
        return sector < recordEnd || end < recordEnd;
    }

    private static bool IsZero(FileWindow file, long offset, int count) =>
        !file.Peek(offset, count).ContainsAnyExcept((byte)0);
}
