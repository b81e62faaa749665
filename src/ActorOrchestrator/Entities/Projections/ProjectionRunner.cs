using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Entities.Projections;

/// <summary>One run of a projection's job. It continues the checkpoint, and begins a rebuild whenever changes may have
/// been missed.</summary>
internal sealed class ProjectionRunner(JobInstance job, EntityStoreClient store, IProjectionTarget target)
{
    private OrchestratorSetting Setting => job.Setting;

    public async Task RunAsync()
    {
        for (bool hasMissedChanges = false; !job.Stopping.IsCancellationRequested; hasMissedChanges = true)
        {
            (ProjectionCheckpoint start, ProjectionNumbering numbering) =
                await PrepareAsync(hasMissedChanges).ConfigureAwait(false);
            var follower = new ProjectionFollower(job, store, target, numbering, start);
            await using (follower.ConfigureAwait(false))
            {
                await follower.RunAsync().ConfigureAwait(false);
            }
        }
    }

    /// <summary>Decides whether the checkpoint can be continued, and saves that decision.</summary>
    private async Task<(ProjectionCheckpoint Start, ProjectionNumbering Numbering)> PrepareAsync(bool hasMissedChanges)
    {
        string key = store.Keys.Inbox.Projection(job.Id);
        StoreHistory history = await StoreHistory.ReadAsync(Setting, store.Keys, job.Stopping).ConfigureAwait(false);
        KeyValue? stored = await Setting.Reads.GetAsync(key).ConfigureAwait(false);
        DateTimeOffset now = Setting.Time.GetUtcNow();
        var former = ProjectionNumbering.Decode(stored?.Value);
        var numbering = ProjectionNumbering.ForStart(former, store.Kind, history.Epoch, history.Revision, now);
        var start = ProjectionCheckpoint.Decode(job.LastCheckpoint);
        bool isSameHistory = former?.Epoch == history.Epoch && former.Kind.Equals(store.Kind, StringComparison.Ordinal);
        if (start?.FindStart() is null || !isSameHistory || hasMissedChanges)
        {
            // The save below raises etcd's revision, so all states are read at later ones than this.
            var rebuild = new ProjectionRebuild(numbering.Offset + history.Revision + 1, After: null, IsListed: false);
            start = new ProjectionCheckpoint(history.Revision, start?.CompleteAt ?? now, IsRebuilding: true)
            {
                Progress = new ProjectionProgress(history.Revision, Failed: [], rebuild),
            };
            Setting.Telemetry.Jobs.ProjectionRebuilds(job.Id, store.Kind);
        }

        RequestOp put = TxnParts.Put(EtcdKey.Of(key), numbering.Encode(), lease: 0);
        await job.SaveAsync(start.Encode(), new JobChanges { Writes = [put] }).ConfigureAwait(false);
        return (start, numbering);
    }
}
