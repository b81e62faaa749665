using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Operations;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.DataMigration.Hosting;

/// <summary>The sources, tasks and locks of a migration cluster.</summary>
internal sealed class TasksWorkload(IEtcdClient etcd, MigrationOptions options, TimeProvider time) : IWorkload
{
    private readonly DmKeys _keys = DmKeys.Of(options.Cluster);
    private readonly MigrationOptions _options = options.WithKeyOf(() => etcd);
    private SchedulerView? _view;

    public async Task<WorkloadReport> ReadAsync(long revision, CancellationToken stop)
    {
        MigrationPicture picture = await ReadPictureAsync(revision, stop).ConfigureAwait(false);
        return TaskAlerts.ReportOf(picture, picture.Tasks);
    }

    /// <inheritdoc cref="IWorkload.ReadAsync"/>
    public async Task<MigrationPicture> ReadPictureAsync(long revision, CancellationToken stop)
    {
        if (_view?.Snapshot.Revision != revision)
        {
            Snapshot keys =
                await Snapshot.ReadAgainAsync(etcd, _keys.Root, _view?.Snapshot, stop).ConfigureAwait(false);
            _view = SchedulerView.Of(_keys, keys);
        }

        return new MigrationPicture(_view, _options, time.GetUtcNow());
    }
}
