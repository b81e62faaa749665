using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>One producer of librdkafka. When it gives a request up, it raises its epoch, so that a broker which reads
/// that request late refuses it. With a fence, each round is part of a transaction.</summary>
internal sealed class Producer : IDisposable
{
    private readonly IProducerClient _client;
    private readonly ProducerThread _thread;
    private readonly TimeProvider _time;
    private bool _hasFenced;
    private bool _isInTransaction;

    /// <exception cref="SinkException">An option is invalid.</exception>
    public Producer(ClientOptions options, TimeProvider time)
    {
        (Options, Log, _time) = (options, new ClientLog(options), time);
        Batches = new PartitionBatches(options.BatchBytes, options.BatchMessages);
        _client = NativeClient.TryCreate(options, Log, Batches)
            ?? (IProducerClient)new ConfluentClient(options, Log, Batches);
        _thread = new ProducerThread(_client.Poll);
    }

    public ClientOptions Options { get; }

    public ClientLog Log { get; }

    public PartitionBatches Batches { get; }

    /// <summary>Sends as much of a round as its queue takes, and waits for the outcome of each message.</summary>
    /// <param name="round">What was not sent is removed from it.</param>
    /// <param name="requireSession">Is called before each step that another capture could suffer from.</param>
    /// <param name="cancel">Leaves messages on their way.</param>
    /// <exception cref="KafkaException">The transaction has failed, and with it the producer.</exception>
    /// <exception cref="SinkException">The session has ended, or transactions could not be initialized.</exception>
    public Task SendAsync(List<Parcel> round, Action requireSession, CancellationToken cancel) =>
        RunAsync(() => Send(round, requireSession, cancel));

    /// <summary>Commits the rounds that were sent since the last commit.</summary>
    /// <inheritdoc cref="SendAsync" path="/exception"/>
    public Task CommitAsync(Action requireSession) => RunAsync(() =>
    {
        requireSession();
        _client.CommitTransaction(Options.Expiry);
        _isInTransaction = false;
    });

    /// <summary>The partitions of each topic. The producer asks itself, so that it knows all that it is told to use.
    /// </summary>
    /// <exception cref="KafkaException">No broker answers.</exception>
    public async Task<Dictionary<string, int>> PartitionsAsync()
    {
        Dictionary<string, int> counts = [];
        await _thread.RunAsync(() => counts = _client.ReadPartitionCounts(Limits.SlowSink)).ConfigureAwait(false);
        return counts;
    }

    /// <summary>Frees consumers that wait behind an open transaction, and disposes the producer. It blocks.</summary>
    public void Abort()
    {
        // Polling ends first, so that an error of the abort does not replace the cause in the log.
        _thread.Dispose();
        try
        {
            _client.AbortTransaction(Limits.StatusInterval);
        }
        catch (KafkaException)
        {
            // The next producer aborts it, or the transaction's time-out.
        }
        finally
        {
            _client.Dispose();
        }
    }

    /// <summary>Drops what is still queued.</summary>
    public void Dispose()
    {
        _thread.Dispose();
        _client.Dispose();
    }

    private Task RunAsync(Action call) => _thread.RunAsync(() =>
    {
        try
        {
            call();
        }
        catch (KafkaException failure)
        {
            // The log gets the errors that explain the failure.
            _client.Poll();
            if (Options.HasFence && !_hasFenced)
            {
                throw Refusals.OfFence(failure.Error, Log);
            }

            throw;
        }
    });

    private void Send(List<Parcel> round, Action requireSession, CancellationToken cancel)
    {
        if (Options.HasFence && !_isInTransaction)
        {
            // Not grouped: partitions that get their first message late would join in a further round trip.
            Begin(requireSession);
        }
        else
        {
            Batches.Group(round);
        }

        int sent = QueueAll(round, requireSession);
        round.RemoveRange(sent, round.Count - sent);
        do
        {
            cancel.ThrowIfCancellationRequested();
        }
        while (!_client.Flush(ProducerThread.PollInterval));

        Batches.Settle(round);
    }

    private void Begin(Action requireSession)
    {
        if (!_hasFenced)
        {
            requireSession();
            _client.InitTransactions(Limits.Connect);
            _hasFenced = true;
        }

        _client.BeginTransaction();
        _isInTransaction = true;
    }

    /// <returns>How many messages were queued or refused; at least one.</returns>
    private int QueueAll(List<Parcel> round, Action requireSession)
    {
        Dictionary<string, Error> refusedTopics = new(StringComparer.Ordinal);
        (long began, TimeSpan limit) = (_time.GetTimestamp(), Options.Linger / 2);
        for (int at = 0; at < round.Count; at++)
        {
            requireSession();
            if (at > 0 && _time.GetElapsedTime(began) > limit)
            {
                // The process has stalled, and the first batches may have left without a flush.
                return at;
            }

            // A topic can become available at any moment, and this message must not overtake a refused one.
            Parcel parcel = round[at];
            parcel.Failure = refusedTopics.GetValueOrDefault(parcel.Topic) ?? _client.Queue(parcel);
            if (parcel.Failure?.Code is ErrorCode.Local_QueueFull || Refusals.IsTooLarge(parcel.Failure))
            {
                // It begins the next round, where the queue is empty and the refusal can only be its own.
                return Math.Max(at, 1);
            }

            if (parcel.Failure is not null)
            {
                refusedTopics[parcel.Topic] = parcel.Failure;
            }
        }

        return round.Count;
    }
}
