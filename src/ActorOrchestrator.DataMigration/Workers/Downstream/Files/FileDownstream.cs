using System.Globalization;
using ActorOrchestrator.DataMigration.Workers.Downstream.Rows;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.DataMigration.Workers.Downstream.Files;

/// <summary>A downstream in a folder, which several processes may share.</summary>
/// <remarks>
/// <para>
/// <b>Files.</b> Batches are appended to the newest <c>NNNNNNNN.log</c> under an exclusive lock. Each process keeps its
/// own sorted copy of the tables (<see cref="RowSet"/>), mostly in scratch files, and reads only what others have
/// appended since it looked last.
/// </para>
/// <para>
/// <b>Compaction.</b> Who fills a log begins the next one, and writes what the full one has led to as
/// <c>NNNNNNNN.snapshot</c>, while everybody goes on. Then it deletes what the snapshot replaces. A log is full when it
/// is as large as the snapshot before, so each byte is written a few times at most. If the process dies, the next full
/// log does it.
/// </para>
/// </remarks>
/// <param name="folder">Created by the first batch.</param>
/// <param name="time">The clock, for waiting until another process has written.</param>
/// <param name="logBytes">When a log is full at the earliest.</param>
/// <param name="memoryBytes">How many bytes of rows stay in memory.</param>
/// <param name="flush">For tests, one that fails.</param>
internal sealed class FileDownstream(
    string folder, TimeProvider time, long logBytes = Limits.DownstreamLog, long memoryBytes = Limits.DownstreamMemory,
    DiskFlush? flush = null) : IDownstream
{
    private const string Log = ".log";
    private const string Snapshot = ".snapshot";

    private readonly DiskFlush _flush = flush ?? DiskFlush.Default;

    // These change only under the lock of the folder, which holds between threads, too.
    private readonly ScratchSpace _scratch = new(folder, memoryBytes);
    private DownstreamState _state = DownstreamState.Empty;
    private long _log;
    private long _offset;
    private Task _compaction = Task.CompletedTask;

    /// <summary>Ends when nothing is being compacted.</summary>
    public Task Compaction => _compaction;

    public async ValueTask<DownstreamState> ReadAsync(CancellationToken stop)
    {
        if (!Directory.Exists(folder))
        {
            return DownstreamState.Empty;
        }

        using FileStream held = await LockAsync(stop).ConfigureAwait(false);
        return Try(() =>
        {
            CatchUp();
            return _state;
        });
    }

    public async ValueTask<DownstreamState> CommitAsync(DownstreamBatch batch, CancellationToken stop)
    {
        long full = 0;
        DownstreamState after;
        using (FileStream held = await LockAsync(stop).ConfigureAwait(false))
        {
            after = Try(() =>
            {
                CatchUp();
                DownstreamState next = _state.Apply(batch, _scratch);
                Append(batch);
                _state = next;
                full = BeginNextLog();
                return next;
            });
        }

        if (full > 0)
        {
            // The one before has ended long ago, or it is time to wait for it. If it failed, this is who hears of it.
            Task before = _compaction;
            _compaction = Task.CompletedTask;
            await before.ConfigureAwait(false);
            _compaction = Task.Run(() => CompactAsync(after, full), CancellationToken.None);
        }

        return after;
    }

    /// <summary>Turns a failure of the disk into AO-WRK-4230.</summary>
    public static T Try<T>(Func<T> work)
    {
        try
        {
            return work();
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            throw Unreachable(problem);
        }
    }

    private static void Try(Action work) => Try<object?>(() =>
    {
        work();
        return null;
    });

    private static RunnerException Unreachable(Exception problem) => new(
        "AO-WRK-4230",
        $"The target folder cannot be used: {problem.Message}"
        + (problem is InvalidDataException ? " Restore the folder from a backup." : " It will be retried."),
        isPassing: problem is not InvalidDataException,
        problem);

    private void CatchUp()
    {
        if (_log is 0 || !File.Exists(PathOf(_log, Log)))
        {
            // Compacted by another process, or nothing is known yet.
            (long number, _) = NewestSnapshot();
            _state = number is 0 ? DownstreamState.Empty : ReadSnapshot(number);
            (_log, _offset) = (number + 1, 0);
        }

        for (; File.Exists(PathOf(_log, Log)); (_log, _offset) = (_log + 1, 0))
        {
            using var log = new RecordFile(PathOf(_log, Log)) { Offset = _offset };
            while (log.Read() is { } record)
            {
                _state = _state.Apply(BatchCodec.Read(record), _scratch);
                _offset = log.Offset;
            }

            if (!File.Exists(PathOf(_log + 1, Log)))
            {
                break;
            }
        }
    }

    private void Append(DownstreamBatch batch)
    {
        using MemoryStream bytes = BatchCodec.Write(batch);
        using var log = new RecordFile(PathOf(_log, Log)) { Offset = _offset };
        try
        {
            log.Append(bytes.GetBuffer().AsSpan(0, (int)bytes.Length));
            log.Flush(_flush);
            if (_offset is 0)
            {
                _flush.Folder(folder);
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            TakeBack(log, failure);
            throw;
        }

        _offset = log.Offset;
    }

    // A batch that is not on the disk can still be read, and whoever reads it, in any process, takes its checkpoint.
    private void TakeBack(RecordFile log, Exception failure)
    {
        try
        {
            log.CutAt(_offset);
        }
        catch (Exception stuck) when (log.Offset > _offset && stuck is IOException or UnauthorizedAccessException)
        {
            throw new InvalidDataException(
                $"The last batch in {PathOf(_log, Log)} is not on the disk ({failure.Message}), and cannot be removed.",
                stuck);
        }
    }

    /// <returns>The number of the log that is full; 0 if it is not.</returns>
    private long BeginNextLog()
    {
        if (_offset < logBytes || _offset < NewestSnapshot().Bytes)
        {
            return 0;
        }

        File.Create(PathOf(_log + 1, Log)).Dispose();
        (_log, _offset) = (_log + 1, 0);
        return _log - 1;
    }

    private async Task CompactAsync(DownstreamState state, long number)
    {
        string unfinished = PathOf(number, ".unfinished");
        Try(() => WriteSnapshot(state, unfinished));
        using FileStream held = await LockAsync(CancellationToken.None).ConfigureAwait(false);
        Try(() =>
        {
            if (NewestSnapshot().Number > number)
            {
                // Another process has filled the next log meanwhile, and was faster.
                File.Delete(unfinished);
                return;
            }

            File.Move(unfinished, PathOf(number, Snapshot), overwrite: true);
            _flush.Folder(folder); // Before what the snapshot replaces is gone.
            foreach (string path in Directory.GetFiles(folder).Where(path => IsReplaced(path, number)))
            {
                File.Delete(path);
            }
        });
    }

    private void WriteSnapshot(DownstreamState state, string path)
    {
        try
        {
            using var file = new RecordFile(path);
            foreach (MemoryStream record in SnapshotCodec.Write(state))
            {
                file.Append(record.GetBuffer().AsSpan(0, (int)record.Length));
            }

            file.Flush(_flush);
        }
        catch (IOException)
        {
            // It may be what fills the disk.
            File.Delete(path);
            throw;
        }
    }

    private static bool IsReplaced(string path, long number) => NumberOf(path) is > 0 and var other
        && (other < number || (other == number && path.EndsWith(Log, StringComparison.Ordinal)));

    private static long NumberOf(string path) => long.TryParse(
        Path.GetFileNameWithoutExtension(path), NumberStyles.None, CultureInfo.InvariantCulture, out long number)
        ? number
        : 0;

    private DownstreamState ReadSnapshot(long number)
    {
        using var file = new RecordFile(PathOf(number, Snapshot));
        return SnapshotCodec.Read(file, _scratch);
    }

    private (long Number, long Bytes) NewestSnapshot() => Directory.GetFiles(folder, $"*{Snapshot}")
        .Select(path => (NumberOf(path), new FileInfo(path).Length)).DefaultIfEmpty().Max();

    private string PathOf(long number, string ending) =>
        Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"{number:D8}{ending}"));

    /// <summary>Nobody else reads or writes until the result is disposed, in this process or in another one.</summary>
    private async ValueTask<FileStream> LockAsync(CancellationToken stop)
    {
        try
        {
            _flush.CreateFolder(folder);
            return await FolderLock.TakeAsync(folder, time, stop).ConfigureAwait(false);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            throw Unreachable(problem);
        }
    }
}
