using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Entities.States;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Entities.Projections;

/// <summary>The application's projection, without its types. What it throws is returned, unless the job is to stop.
/// </summary>
internal interface IProjectionTarget
{
    /// <param name="offset">See <see cref="ProjectionNumbering"/>.</param>
    /// <exception cref="EtcdException">etcd has failed.</exception>
    Task<ProjectionOutcome> ApplyAsync(string[] ids, long offset, CancellationToken cancel);

    Task<Exception?> SweepAsync(long revision, CancellationToken cancel);
}

/// <summary>Reads the current states of entities, and passes them to the application's projection.</summary>
/// <remarks>Each attempt reads its states anew, and gives them the revision of that read. So no state is older than one
/// that was applied before, also when a new owner repeats the changes since the checkpoint, and when a rebuild, retries
/// and new changes overlap.</remarks>
internal sealed class ProjectionTarget<TProjection, TState>(
    OrchestratorSetting setting, EntityStoreClient store, ICodec<TState> codec) : IProjectionTarget
    where TProjection : class, IProjection<TState>
{
    private const int MaxCallBytes = 4 * 1024 * 1024;
    private const int KeysPerRead = 64;

    public async Task<ProjectionOutcome> ApplyAsync(string[] ids, long offset, CancellationToken cancel)
    {
        Dictionary<string, Exception> unreadable = new(StringComparer.Ordinal);
        Queue<string[]> reads = new(ids.Chunk(KeysPerRead));
        Exception? fault = null;
        while (reads.Count > 0 && fault is null)
        {
            List<StoredRecord> records = await ReadAsync(reads, offset, cancel).ConfigureAwait(false);
            await setting.LeaveLoop();
            List<EntityChange<TState>> changes = Decode(records, unreadable);
            if (changes.Count > 0)
            {
                fault = await TryCallAsync(projection => projection.ApplyAsync(changes, cancel), cancel)
                    .ConfigureAwait(false);
            }
        }

        return new ProjectionOutcome(unreadable, fault);
    }

    public async Task<Exception?> SweepAsync(long revision, CancellationToken cancel)
    {
        await setting.LeaveLoop();
        return await TryCallAsync(projection => projection.SweepAsync(revision, cancel), cancel).ConfigureAwait(false);
    }

    /// <summary>Takes reads from the queue until their states fill one call.</summary>
    private async Task<List<StoredRecord>> ReadAsync(Queue<string[]> reads, long offset, CancellationToken cancel)
    {
        List<StoredRecord> records = [];
        long bytes = 0;
        while (bytes < MaxCallBytes && reads.TryDequeue(out string[]? ids))
        {
            var request = new TxnRequest { Success = { ids.Select(id => Op.Get(store.Keys.Record(id))) } };
            TxnResponse read = await setting.Etcd.Kv
                .TxnAsync(request, new CallOptions { Repeat = RepeatRule.Idempotent }, cancel).ConfigureAwait(false);
            foreach ((string id, ResponseOp found) in ids.Zip(read.Responses))
            {
                KeyValue? stored = found.ResponseRange.Kvs.FirstOrDefault();
                records.Add(new StoredRecord(id, stored, offset + read.Header.Revision));
                bytes += stored?.Value.Length ?? 0;
            }
        }

        return records;
    }

    private List<EntityChange<TState>> Decode(List<StoredRecord> records, Dictionary<string, Exception> unreadable)
    {
        List<EntityChange<TState>> changes = new(records.Count);
        foreach ((string id, KeyValue? stored, long revision) in records)
        {
            try
            {
                changes.Add(new StoredState(id, EntityRecord.StateOf(stored), revision).Decode(store.Kind, codec));
            }
            catch (JobException fault)
            {
                unreadable.Add(id, fault);
            }
        }

        return changes;
    }

    private async Task<Exception?> TryCallAsync(Func<TProjection, Task> call, CancellationToken cancel)
    {
        try
        {
            await CallAsync(call).ConfigureAwait(false);
            return null;
        }
        catch (Exception fault) when (!cancel.IsCancellationRequested)
        {
            return fault;
        }
    }

    // A scope that lasted as long as the job would keep a DbContext, and all rows that it has ever tracked.
    private async Task CallAsync(Func<TProjection, Task> call)
    {
        AsyncServiceScope? scope = setting.Services?.GetService<IServiceScopeFactory>()?.CreateAsyncScope();
        try
        {
            await ScopedCall.RunAsync(scope?.ServiceProvider ?? setting.Services ?? ActorProducer.NoServices, call)
                .ConfigureAwait(false);
        }
        finally
        {
            if (scope is { } own)
            {
                await own.DisposeAsync().ConfigureAwait(false);
            }
        }
    }

    /// <param name="Stored">Null if the entity has no key.</param>
    private readonly record struct StoredRecord(string Id, KeyValue? Stored, long Revision);
}
