using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Wal;

/// <summary>The log of a member, for whoever writes it. One thread at a time.</summary>
/// <remarks><para>After an exception of the disk it must not be used any more: what a failed flush left out is not
/// written by the next one.</para></remarks>
internal sealed class WalLog : IDisposable
{
    // A larger batch becomes several records, so that buffers stay small.
    private const int RecordBytesMax = 1 << 20;

    private readonly IDisk _disk;
    private readonly string _folder;
    private readonly MemberIdentity _identity;
    private readonly MemberDiskOptions _options;
    private readonly Queue<WalSegment> _segments;
    private WalSegment _segment;
    private WalFile _file;
    private HardState _state;
    private long _nextIndex;

    /// <summary>Goes on where a scan has ended.</summary>
    public WalLog(
        IDisk disk, string folder, MemberIdentity identity, MemberDiskOptions options,
        ImmutableArray<WalSegment> segments, WalScan scan, WalReplay replay)
    {
        _disk = disk;
        _folder = folder;
        _identity = identity;
        _options = options;
        _segments = new Queue<WalSegment>(segments);
        _segment = segments[^1];
        _state = replay.State;
        _nextIndex = replay.NextIndex;
        Snapshots = replay.Snapshots;
        BytesSinceMark = scan.BytesSinceMark;
        _file = WalFile.Reopen(disk, folder, _segment, scan, options.ReservedBytes);
    }

    /// <summary>Written since the last mark.</summary>
    public long BytesSinceMark { get; private set; }

    /// <summary>Those that can be started from, oldest first.</summary>
    public ImmutableArray<SnapshotId> Snapshots { get; private set; }

    /// <summary>Writes what Raft wants saved. It is on the disk after <see cref="Flush"/>.</summary>
    public void Append(HardState? state, ReadOnlySpan<Entry> entries)
    {
        HardState newest = state ?? _state;
        Check(newest, entries);
        do
        {
            int count = WalBatch.Fitting(entries, RecordBytesMax, out int size);
            byte[] record = WalFile.Rent(size, out Span<byte> payload);

            // Only the last record has the new state: it may say that the last entry is committed.
            WalBatch.Write(payload, count == entries.Length ? newest : _state, entries[..count]);
            Write(WalRecordType.Batch, record, size);
            _nextIndex = count == 0 ? _nextIndex : entries[count - 1].Index + 1;
            entries = entries[count..];
        }
        while (!entries.IsEmpty);
        _state = newest;
    }

    /// <summary>Makes a snapshot the one to start from. It is on the disk on return.</summary>
    public void Append(WalMark mark)
    {
        if (!mark.ReplacesLog && mark.Snapshot.Index >= _nextIndex)
        {
            throw new ArgumentException($"Entry {mark.Snapshot.Index} is in a snapshot, not in the log.", nameof(mark));
        }

        byte[] record = WalFile.Rent(WalMark.Bytes, out Span<byte> payload);
        mark.WriteTo(payload);
        Write(WalRecordType.Mark, record, WalMark.Bytes);
        Flush();
        BytesSinceMark = 0;
        _nextIndex = mark.ReplacesLog ? mark.Snapshot.Index + 1 : _nextIndex;
        ImmutableArray<SnapshotId> snapshots = mark.ReplacesLog ? [mark.Snapshot] : Snapshots.Add(mark.Snapshot);
        Snapshots = snapshots[Math.Max(0, snapshots.Length - _options.SnapshotsKept)..];
    }

    /// <summary>Waits until everything is on the disk.</summary>
    public void Flush()
    {
        if (!_file.IsFlushed)
        {
            _file.Flush();
        }
    }

    /// <summary>Deletes the files that the oldest snapshot makes superfluous.</summary>
    public void Release()
    {
        long needed = Snapshots[0].Index + 1;
        while (_segments.Count > 1 && _segments.ElementAt(1).FirstIndex <= needed)
        {
            _disk.Delete(Path.Combine(_folder, _segments.Dequeue().Name));
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    /// <summary>What would be refused as damaged when it is read must not be written.</summary>
    private void Check(HardState state, ReadOnlySpan<Entry> entries)
    {
        long next = entries.IsEmpty ? _nextIndex : entries[0].Index;
        bool isRight = next <= _nextIndex && (Snapshots.IsEmpty || next > Snapshots[^1].Index);
        foreach (ref readonly Entry entry in entries)
        {
            isRight &= entry.Index == next++;
        }

        if (!isRight || state.Commit >= next)
        {
            throw new ArgumentException(
                $"Entries up to {next - 1}, of which {state.Commit} is committed, do not follow {_nextIndex - 1}.",
                nameof(entries));
        }
    }

    private void Write(WalRecordType type, byte[] record, int payloadBytes)
    {
        if (_file.Position >= _options.SegmentBytes)
        {
            Cut();
        }

        long start = _file.Position;
        _file.Append(type, record, payloadBytes);
        BytesSinceMark += _file.Position - start;
    }

    /// <summary>Goes on in another file. All before it is on the disk then: only the last one can be torn.</summary>
    private void Cut()
    {
        Flush();
        var segment = new WalSegment(_segment.Sequence + 1, _nextIndex);
        var start = new WalStart(_identity, segment.FirstIndex, _file.Crc, _state, Snapshots);
        var next = WalFile.Create(_disk, _folder, segment, start, _options.ReservedBytes);
        _file.Dispose();
        _file = next;
        _segment = segment;
        _segments.Enqueue(segment);
    }
}
