namespace ActorOrchestrator.DataMigration.Tests.Workers.Running;

/// <summary>A target as a third party writes it, on the public seams alone. It outlives its runners.</summary>
internal sealed class RecordingTarget : ITarget
{
    public BatchOptions Batching { get; set; } = new();

    public Checkpoint Checkpoint { get; set; } = Checkpoint.None;

    public List<DownstreamBatch> Batches { get; } = [];

    public Func<DownstreamBatch, Task> BeforeCommit { get; set; } = _ => Task.CompletedTask;

    public ImmutableArray<string> Warnings { get; set; } = [];

    public IEnumerable<string> Ids => Batches.SelectMany(batch => batch.Rows).Select(row => row.Values[0]);

    public IEnumerable<string> Ddls => Batches.SelectMany(batch => batch.Ddls).Select(ddl => ddl.Sql);

    public ValueTask<Checkpoint> ReadCheckpointAsync(CancellationToken cancellationToken) => new(Checkpoint);

    public async ValueTask CommitAsync(DownstreamBatch batch, CancellationToken cancellationToken)
    {
        await BeforeCommit(batch);
        Checkpoint.Admit(batch);
        Batches.Add(batch);
        Checkpoint = Checkpoint.After(batch);
    }

    public ValueTask<ImmutableArray<string>> GetWarningsAsync(
        IEnumerable<TableName> tables, CancellationToken cancellationToken) => new(Warnings);

    public ValueTask DisposeAsync() => default;
}
