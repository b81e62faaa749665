using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>Looks up what some watches have missed, by going over the history once for all of them (H6).</summary>
/// <remarks>
/// <para>It finds whole revisions only, and ends after some work: watches that are not through then are still behind,
/// and go on in another pass.</para>
/// </remarks>
internal sealed class HistoryPass(IHistory history, WatchHubOptions options)
{
    private readonly WatchIndex<Reader> _index = new();
    private readonly List<Reader> _found = [];
    private long _start = long.MaxValue;
    private int _work;
    private int _hungry;

    /// <summary>Those who take part.</summary>
    public List<Reader> Readers { get; } = [];

    private bool IsEnough => _hungry == 0 || _work >= options.WorkPerPass;

    /// <summary>Adds a watch.</summary>
    /// <param name="watcher">Starts at the compact revision or later.</param>
    public void Add(Watcher watcher)
    {
        var reader = new Reader(watcher);
        Readers.Add(reader);
        _index.Add(watcher.Keys, reader);
        _start = Math.Min(_start, watcher.Next);
        _hungry++;
    }

    /// <summary>Gives each its events, and moves it on.</summary>
    public void Run()
    {
        if (Readers.Count == 0)
        {
            return;
        }

        long end = Read();
        foreach (Reader reader in Readers)
        {
            Watcher watcher = reader.Watcher;
            watcher.Next = reader.FullAt != 0 ? reader.FullAt : Math.Max(watcher.Next, end);
            watcher.IsBehind = watcher.Next <= history.Revision;
        }
    }

    /// <returns>The first revision that was not looked at.</returns>
    private long Read()
    {
        long revision = 0;
        long position = history.PositionOf(_start);
        for (ReadOnlySpan<Record?> run = history.ReadAt(position); !run.IsEmpty; run = history.ReadAt(position))
        {
            foreach (Record? change in run)
            {
                if (change is null)
                {
                    continue; // From before the compaction, and no watch starts there.
                }

                if (change.Main != revision && IsEnough)
                {
                    return change.Main;
                }

                revision = change.Main;
                Sort(change);
            }

            position += run.Length;
        }

        return history.Revision + 1;
    }

    private void Sort(Record change)
    {
        _index.Find(change.KeySpan, _found);
        _work += 1 + _found.Count;
        foreach (Reader reader in _found)
        {
            Watcher watcher = reader.Watcher;
            if (reader.FullAt != 0 || change.Main < watcher.Next)
            {
                continue;
            }

            if (!reader.HasRoomFor(change.Main, options))
            {
                _hungry--;
                continue;
            }

            var told = WatchEvent.Of(change, history.CompactRevision);
            if (watcher.Wants(told))
            {
                reader.Add(told);
            }
        }

        _found.Clear();
    }

    /// <summary>A watch that takes part.</summary>
    internal sealed class Reader(Watcher watcher)
    {
        private long _revision;
        private int _revisions;
        private long _bytes;

        public Watcher Watcher => watcher;

        /// <summary>What it is told; null for nothing.</summary>
        public List<WatchEvent>? Events { get; private set; }

        /// <summary>The revision that was one too many; 0 while there is room.</summary>
        public long FullAt { get; private set; }

        /// <summary>Counts revisions. As etcd does, also those of which the filters leave nothing.</summary>
        public bool HasRoomFor(long revision, WatchHubOptions options)
        {
            if (revision != _revision)
            {
                bool isFull = _revisions == options.RevisionsPerResponse || _bytes >= options.BytesPerResponse;
                FullAt = isFull ? revision : 0;
                (_revision, _revisions) = (revision, _revisions + 1);
            }

            return FullAt == 0;
        }

        public void Add(in WatchEvent told)
        {
            (Events ??= []).Add(told);
            _bytes += told.Weight;
        }
    }
}
