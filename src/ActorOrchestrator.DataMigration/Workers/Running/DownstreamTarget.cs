using ActorOrchestrator.DataMigration.Workers.Downstream;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>One subtask's use of a downstream in files or memory, which others share.</summary>
internal sealed class DownstreamTarget(IDownstream downstream, string task, string source) : ITarget
{
    public long UnmatchedRows { get; private set; }

    public async ValueTask<Checkpoint> ReadCheckpointAsync(CancellationToken cancellationToken) =>
        (await downstream.ReadAsync(cancellationToken).ConfigureAwait(false)).CheckpointOf(task, source);

    public async ValueTask CommitAsync(DownstreamBatch batch, CancellationToken cancellationToken)
    {
        DownstreamBatch plain = batch.IsSafeMode ? batch with { Rows = [.. SafeChanges.Of(batch.Rows)] } : batch;
        DownstreamState after = await downstream.CommitAsync(plain, cancellationToken).ConfigureAwait(false);
        UnmatchedRows += after.UnmatchedRows;
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
