using ActorOrchestrator.ChangeCapture.Planning;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Sends a queue in rounds that fit the link, and handles their failures (decision 0031). One call at a time.
/// </summary>
internal sealed class RoundSender : IAsyncDisposable
{
    private const int LeastWindowBytes = 4 << 10;
    private const int FirstWindowBytes = 64 << 10;

    /// <summary>Schemas multiply the size of a batch, and each further round costs a round trip.</summary>
    private const int MostWindowBytes = 4 * Limits.BatchBytes;

    private readonly SinkContext _context;
    private readonly ProducerShelf _shelf;
    private readonly ClientOptions _options;
    private readonly Func<Parcel, bool> _tryCut;
    private readonly Pace _window;
    private readonly Broadcasts _broadcasts;
    private Producer? _producer;
    private TopicKeeper? _topics;
    private volatile bool _hasUncommitted;

    // Whether a request that was given up may still reach a broker before anything has replaced it.
    private bool _isInDoubt;

    public RoundSender(SinkContext context, ClientOptions options, ProducerShelf shelf, Func<Parcel, bool> tryCut)
    {
        (_context, _options, _shelf, _tryCut) = (context, options, shelf, tryCut);
        (Queue, _broadcasts) = (new SendQueue(options.HasFence), new Broadcasts(context.Time));
        _window = new Pace(LeastWindowBytes, FirstWindowBytes, MostWindowBytes, _options.Expiry, new FixedCost());

        // What an earlier sink has sent can be lost while this one has nothing to send.
        _topics = context.Ids is null ? null : new TopicKeeper(context, _options);
    }

    public SendQueue Queue { get; }

    /// <summary>Whether the open transaction holds earlier batches. A failure loses them, and the caller must then
    /// call <see cref="RollBackAsync"/>.</summary>
    public bool HasUncommitted => _hasUncommitted;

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

    /// <param name="staysOpen">With a fence, decides after the last round of the queue whether the commit is put off.
    /// The transaction then stays open until the last round of the next batch.</param>
    /// <param name="cancel">Ends the producer.</param>
    /// <returns>Whether all of the round was confirmed.</returns>
    /// <exception cref="SinkException">It has brought the queue no further, or has lost earlier batches.</exception>
    public async Task<bool> SendRoundAsync(Func<bool> staysOpen, CancellationToken cancel)
    {
        Producer producer = Open();
        List<Parcel> round = Queue.NextRound(_window.Amount, _options.HasFence ? null : producer.Batches);
        TopicKeeper topics = _topics ??= new TopicKeeper(_context, _options);
        await topics.PrepareAsync(round, cancel).ConfigureAwait(false);
        long began = _context.Time.GetTimestamp();
        await CallAsync(it => it.SendAsync(round, _context.RequireSession, cancel)).ConfigureAwait(false);
        topics.Confirmed(round);
        if (Refusals.Blame(round, _context.Time.GetUtcNow()) is { } blamed)
        {
            await RecoverAsync(round, blamed, producer.Log, topics, cancel).ConfigureAwait(false);
            return false;
        }

        if (_options.HasFence && (round.Count == Queue.Count ? staysOpen() : _hasUncommitted))
        {
            _hasUncommitted = true;
        }
        else if (_options.HasFence)
        {
            await CommitAsync().ConfigureAwait(false);
        }

        Queue.Settle(round, blamed: null);
        _window.Answered(round.Sum(one => one.Size), _context.Time.GetElapsedTime(began));
        producer.Log.Forget();
        _context.Answered(0);
        return true;
    }

    public async Task CommitAsync()
    {
        await CallAsync(it => it.CommitAsync(_context.RequireSession)).ConfigureAwait(false);
        _hasUncommitted = false;
    }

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

    /// <summary>Returns if the next round should follow at once.</summary>
    private async Task RecoverAsync(
        List<Parcel> round, Parcel blamed, ClientLog log, TopicKeeper topics, CancellationToken cancel)
    {
        bool hadFollowers = Queue.HasFollowers;
        bool hasAdvanced = Queue.Settle(round, blamed);
        NoteOvertaking(round);
        if (round.Exists(one => Refusals.IsTimeOut(one.Failure)))
        {
            _window.TimedOut(round.Sum(one => one.Size));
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
            _ => hasAdvanced && !refusal.IsFinal,
        };
        if (!continues)
        {
            throw refusal;
        }
    }

    /// <summary>librdkafka expires messages one by one. A broker that returns in the milliseconds between the first
    /// and the last expiry of a round gets only the rest of its batch.</summary>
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

    private Producer Open()
    {
        if (_producer is null && _shelf.Take(_context.Feed, _options) is { } kept)
        {
            (_producer, _isInDoubt) = (kept, true);
        }

        return _producer ??= new Producer(_options, _context.Time);
    }

    private Task CloseAsync(bool aborts = false) => Interlocked.Exchange(ref _producer, null) is { } producer
        ? Blocking.RunAsync(aborts ? producer.Abort : producer.Dispose)
        : Task.CompletedTask;
}
