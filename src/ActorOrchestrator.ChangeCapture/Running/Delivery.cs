using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Sources;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>Moves changes from one connection of a source to a sink. One batch gathers while the one before is written,
/// so batches are as large as the sink is slow, and nothing waits for a timer.</summary>
internal sealed class Delivery(CaptureScope scope, SinkContext feed, IChangeSink sink, StatusBoard board)
{
    private readonly ColumnRules _rules = new(feed.Spec);
    private readonly List<Change> _changes = [];
    private long _bytes;
    private Cursor? _after;
    private DateTimeOffset? _oldest;
    private long _resolvedTs;

    public long ResolvedTs => Volatile.Read(ref _resolvedTs);

    private bool IsFull => _changes.Count >= Limits.BatchChanges || _bytes >= Limits.BatchBytes;

    /// <summary>Runs until it is stopped or fails. A write that is under way is finished first.</summary>
    /// <param name="source">Read from the board's checkpoint.</param>
    /// <param name="stop">Ends it.</param>
    /// <param name="abort">Also cancels the write.</param>
    public async Task RunAsync(IChangeSource source, CancellationToken stop, CancellationToken abort)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stop);
        using var cut = CancellationTokenSource.CreateLinkedTokenSource(abort);
        Task stopped = scope.PauseAsync(Timeout.InfiniteTimeSpan, ending.Token);
        IAsyncEnumerator<Piece> pieces =
            source.ReadAsync(board.Status.Checkpoint, ending.Token).GetAsyncEnumerator(ending.Token);
        (Task<bool>? read, Task? write) = (null, null);
        try
        {
            while (!stop.IsCancellationRequested)
            {
                if (write is { IsCompleted: true })
                {
                    await write.ConfigureAwait(false);
                    write = null;
                }

                if (write is null && _changes.Count is 0)
                {
                    board.Passed(Interlocked.Exchange(ref _after, null));
                }

                write ??= _changes.Count > 0 ? Send(ending.Token, cut.Token) : null;
                read ??= IsFull ? null : pieces.MoveNextAsync().AsTask();
                if (read is not { IsCompleted: true })
                {
                    await Task.WhenAny(read ?? stopped, write ?? stopped, stopped).ConfigureAwait(false);
                }
                else if (write is not null && read.Exception?.InnerException is FeedException { IsFinal: true })
                {
                    // What came before is delivered first, so that the feed fails right at the cause.
                    await Task.WhenAny(write, stopped).ConfigureAwait(false);
                }
                else
                {
                    await read.ConfigureAwait(false);
                    read = null;
                    Add(pieces.Current);
                }
            }
        }
        finally
        {
            write ??= Task.CompletedTask;
            CaptureScope.Cancel(ending);
            await Task.WhenAny(write, scope.PauseAsync(Limits.LastWrite, cut.Token)).ConfigureAwait(false);
            CaptureScope.Cancel(cut);

            // What they throw now has the cause that ends the loop, or comes again with the next run.
            await Task.WhenAll(write, read ?? write).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await pieces.DisposeAsync().ConfigureAwait(false);
        }
    }

    private static FeedException Explain(Exception failure) => failure switch
    {
        FeedException own => own,
        SinkException { IsTooLarge: true } => new("AO-CAP-8202", failure.Message, isFinal: true, failure),
        SinkException { IsFinal: true } => new("AO-CAP-8201", failure.Message, isFinal: true, failure),
        SinkException passing => new("AO-CAP-8203", failure.Message, isFinal: false, failure)
        {
            RetryAfter = passing.RetryAfter,
        },
        _ => new("AO-CAP-8203", $"The sink has thrown {failure.GetType().Name}: {failure.Message}", false, failure),
    };

    private void Add(Piece piece)
    {
        board.Read(scope.Time.GetElapsedTime(0), piece.Time, piece.Hindrance);
        foreach (Finding note in piece.Notes)
        {
            board.Note(note);
            scope.Log.FeedWarns(note.Code, feed.Feed, note.Reason);
        }

        foreach (string ddl in piece.Ddls)
        {
            scope.Log.DdlRead(feed.Feed, ddl, piece.After?.Position);
        }

        foreach (Change change in piece.Changes)
        {
            _changes.Add(_rules.Apply(change));
            _bytes += change.SizeBytes;
        }

        _oldest ??= _changes.Count > 0 ? piece.Time : null;
        _after = piece.After ?? _after;
        Volatile.Write(ref _resolvedTs, _after?.Ts ?? _resolvedTs);
    }

    private Task Send(CancellationToken ending, CancellationToken cut)
    {
        // A truncate is a batch of its own, since a sink may send the rows of one batch side by side.
        int truncate = _changes.FindIndex(change => change.Kind is ChangeKind.Truncate);
        Change[] batch = [.. _changes.Take(truncate < 0 ? _changes.Count : Math.Max(truncate, 1))];
        board.Writing(scope.Time.GetElapsedTime(0), _oldest.GetValueOrDefault());
        _changes.RemoveRange(0, batch.Length);
        if (_changes.Count > 0)
        {
            _bytes = _changes.Sum(change => change.SizeBytes);
            return WriteAsync(batch, null, ending, cut);
        }

        Cursor? after = _after;
        (_bytes, _after, _oldest) = (0, null, null);
        return WriteAsync(batch, after, ending, cut);
    }

    private async Task WriteAsync(Change[] batch, Cursor? after, CancellationToken ending, CancellationToken cut)
    {
        long began = scope.Time.GetTimestamp();
        for (var pace = new RetryPace(); ; ending.ThrowIfCancellationRequested())
        {
            try
            {
                feed.RequireSession();
                await sink.WriteAsync(batch, cut).ConfigureAwait(false);
                board.Written(after, batch.Length);
                scope.Meters?.Written(feed.Feed, batch.Length, scope.Time.GetElapsedTime(began));
                return;
            }
            catch (Exception failure) when (!cut.IsCancellationRequested)
            {
                FeedException why = Explain(failure) is { IsFinal: false } passing ? passing : throw Explain(failure);
                TimeSpan pause = pace.Next(asked: why.RetryAfter);
                board.SinkFailed(why.Finding, scope.Time.GetUtcNow() + pause);
                await scope.PauseAsync(pause, ending).ConfigureAwait(false);
            }
        }
    }
}
