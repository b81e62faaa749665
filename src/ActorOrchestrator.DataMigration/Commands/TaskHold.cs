using ActorOrchestrator.Campaign;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.DataMigration.Commands;

/// <summary>The hold on all tasks of a cluster after etcd was restored from a backup.</summary>
internal sealed class TaskHold(IEtcdClient etcd, DmKeys keys, TimeProvider time)
{
    private readonly RestoreClient _client = new(etcd, keys.Restore, time);

    /// <returns>The tasks that are held, by name; null if there is no hold.</returns>
    public async Task<IReadOnlyList<string>?> FindAsync(CancellationToken stop)
    {
        if (!await _client.IsHeldAsync(stop).ConfigureAwait(false))
        {
            return null;
        }

        Snapshot snapshot = await Snapshot.ReadAsync(etcd, keys.Root, stop).ConfigureAwait(false);
        return [.. snapshot.All(keys.Tasks).Select(task => task.Key)];
    }

    /// <inheritdoc cref="RestoreClient.ReleaseAsync"/>
    public Task<bool> ReleaseAsync(CancellationToken stop) => _client.ReleaseAsync(stop);
}
