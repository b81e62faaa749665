using ActorOrchestrator.ChangeCapture.Planning;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Sends a window in rounds, in the background, and handles their failures (decision 0031). A failure is
/// reported only for the first batch that is not done, so a later batch never fails an earlier one.</summary>
internal sealed class RoundSender : IAsyncDisposable
{
    private readonly SinkContext _context;
    private readonly ClientOptions _options;
    private readonly ProducerShelf _shelf;
    private readonly SendWindow _window;
    private readonly BatchEncoder _encoder;
    private readonly Allowance _allowance;
    private readonly Broadcasts _broadcasts;
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _running;

    // The bytes that a topic takes in one record batch, since its broker has refused more.
    private ImmutableDictionary<string, long> _caps = ImmutableDictionary.Create<string, long>(StringComparer.Ordinal);
    private volatile Producer? _producer;
    private TopicKeeper? _topics;
    private string? _clientName;
    private volatile bool _wasAnswered;

    // Whether a request that was given up may still reach a broker before anything has replaced it.
    private bool _isInDoubt;

    public RoundSender(
        SinkContext context, ClientOptions options, ProducerShelf shelf, SendWindow window, BatchEncoder encoder)
    {
        (_context, _options, _shelf, _window, _encoder) = (context, options, shelf, window, encoder);
        (_allowance, _broadcasts) = (new Allowance(options.Expiry), new Broadcasts(context.Time));

        // What an earlier sink has sent can be lost while this one has nothing to send.
        _topics = context.Ids is null ? null : new TopicKeeper(context, _options);
        _running = RunAsync(_stop.Token);
    }

    /// <summary>Any thread may read it.</summary>
    public long AllowedBytes => _allowance.Bytes;

    private TopicKeeper Topics => _topics ??= new TopicKeeper(_context, _options);

    /// <summary>Ends the producer, which must not send the rest when the feed has moved.</summary>
    public void Stop() => _stop.Cancel();

    /// <summary>Any thread may call it.</summary>
    public void Written(QueuedBatch batch)
    {
        if (batch.Parcels is [_, ..] parcels)
        {
            _wasAnswered = true;
            _producer?.Log.Answered();
            Topics.Confirmed(parcels);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        // librdkafka ignores the leaders of a recreated topic, because their epochs begin at 0 again, so only a new
        // producer can write to it.
        if (_isInDoubt && _topics?.HasFoundLoss is not true && _producer is { } producer)
        {
            _producer = null;
            await Blocking.RunAsync(() => _shelf.Keep(_context.Feed, producer, _context.Time)).ConfigureAwait(false);
        }

        await CloseAsync().ConfigureAwait(false);
        if (_topics is not null)
        {
            await _topics.DisposeAsync().ConfigureAwait(false);
        }

        _stop.Dispose();
    }

    private async Task RunAsync(CancellationToken stop)
    {
        while (true)
        {
            Task changed = _window.Changed;
            QueuedBatch? first = _window.FirstPending();
            _isInDoubt &= first is not null;
            if (first is null || first.Outcome.Task.IsCompleted)
            {
                await changed.WaitAsync(stop).ConfigureAwait(false);
                continue;
            }

            try
            {
                stop.ThrowIfCancellationRequested();
                await SendRoundAsync(first, stop).ConfigureAwait(false);
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                _window.FirstPending()?.Outcome.TrySetException(failure);
            }
        }
    }

    private async Task SendRoundAsync(QueuedBatch first, CancellationToken stop)
    {
        var round = new Round(_window, _allowance, _options) { Caps = _caps, Throttled = _context.Throttled };
        if (!await TryAddAsync(round, first, stop).ConfigureAwait(false))
        {
            return;
        }

        Producer producer = Open();
        Task sending = producer.SendAsync(round, _context.RequireSession, stop);
        await FollowAsync(round, first.Number + 1, sending, stop).ConfigureAwait(false);
        try
        {
            await sending.ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            // The log is read before the abort can add to it.
            SinkException? refusal = failure is KafkaException own ? Refusals.Of(own.Error, producer.Log) : null;
            await CloseAsync().ConfigureAwait(false);
            if (refusal is null)
            {
                throw;
            }

            throw refusal;
        }

        first.SuspectTopic = null;
        round.Failed.Sort((one, other) => one.Number.CompareTo(other.Number));
        if (Refusals.Blame(round.Failed, _context.Time.GetUtcNow()) is { } blamed)
        {
            await RecoverAsync(round, blamed, producer, stop).ConfigureAwait(false);
        }
    }

    /// <summary>Adds batches to a round as they arrive. What the round misses at its end is in the next one.</summary>
    private async Task FollowAsync(Round round, long from, Task sending, CancellationToken stop)
    {
        while (!round.IsClosed && !sending.IsCompleted)
        {
            Task changed = _window.Changed;
            if (_window.FirstPending(from) is not { } next)
            {
                await Task.WhenAny(changed, sending).ConfigureAwait(false);
                continue;
            }

            Task adding = TryAddAsync(round, next, stop);
            await adding.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!adding.IsCompletedSuccessfully)
            {
                // If the failure lasts, it is reported when this batch is the first.
                return;
            }

            from = next.Number + 1;
            _producer!.EndWait();
        }
    }

    /// <returns>False if the round gets no message of the batch.</returns>
    private async Task<bool> TryAddAsync(Round round, QueuedBatch batch, CancellationToken stop)
    {
        if (batch.Parcels is null)
        {
            List<Parcel> parcels = await _encoder.CompleteAsync(batch, stop).ConfigureAwait(false);
            _window.Complete(
                batch, _context.Spec.HasWatermarks ? await SpreadAsync(parcels).ConfigureAwait(false) : parcels);
        }

        if (batch.IsDone || round.Select(batch) is not [_, ..] selected)
        {
            return false;
        }

        await Topics.PrepareAsync(selected, stop).ConfigureAwait(false);
        round.Joining.Enqueue(selected);
        return true;
    }

    /// <summary>Replaces each watermark with a copy for each partition.</summary>
    private async Task<List<Parcel>> SpreadAsync(List<Parcel> parcels)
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

    /// <summary>Returns if the next round should follow at once.</summary>
    private async Task RecoverAsync(Round round, Parcel blamed, Producer producer, CancellationToken stop)
    {
        QueuedBatch batch = blamed.Batch!;
        Topics.Confirmed(batch.Parcels!.FindAll(one => one.IsDone));
        NoteOvertaking(round);
        if (round.Failed.Exists(one => Refusals.IsTimeOut(one.Failure)))
        {
            _allowance.TimedOut();
            _isInDoubt = true;
        }

        if (_options.HasFence || producer.Log.Fatal is not null || round.Failed.Exists(producer.HasLostTopicOf))
        {
            await CloseAsync().ConfigureAwait(false);
        }

        (batch.IsAlone, batch.SuspectTopic) = (true, _options.HasFence ? blamed.Topic : null);
        await Topics.ClarifyAsync(blamed, stop).ConfigureAwait(false);
        if (blamed.IsWatermark && Refusals.IsMissing(blamed.Failure))
        {
            DropWatermarks(blamed.Topic);
            return;
        }

        SinkException refusal = Refusals.Of(blamed, _context.Spec, producer.Log, Topics.Written);
        if (refusal.IsFinal ? !TryNarrow(round, blamed, refusal)
            : batch == _window.FirstPending() && batch.Remaining == batch.RemainingBeforeRound)
        {
            throw refusal;
        }

        if (!refusal.IsFinal)
        {
            _context.Retries(refusal.Finding);
        }
    }

    /// <summary>A broker rejects a whole record batch for its size or for one invalid message, and the operator must
    /// not be told to skip another one.</summary>
    /// <returns>False if the cause is the blamed message itself.</returns>
    private bool TryNarrow(Round round, Parcel blamed, SinkException refusal)
    {
        if (refusal.IsTooLarge && round.Messages > 1)
        {
            long bytes = round.Failed.Where(one => one.Queue == blamed.Queue).Sum(one => one.Size);
            _caps = (_caps.Count < Limits.CachedTables ? _caps : _caps.Clear()).SetItem(blamed.Topic, bytes / 2);
            return true;
        }

        if (round.Batches > 1)
        {
            round.Failed.ForEach(one => one.Batch!.IsAlone = true);
            return true;
        }

        if (blamed.Failure?.Code is ErrorCode.InvalidRecord && round.Messages > 1)
        {
            blamed.Batch!.MostMessages = (int)(round.Messages / 2);
            return true;
        }

        return refusal.IsTooLarge && _encoder.TryCut(blamed);
    }

    /// <summary>A topic that was deleted has no consumer that waits for them.</summary>
    private void DropWatermarks(string topic)
    {
        _broadcasts.ForgetPartitions();
        for (QueuedBatch? batch = _window.FirstPending(); batch?.Parcels is { } parcels;
            batch = _window.FirstPending(batch.Number + 1))
        {
            batch.SuspectTopic = null;
            _window.Done(parcels.FindAll(one =>
                one is { IsWatermark: true, IsDone: false } && one.Topic.Equals(topic, StringComparison.Ordinal)));
        }
    }

    /// <summary>Reports what <see cref="ExpiryGuard"/> could not prevent, because the process had stalled or the client
    /// cannot pause.</summary>
    private void NoteOvertaking(Round round)
    {
        if (!_options.HasFence && round.Failed.Find(one => one.Failure is null) is { } early)
        {
            string reason = $"A message in {early.Topic} may have arrived before an earlier one with the same key. "
                + "Both are sent again in order. Set sink.transactional.id to prevent this.";
            _context.Note(NoteList.Dated(new Finding("AO-CAP-8217", reason), _context.Time.GetUtcNow()));
        }
    }

    private Producer Open()
    {
        if (_producer is { } open)
        {
            return open;
        }

        Producer? kept = _shelf.Take(_context.Feed, _options);
        Producer producer = _producer = kept ?? new Producer(_options, _context.Time);
        _isInDoubt |= kept is not null;
        if (_wasAnswered)
        {
            producer.Log.Answered();
        }

        if (!producer.ClientName.Equals(_clientName, StringComparison.Ordinal))
        {
            _context.Uses(_clientName = producer.ClientName);
        }

        return producer;
    }

    private async Task CloseAsync()
    {
        if (_producer is { } producer)
        {
            _producer = null;
            await Blocking.RunAsync(producer.Dispose).ConfigureAwait(false);
        }
    }
}
