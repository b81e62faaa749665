using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Writes and flushes the log, beside the section if asked to: heartbeats, reads and the next entries then do
/// not wait for the disk. Only acknowledgements do.</summary>
/// <remarks><para>Called by the section. What gathers during a flush shares the next.</para></remarks>
internal sealed class LogWriter
{
    private readonly Lock _gate = new();
    private readonly Lock _writing = new();
    private readonly MemberDisk? _disk;
    private readonly MemberSetting _setting;
    private readonly ILogOwner _owner;
    private readonly Action _run;
    private Load _waiting = new();
    private Load _taken = new();
    private long _bytes;
    private long _flushes;
    private bool _isRunning;
    private bool _isClosed;

    /// <param name="disk">Null keeps nothing.</param>
    /// <param name="setting">The member's.</param>
    /// <param name="owner">Is told what came of it.</param>
    public LogWriter(MemberDisk? disk, MemberSetting setting, ILogOwner owner) =>
        (_disk, _setting, _owner, _run) = (disk, setting, owner, Run);

    /// <summary>Whether the disk keeps up.</summary>
    public bool HasRoom => Volatile.Read(ref _bytes) < Limits.LogBytesUnflushed;

    /// <summary>Which flush is under way; 0 for none. One that stays for long means that the disk hangs.</summary>
    public long Running => Volatile.Read(ref _isRunning) ? Volatile.Read(ref _flushes) + 1 : 0;

    /// <summary>Adds what is to be saved.</summary>
    /// <param name="state">As it is with these entries.</param>
    /// <param name="entries">Never changed.</param>
    public void Add(HardState state, ReadOnlyMemory<Entry> entries)
    {
        long bytes = 0;
        foreach (ref readonly Entry entry in entries.Span)
        {
            bytes += entry.Data.Length;
        }

        lock (_gate)
        {
            _waiting.Batches.Add((state, entries));
            _waiting.Bytes += bytes;
            _bytes += bytes;
        }
    }

    /// <summary>Sends an acknowledgement when everything that was added is flushed.</summary>
    public void Acknowledge(in Message message)
    {
        lock (_gate)
        {
            if (_isRunning || !_waiting.IsEmpty)
            {
                _waiting.Acknowledgements.Add(message);
                return;
            }
        }

        _owner.Send(message);
    }

    /// <summary>Begins to save what was added, beside the section.</summary>
    public void Start()
    {
        lock (_gate)
        {
            if (_isRunning || _waiting.IsEmpty)
            {
                return;
            }

            _isRunning = true;
        }

        _setting.Beside(_run);
    }

    /// <summary>Saves what was added, on this thread.</summary>
    /// <exception cref="ServerException">The disk failed: the member must stop.</exception>
    public void Flush() => Write();

    /// <summary>Saves a commit index, on this thread, after what was added.</summary>
    /// <exception cref="ServerException">The disk failed: the member must stop.</exception>
    public void SaveCommit(HardState state)
    {
        Add(state, default);
        Report(Write());
    }

    /// <summary>Makes a snapshot the one to start from, after what was added.</summary>
    /// <exception cref="ServerException">The disk failed: the member must stop.</exception>
    public void Mark(SnapshotMeta meta, bool replacesLog)
    {
        lock (_writing)
        {
            Report(Write());
            _disk?.Mark(meta, replacesLog);
        }
    }

    /// <summary>Waits for the write that is under way, and lets the folder go. Nothing is written afterwards.</summary>
    public void Close()
    {
        lock (_writing)
        {
            _isClosed = true;
            _disk?.Dispose();
        }
    }

    private void Run()
    {
        Entry? last;
        try
        {
            last = Write();
        }
        catch (Exception failure)
        {
            // It stays running, so nothing more is acknowledged.
            _owner.OnFailed(failure);
            return;
        }

        lock (_gate)
        {
            _isRunning = false;
        }

        // The next flush first: the owner may apply entries on this thread.
        Start();
        Report(last);
    }

    private void Report(Entry? last)
    {
        if (last is { } entry)
        {
            _owner.OnFlushed(entry.Term, entry.Index);
        }
    }

    private Entry? Write()
    {
        Entry? last;
        Message[] acknowledgements;
        lock (_writing)
        {
            Load load;
            lock (_gate)
            {
                (load, _waiting, _taken) = (_waiting, _taken, _waiting);
            }

            last = _isClosed ? null : Save(load);
            acknowledgements = _isClosed ? [] : [.. load.Acknowledgements];
            lock (_gate)
            {
                _bytes -= load.Bytes;
                _flushes++;
            }

            load.Clear();
        }

        // Outside the lock: sending may enter the section, which may flush.
        foreach (Message acknowledgement in acknowledgements)
        {
            _owner.Send(acknowledgement);
        }

        return last;
    }

    private Entry? Save(Load load)
    {
        Entry? last = null;
        foreach ((HardState state, ReadOnlyMemory<Entry> entries) in load.Batches)
        {
            _disk?.Append(state, entries.Span, sync: false);
            last = entries.IsEmpty ? last : entries.Span[^1];
        }

        if (_disk is not null && _setting.IsDurable && load.Batches.Count > 0)
        {
            long from = _setting.Time.GetTimestamp();
            _disk.Append(null, [], sync: true);
            _setting.Metrics.WalFsync.Add(_setting.Time.GetElapsedTime(from));
        }

        return last;
    }

    private sealed class Load
    {
        public List<(HardState State, ReadOnlyMemory<Entry> Entries)> Batches { get; } = [];

        public List<Message> Acknowledgements { get; } = [];

        public long Bytes { get; set; }

        public bool IsEmpty => Batches.Count == 0 && Acknowledgements.Count == 0;

        public void Clear()
        {
            Batches.Clear();
            Acknowledgements.Clear();
            Bytes = 0;
        }
    }
}
