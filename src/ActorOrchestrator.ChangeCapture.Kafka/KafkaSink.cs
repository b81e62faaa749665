using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Queues batches in a window, which is sent in the background. A write waits for the oldest batch, and a
/// repeated write continues with what the brokers do not have (decision 0057).</summary>
internal sealed class KafkaSink : IBuiltInSink, IQueueingSink, IComparingSink
{
    private readonly SinkContext _context;
    private readonly ClientOptions _options;
    private readonly BatchEncoder _encoder;
    private readonly SendWindow _window;
    private readonly RoundSender _sender;
    private bool _hasFailed;

    private KafkaSink(SinkContext context, ProducerShelf shelf)
    {
        (_context, _options, _encoder) = (context, new ClientOptions(context), new BatchEncoder(context));
        _window = new SendWindow(context.Spec.Sink.WindowBytes, () => context.Answered(0));
        _sender = new RoundSender(context, _options, shelf, _window, _encoder);
    }

    public int LeastChanges => Limits.FirstChunkRows;

    /// <summary>On a slow link, small batches let the checkpoint advance, and a stop end in time.</summary>
    public int BatchWeight =>
        (int)Math.Clamp(_sender.AllowedBytes / Limits.WeightBytes, LeastChanges, Limits.BatchChanges);

    public Task Room => _window.Room;

    /// <summary>Makes the sinks of one capture.</summary>
    public static Func<SinkContext, IChangeSink> Factory()
    {
        var shelf = new ProducerShelf();
        return context => new KafkaSink(context, shelf);
    }

    public void Enqueue(ReadOnlyMemory<Change> batch)
    {
        var queued = new QueuedBatch(batch);
        _window.Add(queued, () => _encoder.Encode(queued));
    }

    public bool TryWithdrawNewest() => _window.TryWithdrawNewest();

    public async ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel)
    {
        if (_window.Oldest is null)
        {
            Enqueue(batch);
        }

        if (_window.Oldest is not { } oldest || !oldest.Changes.Equals(batch))
        {
            throw new InvalidOperationException("Batches must be written in the order in which they were queued.");
        }

        if (_hasFailed)
        {
            _window.Retry(oldest);
        }

        _hasFailed = true;
        try
        {
            await oldest.Outcome.Task.WaitAsync(cancel).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            _sender.Stop();
            throw;
        }

        _hasFailed = false;
        _sender.Written(oldest);
        _window.RemoveOldest();
        oldest.Values?.Release();
    }

    public async Task<ImmutableArray<Finding>> CheckAsync(
        ImmutableArray<QualifiedName> tables, CancellationToken cancel)
    {
        // Only to have its options judged: it fences nobody before it sends.
        await Blocking.RunAsync(() => new Producer(_options, _context.Time).Dispose()).ConfigureAwait(false);
        await _encoder.CheckRegistriesAsync(cancel).ConfigureAwait(false);
        var cluster = new Cluster(_options);
        await using (cluster.ConfigureAwait(false))
        {
            return await new ClusterCheck(cluster, _context.Spec, _options, _context.Time).RunAsync(tables, cancel)
                .ConfigureAwait(false);
        }
    }

    public Task<SwitchResult> CompareAsync(TableLookup source, CancellationToken cancel) =>
        new TopicComparison(_context, _options, source).RunAsync(cancel);

    public async ValueTask DisposeAsync()
    {
        await _sender.DisposeAsync().ConfigureAwait(false);
        _encoder.Dispose();
    }
}
