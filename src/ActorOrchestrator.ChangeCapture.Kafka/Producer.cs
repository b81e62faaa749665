using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>One producer of librdkafka. When it gives a request up, it raises its epoch, so that a broker which reads
/// that request late refuses it. With a fence, it sends in transactions.</summary>
internal sealed class Producer : IDisposable
{
    private readonly IProducerClient _client;
    private readonly ProducerThread _thread;
    private readonly RoundPump _pump;
    private readonly PartitionBatches _batches;

    /// <exception cref="SinkException">An option is invalid.</exception>
    public Producer(ClientOptions options, TimeProvider time)
    {
        (Options, Log) = (options, new ClientLog(options));
        var counts = new PartitionCounts();

        // A transaction keeps the order by itself, and the limit would apply to a whole topic.
        _batches = options is { HasFence: true, ChoosesPartitions: false }
            ? new(long.MaxValue, int.MaxValue, null)
            : new(options.BatchBytes, options.BatchMessages, options.ChoosesPartitions ? counts : null);
        _client = NativeClient.TryCreate(options, Log, counts, _batches.Reported)
            ?? (IProducerClient)new ConfluentClient(options, Log, counts, _batches.Reported);
        _pump = new RoundPump(_client, _batches, counts, options, time);
        Log.Throttled = _pump.Throttled;
        _thread = new ProducerThread(_client.Poll);
    }

    public ClientOptions Options { get; }

    public ClientLog Log { get; }

    public string ClientName => _client is NativeClient
        ? "librdkafka directly"
        : "the producer of Confluent.Kafka, which is slower";

    /// <summary>Sends a round, and waits for the outcomes. It stops early if a message fails.</summary>
    /// <param name="round">It may get further messages; call <see cref="EndWait"/> then.</param>
    /// <param name="requireSession">Is called before each step that another capture could suffer from.</param>
    /// <param name="cancel">Leaves messages on their way.</param>
    /// <exception cref="KafkaException">The transaction has failed, and with it the producer.</exception>
    /// <exception cref="SinkException">The session has ended, or transactions could not be initialized.</exception>
    public Task SendAsync(Round round, Action requireSession, CancellationToken cancel) => _thread.RunAsync(() =>
    {
        try
        {
            _pump.Run(round, requireSession, cancel);
        }
        catch (KafkaException failure)
        {
            // The log gets the errors that explain the failure.
            _client.Poll();
            if (Options.HasFence && !_pump.HasFenced)
            {
                throw Refusals.OfFence(failure.Error, Log);
            }

            throw;
        }
    });

    public void EndWait() => _client.EndWait();

    /// <summary>Whether a message has failed because a topic is gone that this producer has written to. It would
    /// ignore the leaders of a new topic of that name.</summary>
    public bool HasLostTopicOf(Parcel parcel) =>
        Refusals.IsMissing(parcel.Failure) && _batches.WasWritten(parcel.Topic);

    /// <summary>The partitions of each topic. The producer asks itself, so that it knows all that it is told to use.
    /// </summary>
    /// <exception cref="KafkaException">No broker answers.</exception>
    public async Task<Dictionary<string, int>> PartitionsAsync()
    {
        Dictionary<string, int> counts = [with(StringComparer.Ordinal)];
        await _thread.RunAsync(() => counts = _client.ReadPartitionCounts(Limits.SlowSink)).ConfigureAwait(false);
        return counts;
    }

    /// <summary>Drops what is still queued, and frees consumers that wait behind an open transaction. It blocks.
    /// </summary>
    public void Dispose()
    {
        // Polling ends first, so that an error of the abort does not replace the cause in the log.
        _pump.Close();
        _thread.Dispose();
        try
        {
            if (_pump.IsInTransaction)
            {
                _client.AbortTransaction(Limits.StatusInterval);
            }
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
}
