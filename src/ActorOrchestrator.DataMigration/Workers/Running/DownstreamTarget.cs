using ActorOrchestrator.DataMigration.Workers.Downstream;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>One subtask's use of a downstream in files or memory, which others share.</summary>
internal sealed class DownstreamTarget(IDownstream downstream, string task, string source) : ITarget
{
    public async ValueTask<Checkpoint> ReadCheckpointAsync(CancellationToken cancellationToken) =>
        (await downstream.ReadAsync(cancellationToken).ConfigureAwait(false)).CheckpointOf(task, source);

    public async ValueTask CommitAsync(DownstreamBatch batch, CancellationToken cancellationToken) =>
        await downstream.CommitAsync(batch, cancellationToken).ConfigureAwait(false);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
