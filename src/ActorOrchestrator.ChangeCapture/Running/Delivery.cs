using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Handlers;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Sources;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>Moves changes from a source to a sink. One batch gathers while the one before is written, so nothing waits
/// for a timer. A sink with a queue gets further batches ahead of their writes.</summary>
internal sealed class Delivery(
    CaptureScope scope, FeedSpec spec, SinkWriter writer, StatusBoard board, TopicOwners topics, Func<Cursor> stored)
{
    private readonly RowRules _rules = new(spec);
    private readonly FeedSignals _signals = new(spec);
    private readonly InexactValues _inexact = new(spec);

    // Its result is completed in turn, once the commit is over.
    private volatile TaskCompletionSource<TaskCompletionSource> _commit = new();
    private Gathering _gathered = new();

    // Batches that the sink has got, and that are not being written yet.
    private readonly LinkedList<Batch> _queued = [];
    private TransactionMarks? _marks;
    private Boundaries? _boundaries;
    private SentMark? _sent;
    private long _resolvedTs;

    public long ResolvedTs => Volatile.Read(ref _resolvedTs);

    public bool SendsSignals => _signals.AreSent;

    /// <summary>The weight of a batch, which a chunk of a snapshot should not pass.</summary>
    public int Room => writer.BatchWeight;

    private bool NeedsReview => writer.Handlers?.Schema?.NewStatement is not null;

    /// <summary>Encoding a very large row early would raise the peak memory by its size.</summary>
    private bool MayQueue => _gathered.Weight is > 0 and <= 2 * Limits.BatchChanges;

    /// <summary>Lets a sink that commits do so between two writes. Any thread may ask; it may never complete.</summary>
    public Task CommitAsync()
    {
        var done = new TaskCompletionSource();
        return writer.Commits && _commit.TrySetResult(done) ? done.Task : Task.CompletedTask;
    }

    /// <summary>Runs until it is stopped, fails, or needs a new review of its schema. A write that is under way is
    /// finished first.</summary>
    /// <param name="source">Read from the board's checkpoint.</param>
    /// <param name="stop">Ends it.</param>
    /// <param name="abort">Also cancels the write.</param>
    public async Task RunAsync(IChangeSource source, CancellationToken stop, CancellationToken abort)
    {
        while (!stop.IsCancellationRequested && !NeedsReview)
        {
            (_gathered, _marks, _sent) = (new Gathering(), TransactionMarks.For(spec), board.Status.Sent);
            if (writer.Handlers is { } handlers)
            {
                ImmutableArray<QualifiedName> tables = await source.TablesAsync(stop).ConfigureAwait(false);
                foreach (string warning in handlers.DescribeUnusedRoutes(tables))
                {
                    scope.Log.FeedWarns("AO-CAP-8125", spec.Name, warning);
                }

                _boundaries = new Boundaries(handlers, spec, source, board.Status.Checkpoint);

                // A handler may collect a transaction until its end, so it needs all of it again.
                _sent = handlers.WantsTransactionEnds ? null : _sent;
            }

            await RunFromCheckpointAsync(source, stop, abort).ConfigureAwait(false);
        }
    }

    /// <summary>Also returns when the sink has taken back what it had not committed.</summary>
    private async Task RunFromCheckpointAsync(IChangeSource source, CancellationToken stop, CancellationToken abort)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop);
        using var cut = CancellationTokenSource.CreateLinkedTokenSource(abort);
        Task stopped = scope.PauseAsync(Timeout.InfiniteTimeSpan, ending.Token);
        IAsyncEnumerator<Piece> pieces =
            source.ReadAsync(board.Status.Checkpoint, ending.Token).GetAsyncEnumerator(ending.Token);
        (Task<bool>? read, Task<bool>? write) = (null, null);
        try
        {
            while (!stop.IsCancellationRequested)
            {
                if (write is null && (_commit.Task.IsCompleted || _queued.Count > 0 || !_gathered.IsEmpty))
                {
                    write = WriteAsync(ending.Token, cut.Token);
                }

                if (write is { IsCompleted: true })
                {
                    if (!await write.ConfigureAwait(false))
                    {
                        return;
                    }

                    write = null;
                    continue;
                }

                if (write is null && NeedsReview)
                {
                    return;
                }

                bool mayRead = _gathered.Weight < Room && !NeedsReview;
                read ??= mayRead ? pieces.MoveNextAsync().AsTask() : null;
                if (read is not { IsCompleted: true })
                {
                    Task? room = MayQueue ? writer.Queue?.Room : null;
                    if (room is { IsCompleted: true })
                    {
                        _queued.AddLast(TakeBatch());
                        continue;
                    }

                    await Task.WhenAny(read ?? stopped, (Task?)write ?? _commit.Task, room ?? stopped, stopped)
                        .ConfigureAwait(false);
                }
                else if (write is not null
                    && read.Exception?.InnerException is FeedException failure && IsStop(failure))
                {
                    // What came before is delivered first, so that the feed fails right at the cause.
                    await Task.WhenAny(write, stopped).ConfigureAwait(false);
                }
                else
                {
                    await read.ConfigureAwait(false);
                    read = await TakeAsync(pieces.Current, ending.Token).ConfigureAwait(false) is { } gap
                        ? Task.FromException<bool>(gap)
                        : null;
                }
            }
        }
        finally
        {
            CaptureScope.Cancel(ending);
            Task last = FinishAsync(write, ending.Token, cut.Token);
            await Task.WhenAny(last, scope.PauseAsync(Limits.LastWrite, cut.Token)).ConfigureAwait(false);
            if (!last.IsCompleted && !abort.IsCancellationRequested)
            {
                scope.Log.WriteAbandoned(spec.Name, Limits.LastWrite.TotalSeconds);
            }

            CaptureScope.Cancel(cut);

            // What they throw now has the cause that ends the loop, or comes again with the next run.
            await Task.WhenAll(last, read ?? last).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await pieces.DisposeAsync().ConfigureAwait(false);
        }
    }

    private static bool IsStop(FeedException failure) => failure.IsFinal || failure.Code is Gap.Code;

    /// <returns>The gap at which the feed has to stop, once it has delivered what came before; null for none.</returns>
    private async ValueTask<FeedException?> TakeAsync(Piece read, CancellationToken stop)
    {
        try
        {
            SchemaWatch? schema = writer.Handlers?.Schema;
            if ((schema is null ? read : schema.Admit(read)) is { } piece)
            {
                await AddAsync(piece, stop).ConfigureAwait(false);
            }

            return null;
        }
        catch (FeedException gap) when (gap.Code is Gap.Code)
        {
            return gap;
        }
    }

    private async Task FinishAsync(Task<bool>? write, CancellationToken ending, CancellationToken cut)
    {
        while (_queued.Last?.Value is { } newest && (newest.Changes is [] || writer.Queue!.TryWithdrawNewest()))
        {
            _queued.RemoveLast();
        }

        await (write ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (write is null || (write.IsCompletedSuccessfully && await write.ConfigureAwait(false)))
        {
            // These are partly sent, and the next run would repeat that part.
            foreach (Batch begun in _queued)
            {
                await writer.WriteAsync(begun, ending, cut).ConfigureAwait(false);
            }
        }

        await writer.CommitAsync(ending, cut).ConfigureAwait(false);
    }

    private Batch TakeBatch()
    {
        Batch batch = _gathered.Take(Room, writer.CutsTransactions);
        if (batch.Changes is [] || writer.Queue is not { } sink)
        {
            return batch;
        }

        sink.Enqueue(batch.Changes);
        return batch with { QueuedAt = scope.Time.GetTimestamp() };
    }

    private Task<bool> WriteAsync(CancellationToken ending, CancellationToken cut)
    {
        if (_commit.Task.IsCompleted)
        {
            return CommitAsync(ending, cut);
        }

        if (_queued.First is not { } oldest)
        {
            return writer.WriteAsync(TakeBatch(), ending, cut);
        }

        _queued.Remove(oldest);
        return writer.WriteAsync(oldest.Value, ending, cut);
    }

    private async Task<bool> CommitAsync(CancellationToken ending, CancellationToken cut)
    {
        TaskCompletionSource done = await _commit.Task.ConfigureAwait(false);
        _commit = new();
        try
        {
            return await writer.CommitAsync(ending, cut).ConfigureAwait(false);
        }
        finally
        {
            done.SetResult();
        }
    }

    private void Note(Finding note)
    {
        board.Note(note);
        scope.Log.FeedWarns(note.Code, spec.Name, spec.Redactor.Redact(note.Reason));
    }

    private async ValueTask AddAsync(Piece piece, CancellationToken stop)
    {
        board.Read(scope.Time.GetElapsedTime(0), piece.Time, piece.Hindrance);
        foreach (Finding note in piece.Notes)
        {
            Note(note);
        }

        foreach (string ddl in piece.Ddls)
        {
            scope.Log.DdlRead(spec.Name, ddl, piece.After?.Position);
        }

        List<Change> changes = new(piece.Changes.Count);
        foreach (Change change in piece.Changes)
        {
            topics.Admit(change);
            _rules.Apply(change, changes);
        }

        foreach (Change change in changes)
        {
            _inexact.Check(change);
        }

        // The marks count what was sent before too.
        changes = _marks?.Apply(changes, piece.Ended, piece.IsDdl) ?? changes;
        if (_sent is { } sent)
        {
            changes.RemoveAll(sent.Covers);
        }

        if (_boundaries is not null)
        {
            changes = await _boundaries.MarkAsync(changes, piece, scope.Time.GetUtcNow(), stop).ConfigureAwait(false);
        }

        _gathered.Add(changes, piece.After, piece.Time ?? changes.FirstOrDefault()?.Origin.Time);
        if (_signals.Due(stored(), scope.Time.GetElapsedTime(0), scope.Time.GetUtcNow()) is { } signal)
        {
            _gathered.Add([signal], null, piece.Time ?? scope.Time.GetUtcNow());
        }

        Volatile.Write(ref _resolvedTs, piece.After?.Ts ?? _resolvedTs);
    }
}
