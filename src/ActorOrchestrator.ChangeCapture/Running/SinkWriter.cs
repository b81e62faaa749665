using ActorOrchestrator.ChangeCapture.Handlers;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>Writes batches until the sink has them, and tells the board what is durable. One call at a time.</summary>
internal sealed class SinkWriter
{
    private readonly CaptureScope _scope;
    private readonly SinkContext _feed;
    private readonly IChangeSink _sink;
    private readonly StatusBoard _board;
    private readonly string _file;
    private readonly Pace _pace;
    private RetryPace _retries = new();
    private (Progress Progress, DateTimeOffset Oldest)? _uncommitted;
    private int _answered;

    /// <param name="scope">The capture.</param>
    /// <param name="feed">The sink's; it reports its answers here from now on.</param>
    /// <param name="sink">Stays the caller's.</param>
    /// <param name="board">The feed's.</param>
    /// <param name="file">See <see cref="SentMark.File"/>.</param>
    public SinkWriter(CaptureScope scope, SinkContext feed, IChangeSink sink, StatusBoard board, string file)
    {
        (_scope, _feed, _sink, _board, _file) = (scope, feed, sink, board, file);
        int least = (sink as IBuiltInSink)?.LeastChanges ?? Limits.FirstChunkRows;
        _pace = new Pace(least, least, Limits.BatchChanges, Limits.LastWrite);
        board.SinkWaitsFor = () => Handlers?.WaitsFor;
        Handlers?.OnSplit = LogHandlerFailure;
        feed.Answered = changes =>
        {
            Interlocked.Add(ref _answered, changes);
            board.Answered(Elapsed, changes);
        };
        feed.Throttled = time =>
        {
            scope.Meters?.Throttled(feed.Feed, time);
            board.Throttled(Elapsed, time);
        };
    }

    /// <summary>The weight of a batch. Any thread may read it.</summary>
    public int BatchWeight => Queue?.BatchWeight ?? (int)_pace.Amount;

    /// <summary>A class of an application keeps getting small transactions whole.</summary>
    public bool CutsTransactions => _sink is IBuiltInSink;

    public bool Commits => _sink is ICommittingSink;

    /// <summary>Null for any other sink.</summary>
    public HandlerSink? Handlers => _sink as HandlerSink;

    /// <summary>Null for any other sink.</summary>
    public IQueueingSink? Queue => _sink as IQueueingSink;

    private TimeSpan Elapsed => _scope.Time.GetElapsedTime(0);

    private TimeSpan UsualTime => Queue is null ? _pace.Target : Limits.QueuedAnswer;

    /// <param name="batch">May be without changes.</param>
    /// <param name="ending">No further attempt is begun.</param>
    /// <param name="cut">Cancels the one that is under way.</param>
    /// <returns>False if the sink has taken back all since the checkpoint, which must be read again.</returns>
    /// <exception cref="FeedException">The sink has refused it for good.</exception>
    public async Task<bool> WriteAsync(Batch batch, CancellationToken ending, CancellationToken cut)
    {
        if (batch.Changes is [])
        {
            Pass(batch.After);
            return true;
        }

        long began = batch.QueuedAt ?? _scope.Time.GetTimestamp();
        _answered = 0;
        Handlers?.Stopping = ending;
        _board.Writing(Elapsed, _uncommitted?.Oldest ?? batch.Oldest, UsualTime);
        for (bool isFirst = true; ; isFirst = false)
        {
            try
            {
                _feed.RequireSession();
                await _sink.WriteAsync(batch.Changes, cut).ConfigureAwait(false);
                Written(batch, _scope.Time.GetElapsedTime(began), isFirst);
                return true;
            }
            catch (SinkException) when (Handlers is { NeedsReview: true })
            {
                return false;
            }
            catch (Exception failure) when (!cut.IsCancellationRequested)
            {
                await PauseAfterAsync(failure, ending).ConfigureAwait(false);
                if (Commits)
                {
                    return false;
                }

                ending.ThrowIfCancellationRequested();
            }
        }
    }

    /// <inheritdoc cref="WriteAsync" path="/returns"/>
    public async Task<bool> CommitAsync(CancellationToken ending, CancellationToken cut)
    {
        if (_uncommitted is not var (progress, oldest))
        {
            return true;
        }

        try
        {
            _board.Writing(Elapsed, oldest, UsualTime);
            await ((ICommittingSink)_sink).CommitAsync(cut).ConfigureAwait(false);
            Durable(progress);
            return true;
        }
        catch (Exception failure) when (!cut.IsCancellationRequested)
        {
            await PauseAfterAsync(failure, ending).ConfigureAwait(false);
            return false;
        }
    }

    private static FeedException Explain(Exception failure) => failure switch
    {
        FeedException own => own,
        SinkException refusal => new(refusal.Finding.Code, failure.Message, refusal.IsFinal, failure)
        {
            RetryAfter = refusal.RetryAfter,
        },
        _ => new("AO-CAP-8203", $"The sink threw {failure.GetType().Name}: {failure.Message}", false, failure),
    };

    private void Pass(Cursor? after)
    {
        if (_uncommitted is var (progress, oldest))
        {
            _uncommitted = (progress.Then(new Progress(after, null, 0)), oldest);
        }
        else
        {
            _board.Passed(after);
        }
    }

    private void Written(Batch batch, TimeSpan time, bool isFirstAttempt)
    {
        int changes = batch.Changes.Count(change => !change.IsSignal);
        _scope.Meters?.Written(_feed.Feed, changes, time);
        if (isFirstAttempt && Queue is null)
        {
            _pace.Answered(batch.Weight, time);
        }

        var progress = new Progress(batch.After, SentMark.Of(_file, batch.Changes), changes - _answered);
        progress = _uncommitted?.Progress.Then(progress) ?? progress;
        if (!Commits)
        {
            Durable(progress);
            return;
        }

        _uncommitted = (progress, _uncommitted?.Oldest ?? batch.Oldest);
        _board.Taken();
    }

    private void Durable(Progress progress)
    {
        (_uncommitted, _retries) = (null, new RetryPace());
        _board.Written(progress);
    }

    // The status has no room for the stack trace of the application's code.
    private void LogHandlerFailure(Exception failure) => _scope.Log.HandlerFailed(
        _feed.Feed, _board.Redactor.IsRevealedBy(failure) ? _board.Redactor.Redact(failure) : failure);

    private Task PauseAfterAsync(Exception failure, CancellationToken ending)
    {
        if (Handlers is not null)
        {
            LogHandlerFailure(failure);
        }

        FeedException why = Explain(failure) is { IsFinal: false } passing ? passing : throw Explain(failure);
        TimeSpan pause = _retries.Next(asked: why.RetryAfter);
        _uncommitted = null;
        _feed.Retries(why.Finding);
        _board.SinkFailed(why.Finding, _scope.Time.GetUtcNow() + pause);
        return _scope.PauseAsync(pause, ending);
    }
}
