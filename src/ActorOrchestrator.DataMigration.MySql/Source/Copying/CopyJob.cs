using System.Collections.Concurrent;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>Writes the chunks of one snapshot to the disk, in the background, and says which of them can be loaded.
/// </summary>
/// <remarks>
/// <para>It locks no table against DDLs until its turn: a DDL that waits for hours makes all writers of its table wait
/// too. Instead the log tells whether a table changed before a chunk began, and the round ends before that chunk. A
/// snapshot alone does not notice every DDL: not two tables that swap their names, for one.</para>
/// <para>Sorted rows can be loaded as soon as the log has cleared their chunk, because another snapshot can continue
/// behind any of them. All others wait until the manifest has their whole unit.</para>
/// </remarks>
internal sealed class CopyJob : IAsyncDisposable
{
    private const string DdlsWait = "Do not run DDL on the migrated tables now: it would wait for the full copy, and "
        + "block other queries on them. The privilege BINLOG ADMIN avoids this for later copies.";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(10);

    private readonly SourceScope _scope;
    private readonly CopyFolder _folder;
    private readonly CancellationTokenSource _stop = new();
    private readonly Dictionary<TableName, BinlogPosition> _firstDdls = [];
    private readonly Task _work;
    private ImmutableArray<BlockWriter> _writers = [];
    private BinlogPosition _scanned;
    private int _whole;

    // Numbers of chunks from the first on: cleared by the log, in the manifest, and in the round at all.
    private volatile int _cleared;
    private volatile int _durable;
    private volatile int _end;

    public CopyJob(SourceScope scope, CopyFolder folder, CopyPlan plan)
    {
        (_scope, _folder, Plan, _end, _scanned) = (scope, folder, plan, plan.Chunks.Length, plan.Place ?? default);
        _work = Task.Run(RunAsync);
    }

    public CopyPlan Plan { get; }

    public bool IsComplete { get; private set; }

    public SourceProgress Progress
    {
        get
        {
            bool isAll = _durable == Chunks.Length;
            long rows = _writers.Sum(writer => writer.Rows);
            return new SourceProgress
            {
                BytesDone = _writers.Sum(writer => writer.Bytes),
                RowsDone = rows,
                RowsKnown = isAll ? rows : Math.Max(rows, Plan.Round.Rows),
                Warnings = Plan is { Snapshot.BlocksDdls: true, IsLate: false } && !_work.IsCompleted ? [DdlsWait] : [],
            };
        }
    }

    private ImmutableArray<TableChunk> Chunks => Plan.Chunks;

    public static RunnerException Restart(string why, Exception? cause = null, TableName? spoiled = null) =>
        new("AO-SRC-4631", $"The full copy needs a new snapshot, because {why}.", isPassing: true, cause)
        {
            Spoiled = spoiled,
        };

    /// <summary>What can be loaded of a chunk, once those before it are loaded; null behind the last.</summary>
    public ChunkView? ChunkAt(int at)
    {
        if (at >= _end || (at > 0 && IsCutShort(at - 1)))
        {
            return null;
        }

        return at < (IsSorted(Chunks[at]) ? _cleared : _durable) ? Chunks[at].View : Chunks[at].Table.Nothing;
    }

    /// <summary>Throws its failure, if it has one.</summary>
    /// <param name="waits">Whether to give it a moment first.</param>
    /// <param name="stop">Gives up.</param>
    /// <returns>Whether the copy is complete.</returns>
    public async ValueTask<bool> PollAsync(bool waits, CancellationToken stop)
    {
        if (waits)
        {
            await _work.WaitAsync(Plan.HasRounds ? Interval : SourceLimits.CallWait, _scope.Time, stop)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            stop.ThrowIfCancellationRequested();
        }

        if (!_work.IsCompleted)
        {
            return false;
        }

        await _work.ConfigureAwait(false);
        return IsComplete = true;
    }

    public async ValueTask DisposeAsync()
    {
        // Its failure was reported by PollAsync, or the copy is no longer wanted.
        await _stop.CancelAsync().ConfigureAwait(false);
        await _work.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
        if (_durable is 0 && !_work.IsCompletedSuccessfully)
        {
            // These files are of no use, and may be what fills the disk. If they stay, the next start reports why.
            await Task.Run(_folder.Delete).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static bool IsSorted(TableChunk chunk) => !chunk.Table.Stored.SortedBy.IsEmpty;

    private bool IsCutShort(int at) => Chunks[at] is { Table.Limit: not null, View.EndsTable: false };

    private bool BeginsUnit(int at) =>
        at is 0 || at == Chunks.Length || !ReferenceEquals(Chunks[at - 1].Table.Unit, Chunks[at].Table.Unit);

    private async Task RunAsync()
    {
        Task reading = Task.CompletedTask;
        try
        {
            _folder.Create();
            reading = ReadAsync();
            for (bool isOver = false; !isOver;)
            {
                await reading.WaitAsync(Interval, _scope.Time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (reading.IsCompleted)
                {
                    await reading.ConfigureAwait(false);
                }

                await ClearAsync().ConfigureAwait(false);
                while (_whole < Math.Min(_cleared, _end) && Chunks[_whole].View.IsWhole)
                {
                    _end = IsCutShort(_whole) ? _whole + 1 : _end;
                    _whole++;
                }

                isOver = _whole >= _end;
                MakeDurable(isOver);
            }
        }
        finally
        {
            // What is still being read lies behind the end of the round.
            await _stop.CancelAsync().ConfigureAwait(false);
            await reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Plan.Snapshot.DisposeAsync().ConfigureAwait(false);
            foreach (BlockWriter writer in _writers)
            {
                writer.Dispose();
            }
        }
    }

    private Task ReadAsync()
    {
        UpstreamSnapshot snapshot = Plan.Snapshot;
        ConcurrentQueue<TableChunk> shared = new(Chunks.Where(chunk => chunk.Table.HasSnapshots));
        ConcurrentQueue<TableChunk> locked = new(Chunks.Where(chunk => !chunk.Table.HasSnapshots));
        ReaderSession[] sessions = [.. snapshot.Readers.Append(snapshot.Locker).OfType<ReaderSession>()];
        while (_writers.Length < sessions.Length)
        {
            _writers = _writers.Add(_folder.Write(_writers.Length));
        }

        // The first failure cancels the others, and is the one that is thrown.
        var options = new ParallelOptions { MaxDegreeOfParallelism = sessions.Length, CancellationToken = _stop.Token };
        return Parallel.ForAsync(0, sessions.Length, options, (at, stop) =>
            ReadAsync(sessions[at], at < snapshot.Readers.Count ? shared : locked, _writers[at], stop));
    }

    private async ValueTask ReadAsync(
        ReaderSession session, ConcurrentQueue<TableChunk> chunks, BlockWriter writer, CancellationToken stop)
    {
        while (chunks.TryDequeue(out TableChunk? chunk))
        {
            await chunk.CopyAsync(_scope, Plan.Server, Plan.Place is not null, session, writer, stop)
                .ConfigureAwait(false);
            if (chunk.IsAltered)
            {
                break;
            }

            if (chunk.Table.HasSnapshots)
            {
                // This releases the table for DDLs, and keeps the snapshot.
                await session.RunAsync("ROLLBACK TO SAVEPOINT chunk", stop).ConfigureAwait(false);
            }
        }

        await session.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>Clears the chunks that have begun, up to the first whose table was altered before.</summary>
    private async Task ClearAsync()
    {
        for (int at = _whole; at < _end && Chunks[at] is { HasBegun: true } or { IsAltered: true }; at++)
        {
            TableChunk chunk = Chunks[at];
            if (chunk.IsAltered || (at >= _cleared && await FollowsDdlAsync(chunk).ConfigureAwait(false)))
            {
                while (!IsSorted(chunk) && !BeginsUnit(at))
                {
                    at--;
                }

                _end = Plan.HasRounds && at > 0
                    ? at
                    : throw Restart($"a DDL changed {chunk.Table.Name} before it was read");
                return;
            }

            _cleared = Math.Max(_cleared, at + 1);
        }
    }

    private async Task<bool> FollowsDdlAsync(TableChunk chunk)
    {
        if (Plan.Place is not null && chunk.ReadBefore > _scanned)
        {
            await foreach (BinlogEvent next in _scope.ScanAsync(new(_scanned, null), _stop.Token).ConfigureAwait(false))
            {
                _scanned = (next as CommitEvent)?.Checkpoint.Position ?? _scanned;
                if (next is QueryEvent query && new LoggedStatement(query) is { ChangesTables: true } statement)
                {
                    foreach (TableName name in Plan.Round.Tables.Keys.Where(statement.Touches))
                    {
                        _firstDdls.TryAdd(name, query.Position);
                    }
                }
            }

            _scanned = chunk.ReadBefore > _scanned ? chunk.ReadBefore : _scanned;
        }

        return _firstDdls.TryGetValue(chunk.Table.Name, out BinlogPosition ddl) && ddl <= chunk.ReadBefore;
    }

    /// <summary>Writes the manifest if a unit waits for that, and at the end: a restart then needs no snapshot.
    /// </summary>
    private void MakeDurable(bool isOver)
    {
        int count = Math.Min(_whole, _end);
        while (count > 0 && (!BeginsUnit(count) || IsCutShort(count - 1)))
        {
            count--;
        }

        if ((isOver && !Plan.IsLate) || (Plan.HasRounds && !Chunks.Take(count).Skip(_durable).All(IsSorted)))
        {
            foreach (BlockWriter writer in _writers)
            {
                writer.MakeDurable();
            }

            IEnumerable<CopiedTable> tables = Chunks.Take(count).GroupBy(
                chunk => chunk.Table, chunk => chunk.View.Chunk,
                (table, chunks) => table.Stored with { Chunks = [.. chunks] });
            _folder.WriteManifest(
                new CopyManifest(Plan.Round.Id, $"{Plan.Round.Position}", Plan.Round.Note, [.. tables]));
            _durable = count;
        }
    }
}
