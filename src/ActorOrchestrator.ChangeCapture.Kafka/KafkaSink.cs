using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Encodes batches, and has them sent. A batch that is repeated continues with what the brokers do not have.
/// While the feed has a backlog, batches overlap and share transactions (decisions 0056 and 0057).</summary>
internal sealed class KafkaSink : IBuiltInSink, IPreparingSink, ICommittingSink, IComparingSink
{
    private readonly SinkContext _context;
    private readonly ClientOptions _options;
    private readonly ParcelMaker _parcels;
    private readonly SchemaIds[] _registries;
    private readonly RoundSender _sender;
    private readonly CommitSchedule _commits = new();
    private readonly Lock _encoding = new();
    private volatile EncodedBatch? _next;
    private EncodedBatch? _current;

    private KafkaSink(SinkContext context, ProducerShelf shelf)
    {
        (_context, _options) = (context, new ClientOptions(context));
        (_parcels, _registries) = (new ParcelMaker(context.Spec), SchemaIds.For(context.Spec.Debezium));
        _sender = new RoundSender(context, _options, shelf, TryCut);
    }

    public int LeastChanges => Limits.FirstChunkRows;

    public bool HasPartitions => true;

    public bool WasSparse => _sender.HadSparseRound;

    public Task Preparing => _next?.Encoding ?? Task.CompletedTask;

    public bool HasBegunNext => _next?.Unsent is not null;

    public bool NeedsCommit => _sender.HasUncommitted;

    /// <summary>Makes the sinks of one capture.</summary>
    public static Func<SinkContext, IChangeSink> Factory()
    {
        var shelf = new ProducerShelf();
        return context => new KafkaSink(context, shelf);
    }

    public void Prepare(ReadOnlyMemory<Change> batch)
    {
        _next = Encode(batch);
        _current?.NextPrepared.TrySetResult();
    }

    public ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel)
    {
        if (_current is not { Encoding.IsFaulted: false } || !_current.Changes.Equals(batch))
        {
            // If another batch was prepared, the feed has gone back to its checkpoint.
            (_current, _next) = (_next is { } next && next.Changes.Equals(batch) ? next : Encode(batch), null);
        }

        return new(Task.Run(() => OrRollBackAsync(SendAsync(_current, cancel)), cancel));
    }

    public Task CommitAsync(CancellationToken cancel) => NeedsCommit
        ? OrRollBackAsync(_sender.CommitAsync())
        : Task.FromException(new SinkException("The Kafka transaction was aborted."));

    public async Task<ImmutableArray<Finding>> CheckAsync(
        ImmutableArray<QualifiedName> tables, CancellationToken cancel)
    {
        // Only to have its options judged: it fences nobody before it sends.
        await Blocking.RunAsync(() => new Producer(_options, _context.Time).Dispose()).ConfigureAwait(false);
        await Task.WhenAll(_registries.Select(registry => registry.CheckAsync(cancel))).ConfigureAwait(false);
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
        // A change that cannot be encoded fails again when the next sink gets it.
        await Preparing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _sender.DisposeAsync().ConfigureAwait(false);
        Array.ForEach(_registries, registry => registry.Dispose());
    }

    private async Task SendAsync(EncodedBatch batch, CancellationToken cancel)
    {
        SendQueue queue = _sender.Queue;
        if (!batch.HasBegun)
        {
            if (batch.Unsent is null)
            {
                await _sender.DropAheadAsync().ConfigureAwait(false);
            }

            queue.Begin(batch.Unsent ?? batch.Complete(await CompleteAsync(batch, cancel).ConfigureAwait(false)));
            batch.HasBegun = true;
            _sender.HadSparseRound = false;
        }

        // Transforms can drop all changes of a batch.
        if (queue.IsEmpty && NeedsCommit)
        {
            await _sender.CommitAsync().ConfigureAwait(false);
        }

        while (!queue.IsEmpty)
        {
            await _sender.SendRoundAsync(() => StaysOpen(batch), round => FollowerAsync(batch, round), cancel)
                .ConfigureAwait(false);
        }

        if (!HasBegunNext)
        {
            _sender.ForgetLateRequests();
        }

        _commits.BatchWritten();
        _current = null;
        batch.Values.Release();
    }

    /// <summary>The failure is never final. If it lasts, it occurs again when no other batch depends on it.</summary>
    private async Task OrRollBackAsync(Task work)
    {
        try
        {
            await work.ConfigureAwait(false);
        }
        catch (Exception failure) when (NeedsCommit)
        {
            (_current, _next) = (null, null);
            _commits.RolledBack();
            await _sender.RollBackAsync().ConfigureAwait(false);
            throw new SinkException(
                $"A Kafka transaction has failed, and its changes will be sent again. {failure.Message}",
                innerException: failure);
        }
    }

    /// <summary>A rollback repeats whole batches, so one that is partly committed must not risk it.</summary>
    private bool StaysOpen(EncodedBatch batch) => _next is { MayShareTransaction: true } && batch.MayShareTransaction
        && (NeedsCommit || !batch.IsPartlySent)
        && _commits.MayPutOff(_context.Time.GetElapsedTime(0), isFirst: !NeedsCommit);

    /// <summary>The messages of the next batch, if it is encoded before the round ends. It is offered only once, since
    /// it may have caused a failure; and what asks a server first could fail this batch.</summary>
    private async Task<List<Parcel>?> FollowerAsync(EncodedBatch batch, Task round)
    {
        if (batch.IsBarrier || _registries is not [] || _context.Spec.HasWatermarks)
        {
            return null;
        }

        await Task.WhenAny(batch.NextPrepared.Task, round).ConfigureAwait(false);
        if (_next is not { Unsent: null, IsBarrier: false } next)
        {
            return null;
        }

        await Task.WhenAny(next.Encoding, round).ConfigureAwait(false);
        return next.Encoding.IsCompletedSuccessfully ? next.Complete(await next.Encoding.ConfigureAwait(false)) : null;
    }

    private EncodedBatch Encode(ReadOnlyMemory<Change> batch)
    {
        var values = new ByteArena();
        return new EncodedBatch(batch, values, Task.Run(() =>
        {
            lock (_encoding)
            {
                return _parcels.ParcelsOf(batch.Span, _context.Time.GetUtcNow(), values);
            }
        }));
    }

    private bool TryCut(Parcel parcel)
    {
        lock (_encoding)
        {
            return _parcels.TryCut(parcel, _context.Time.GetUtcNow());
        }
    }

    /// <summary>Adds what needs a server: the schema ids, and a watermark's copy for each partition.</summary>
    private async Task<List<Parcel>> CompleteAsync(EncodedBatch batch, CancellationToken cancel)
    {
        List<Parcel> parcels = await batch.Encoding.ConfigureAwait(false);
        foreach (SchemaIds registry in _registries)
        {
            await registry.StampAsync(parcels, cancel).ConfigureAwait(false);
        }

        return _context.Spec.HasWatermarks ? await _sender.SpreadAsync(parcels).ConfigureAwait(false) : parcels;
    }
}
