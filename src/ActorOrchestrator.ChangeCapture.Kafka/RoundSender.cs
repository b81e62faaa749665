using ActorOrchestrator.ChangeCapture.Planning;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Sends a queue in rounds that fit the link, and handles their failures (decision 0031). One call at a time.
/// </summary>
internal sealed class RoundSender : IAsyncDisposable
{
    private readonly SinkContext _context;
    private readonly ProducerShelf _shelf;
    private readonly ClientOptions _options;
    private readonly Func<Parcel, bool> _tryCut;
    private readonly RoundPace _pace;
    private readonly Broadcasts _broadcasts;
    private Producer? _producer;
    private TopicKeeper? _topics;
    private volatile bool _hasUncommitted;

    // Whether a request that was given up may still reach a broker before anything has replaced it.
    private bool _isInDoubt;

    // The next round, if it began during the last one. It continues between calls.
    private Flight? _ahead;
    private bool _mayOverlap = true;
    private int _handledRecreations;

    public RoundSender(SinkContext context, ClientOptions options, ProducerShelf shelf, Func<Parcel, bool> tryCut)
    {
        (_context, _options, _shelf, _tryCut) = (context, options, shelf, tryCut);
        (Queue, _broadcasts) = (new SendQueue(options.HasFence, options.MessageBytes), new Broadcasts(context.Time));
        _pace = new RoundPace(options.Expiry);

        // What an earlier sink has sent can be lost while this one has nothing to send.
        _topics = context.Ids is null ? null : new TopicKeeper(context, _options);
    }

    public SendQueue Queue { get; }

    /// <summary>Whether the open transaction holds earlier rounds. A failure loses them, and the caller must then
    /// call <see cref="RollBackAsync"/>.</summary>
    public bool HasUncommitted => _hasUncommitted;

    /// <summary>Is set when sparse rounds ask for larger batches, and reset by the caller.</summary>
    public bool HadSparseRound { get; set; }

    /// <summary>Replaces each watermark with a copy for each partition.</summary>
    public async Task<List<Parcel>> SpreadAsync(List<Parcel> parcels)
    {
        try
        {
            return await _broadcasts.SpreadAsync(parcels, Open()).ConfigureAwait(false);
        }
        catch (KafkaException failure)
        {
            throw Refusals.Of(failure.Error, Open().Log);
        }
    }

    /// <param name="staysOpen">With a fence, decides whether the commit is put off. The transaction then stays open
    /// until a later round ends a batch.</param>
    /// <param name="nextBatchAsync">Gives the next batch if it may overlap, and is ready before the task ends.</param>
    /// <param name="cancel">Ends the producer.</param>
    /// <exception cref="SinkException">It has brought the queue no further, or has lost earlier batches.</exception>
    public async Task SendRoundAsync(
        Func<bool> staysOpen, Func<Task, Task<List<Parcel>?>> nextBatchAsync, CancellationToken cancel)
    {
        TopicKeeper topics = _topics ??= new TopicKeeper(_context, _options);
        Producer producer = await OpenForRoundAsync(topics.Recreations).ConfigureAwait(false);

        // A commit between two calls has included the round that was ahead.
        bool needsCommit = _options.HasFence && (_ahead is null || _hasUncommitted);
        (Flight? flight, _ahead) = (_ahead, null);
        Round round = flight?.Round ?? Queue.NextRound(_pace.Bytes);
        if (flight is null)
        {
            await topics.PrepareAsync(round.Parcels, cancel).ConfigureAwait(false);
            flight = Start(round, cancel);
        }

        bool isLast = round.Parcels.Count == Queue.Count;
        var isCommitPutOff = new Lazy<bool>(() => needsCommit && ((_hasUncommitted && !isLast) || staysOpen()));
        if (_mayOverlap && !_isInDoubt
            && (isLast ? await nextBatchAsync(flight.Sending).ConfigureAwait(false) : []) is { } nextBatch
            && (!_options.HasFence || ((isLast || _hasUncommitted) && isCommitPutOff.Value))
            && Queue.RoundAfter(round, nextBatch, _pace.Bytes) is { } next && topics.IsPrepared(next.Parcels))
        {
            _ahead = Start(next, cancel);
        }

        _mayOverlap = false;
        bool hadFollower = _ahead is not null;
        List<Parcel> sent = await FinishAsync(flight).ConfigureAwait(false);
        topics.Confirmed(sent);
        if (!round.IsConfirmed && Refusals.Blame(sent, _context.Time.GetUtcNow()) is { } blamed)
        {
            await RecoverAsync(sent, blamed, producer.Log, topics, cancel).ConfigureAwait(false);
            return;
        }

        if (round.IsConfirmed ? isCommitPutOff.Value : _hasUncommitted)
        {
            _hasUncommitted = true;
        }
        else if (needsCommit)
        {
            await CommitAsync().ConfigureAwait(false);
        }

        Queue.Settle(sent, blamed: null);
        Answered(round.IsConfirmed ? round.Bytes : sent.Sum(one => one.Size), flight, hadFollower);
    }

    /// <summary>It includes the round that is ahead, which shares the transaction.</summary>
    public async Task CommitAsync()
    {
        if (_ahead is { } ahead)
        {
            await CallAsync(_ => ahead.Sending).ConfigureAwait(false);
            if (Refusals.Blame(ahead.Round.Sent, _context.Time.GetUtcNow()) is { } blamed)
            {
                throw Refusals.Of(blamed, _context.Spec, Open().Log, _topics!.Written);
            }
        }

        await CallAsync(it => it.CommitAsync(_context.RequireSession)).ConfigureAwait(false);
        _hasUncommitted = false;
    }

    /// <summary>Call it before a batch begins that is not the one that was announced as the next.</summary>
    /// <exception cref="SinkException">The open transaction must be rolled back.</exception>
    public Task DropAheadAsync() => (_ahead, _hasUncommitted) switch
    {
        (null, _) => Task.CompletedTask,
        (_, false) => CloseAsync(),
        _ => throw new SinkException("The feed has returned to its checkpoint."),
    };

    public Task RollBackAsync()
    {
        _hasUncommitted = false;
        return CloseAsync(aborts: true);
    }

    /// <summary>Call it when every message that was ever sent has been confirmed.</summary>
    public void ForgetLateRequests() => _isInDoubt = false;

    public async ValueTask DisposeAsync()
    {
        if (_isInDoubt && !_hasUncommitted && _producer is { } producer)
        {
            _producer = null;
            await Blocking.RunAsync(() => _shelf.Keep(_context.Feed, producer, _context.Time)).ConfigureAwait(false);
        }

        await CloseAsync(aborts: _hasUncommitted).ConfigureAwait(false);
        if (_topics is not null)
        {
            await _topics.DisposeAsync().ConfigureAwait(false);
        }
    }

    private Flight Start(Round round, CancellationToken cancel) =>
        new(round, _context.Time.GetTimestamp(), Open().SendAsync(round, _context.RequireSession, cancel));

    /// <returns>What was sent. If the round has stopped early, that includes the overlapping round, so the caller
    /// never has to recover with messages in flight.</returns>
    private async Task<List<Parcel>> FinishAsync(Flight flight)
    {
        await CallAsync(_ => flight.Sending).ConfigureAwait(false);
        if (flight.Round.IsConfirmed || _ahead is not { } ahead)
        {
            return flight.Round.Sent;
        }

        _ahead = null;
        await CallAsync(_ => ahead.Sending).ConfigureAwait(false);
        return [.. flight.Round.Sent, .. ahead.Round.Sent];
    }

    private void Answered(long bytes, Flight flight, bool hadFollower)
    {
        // A round that stopped with the one before it may have sent nothing, which says nothing about the link.
        if (bytes is 0)
        {
            return;
        }

        TimeSpan time = _context.Time.GetElapsedTime(flight.Began);
        HadSparseRound |= _pace.Answered(flight.Round, bytes, time, hadFollower);
        _mayOverlap = _pace.IsFast;
        Open().Log.Forget();
        _context.Answered(0);
    }

    /// <summary>Returns if the next round should follow at once.</summary>
    private async Task RecoverAsync(
        List<Parcel> round, Parcel blamed, ClientLog log, TopicKeeper topics, CancellationToken cancel)
    {
        bool hadFollowers = Queue.HasFollowers;
        bool hasAdvanced = Queue.Settle(round, blamed);
        NoteOvertaking(round);
        if (round.Exists(one => Refusals.IsTimeOut(one.Failure)))
        {
            _pace.TimedOut(round.Sum(one => one.Size));
            _isInDoubt = true;
        }

        if (_options.HasFence || log.Fatal is not null)
        {
            await CloseAsync(aborts: _options.HasFence).ConfigureAwait(false);
        }

        await topics.ClarifyAsync(blamed, cancel).ConfigureAwait(false);
        SinkException refusal = Refusals.Of(blamed, _context.Spec, log, topics.Written);
        if (_hasUncommitted)
        {
            throw refusal;
        }

        if (blamed.IsWatermark && Refusals.IsMissing(blamed.Failure))
        {
            Queue.DropWatermarks(blamed.Topic);
            _broadcasts.ForgetPartitions();
            return;
        }

        bool continues = refusal switch
        {
            // The cause may lie in the next batch, which must not fail this one. The next round leaves it out.
            { IsFinal: true } when hadFollowers => true,
            { IsTooLarge: true } => Queue.Narrow(round, blamed) || _tryCut(blamed),
            _ when blamed.Failure?.Code is ErrorCode.InvalidRecord => Queue.Isolate(round),
            _ => hasAdvanced && !refusal.IsFinal,
        };
        if (!continues)
        {
            throw refusal;
        }
    }

    /// <summary>Reports what <see cref="ExpiryGuard"/> could not prevent, because the process had stalled or the client
    /// cannot pause.</summary>
    private void NoteOvertaking(List<Parcel> round)
    {
        if (!_options.HasFence && round.Find(one => one is { Failure: null, IsDone: false }) is { } early)
        {
            string reason = $"A message in {early.Topic} may have arrived before an earlier one with the same key. "
                + "Both are sent again in order. Set sink.transactional.id to prevent this.";
            _context.Note(NoteList.Dated(new Finding("AO-CAP-8217", reason), _context.Time.GetUtcNow()));
        }
    }

    /// <summary>A round that is cut short ends the producer, which must not send the rest when the feed has moved.
    /// </summary>
    private async Task CallAsync(Func<Producer, Task> call)
    {
        Producer producer = Open();
        try
        {
            await call(producer).ConfigureAwait(false);
        }
        catch (KafkaException failure)
        {
            SinkException refusal = Refusals.Of(failure.Error, producer.Log);
            await CloseAsync().ConfigureAwait(false);
            throw refusal;
        }
        catch
        {
            await CloseAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>librdkafka ignores the leaders of a recreated topic, because their epochs begin at 0 again, so only a
    /// new producer can write to it. With a fence, the first failure replaces the producer anyway.</summary>
    private async Task<Producer> OpenForRoundAsync(int recreations)
    {
        if (!_options.HasFence && (Open().Log.HasLostTopic || recreations != _handledRecreations))
        {
            _mayOverlap = false;
            if (_ahead is null)
            {
                _handledRecreations = recreations;
                await CloseAsync().ConfigureAwait(false);
            }
        }

        return Open();
    }

    private Producer Open()
    {
        if (_producer is null && _shelf.Take(_context.Feed, _options) is { } kept)
        {
            (_producer, _isInDoubt) = (kept, true);
        }

        return _producer ??= new Producer(_options, _context.Time);
    }

    private async Task CloseAsync(bool aborts = false)
    {
        (Task ahead, _ahead) = (_ahead?.Sending ?? Task.CompletedTask, null);
        if (Interlocked.Exchange(ref _producer, null) is { } producer)
        {
            await Blocking.RunAsync(aborts ? producer.Abort : producer.Dispose).ConfigureAwait(false);
        }

        // It was not settled, so its messages are sent again.
        await ahead.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private sealed record Flight(Round Round, long Began, Task Sending);
}
