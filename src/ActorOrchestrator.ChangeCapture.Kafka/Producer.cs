using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>One producer of librdkafka. When it gives a request up, it raises its epoch, so that a broker which reads
/// that request late refuses it. With a fence, each round is part of a transaction.</summary>
internal sealed class Producer : IDisposable
{
    private readonly IProducerClient _client;
    private readonly ProducerThread _thread;
    private readonly RoundPump _pump;
    private bool _hasFenced;
    private bool _isInTransaction;

    /// <exception cref="SinkException">An option is invalid.</exception>
    public Producer(ClientOptions options, TimeProvider time)
    {
        (Options, Log) = (options, new ClientLog(options));
        var counts = new PartitionCounts();

        // A transaction keeps the order by itself, and the limit would apply to a whole topic.
        PartitionBatches batches = options is { HasFence: true, ChoosesPartitions: false }
            ? new(long.MaxValue, int.MaxValue, null)
            : new(options.BatchBytes, options.BatchMessages, options.ChoosesPartitions ? counts : null);
        _client = NativeClient.TryCreate(options, Log, counts, batches.Reported)
            ?? (IProducerClient)new ConfluentClient(options, Log, counts, batches.Reported);
        _pump = new RoundPump(_client, batches, counts, options, time);
        _thread = new ProducerThread(_client.Poll);
    }

    public ClientOptions Options { get; }

    public ClientLog Log { get; }

    /// <summary>Sends a round, and waits for the outcomes. It stops early if a message fails or the link is slow.
    /// </summary>
    /// <param name="round">It may overlap one earlier round.</param>
    /// <param name="requireSession">Is called before each step that another capture could suffer from.</param>
    /// <param name="cancel">Leaves messages on their way.</param>
    /// <exception cref="KafkaException">The transaction has failed, and with it the producer.</exception>
    /// <exception cref="SinkException">The session has ended, or transactions could not be initialized.</exception>
    public Task SendAsync(Round round, Action requireSession, CancellationToken cancel)
    {
        _pump.Add(round);
        return RunAsync(() => Send(round, requireSession, cancel));
    }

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
        _pump.Close();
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
        _pump.Close();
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

    private void Send(Round round, Action requireSession, CancellationToken cancel)
    {
        // An overlapping round joins the transaction of the one before it.
        bool beginsTransaction = Options.HasFence && !_isInTransaction && !round.Overlaps;
        if (beginsTransaction)
        {
            Begin(requireSession);
        }
        else if (Options.HasFence && !_isInTransaction)
        {
            throw new SinkException("The Kafka transaction could not begin.");
        }

        _pump.Run(round, beginsTransaction, requireSession, cancel);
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
}
