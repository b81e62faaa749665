namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Gives a batch its messages, and these their schema ids. Thread-safe.</summary>
internal sealed class BatchEncoder(SinkContext context) : IDisposable
{
    private readonly ParcelMaker _parcels = new(context.Spec);
    private readonly SchemaIds[] _registries = SchemaIds.For(context.Spec.Debezium);
    private readonly Lock _gate = new();

    public Task CheckRegistriesAsync(CancellationToken cancel) =>
        Task.WhenAll(_registries.Select(registry => registry.CheckAsync(cancel)));

    public List<Parcel> Encode(QueuedBatch batch)
    {
        lock (_gate)
        {
            return _parcels.ParcelsOf(batch.Changes.Span, context.Time.GetUtcNow(), batch.Values);
        }
    }

    /// <summary>Waits for the encoding, and adds what needs a schema registry.</summary>
    public async Task<List<Parcel>> CompleteAsync(QueuedBatch batch, CancellationToken cancel)
    {
        List<Parcel> parcels = await batch.Encoding.ConfigureAwait(false);
        foreach (SchemaIds registry in _registries)
        {
            await registry.StampAsync(parcels, cancel).ConfigureAwait(false);
        }

        return parcels;
    }

    /// <inheritdoc cref="ParcelMaker.TryCut"/>
    public bool TryCut(Parcel parcel)
    {
        lock (_gate)
        {
            return _parcels.TryCut(parcel, context.Time.GetUtcNow());
        }
    }

    public void Dispose() => Array.ForEach(_registries, registry => registry.Dispose());
}
