namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>Rows that are not written yet. Those of a transaction stay together.</summary>
internal sealed class RowBatch(BatchOptions options)
{
    // Wide rows of tiny values take memory, too.
    private const int ValueOverhead = 8;

    private readonly List<RowChange> _rows = [];
    private readonly int _bytesMax = Math.Clamp(options.Bytes, 1, Limits.TransactionBytes);
    private long _bytes;
    private long _closedBytes;
    private int _lastSafe = -1;
    private SyncState? _beforeOpen;
    private int _closed;

    /// <summary>Rows that fill a batch.</summary>
    public int Size { get; } = Math.Clamp(options.Rows, 1, Limits.TransactionRows);

    public bool IsEmpty => _rows.Count is 0;

    /// <summary>Whether there is enough for a batch (W11).</summary>
    public bool IsFull => _beforeOpen is null
        ? _rows.Count >= Size || _bytes >= _bytesMax
        : _rows.Count >= Limits.TransactionRows || _bytes >= Limits.TransactionBytes;

    public void Add(RowChange row, bool needsSafeMode)
    {
        _lastSafe = needsSafeMode ? _rows.Count : _lastSafe;
        _rows.Add(row);
        _bytes += LengthOf(row.Key) + LengthOf(row.Values);
    }

    /// <summary>A transaction begins. What it writes is taken when it has ended.</summary>
    /// <param name="state">Before it.</param>
    public void Open(SyncState state)
    {
        if (_beforeOpen is null)
        {
            (_beforeOpen, _closed, _closedBytes) = (state, _rows.Count, _bytes);
        }
    }

    public void Close() => _beforeOpen = null;

    /// <summary>What can be written now, and the state that it leads to.</summary>
    /// <param name="now">The state behind all rows.</param>
    public (SyncState State, ImmutableArray<RowChange> Rows, bool IsSafeMode) Take(SyncState now)
    {
        if (IsFull && _closed is 0)
        {
            // A transaction that fits into no batch becomes visible in parts.
            Close();
        }

        int count = _beforeOpen is null ? _rows.Count : _closed;
        ImmutableArray<RowChange> rows = [.. _rows[..count]];
        _rows.RemoveRange(0, count);
        bool isSafeMode = _lastSafe >= 0;
        _lastSafe = Math.Max(-1, _lastSafe - count);
        (_closed, _closedBytes, _bytes) = (0, 0, IsEmpty ? 0 : _bytes - _closedBytes);
        return (_beforeOpen ?? now, rows, isSafeMode);
    }

    private static long LengthOf(ImmutableArray<string> values)
    {
        long length = 0;
        foreach (string value in values)
        {
            length += value.Length + ValueOverhead;
        }

        return length;
    }
}
