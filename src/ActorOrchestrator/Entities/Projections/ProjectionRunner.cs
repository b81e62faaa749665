using ActorOrchestrator.Activations;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Entities.States;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.Entities.Projections;

/// <summary>The application's projection, without its types.</summary>
internal interface IProjectionTarget
{
    Task ApplyAsync(List<StoredState> states, CancellationToken cancel);

    Task SweepAsync(long revision, CancellationToken cancel);
}

/// <summary>One run of a projection's job.</summary>
/// <remarks>The watch only says which entities have changed. Their states are read just before they are applied, and
/// get the revision of that read. So no state is older than one that was applied before, also when a new owner repeats
/// the changes since the checkpoint, and when a rebuild and new changes overlap.</remarks>
internal sealed class ProjectionRunner(JobInstance job, string kind, IProjectionTarget target)
{
    private const int MaxBatch = 512;
    private const int MaxBatchBytes = 4 * 1024 * 1024;
    private const int KeysPerRead = 64;

    // Under load, the changes of an entity within this time are applied as one.
    private static readonly TimeSpan BatchPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan BusySaves = TimeSpan.FromSeconds(1);

    // The age of the checkpoint is the lag, so it is also saved while nothing changes.
    private static readonly TimeSpan IdleSaves = TimeSpan.FromSeconds(10);

    private readonly EntityStoreClient _store = new(job.Setting.Entities.Inboxes, kind);
    private ProjectionNumbering _numbering = null!;

    private OrchestratorSetting Setting => job.Setting;

    private EntityInboxKeys Keys => _store.Keys.Inbox;

    private CancellationToken Stopping => job.Stopping;

    private DateTimeOffset Now => Setting.Time.GetUtcNow();

    public async Task RunAsync()
    {
        for (bool hasMissedChanges = false; !Stopping.IsCancellationRequested; hasMissedChanges = true)
        {
            ProjectionCheckpoint start = await PrepareAsync(hasMissedChanges).ConfigureAwait(false);
            var changed = new ChangedEntities(Setting, _store.Keys, start.Revision);
            await using (changed.ConfigureAwait(false))
            {
                if (!start.IsRebuilding || await TryRebuildAsync(changed, start.Revision).ConfigureAwait(false))
                {
                    await FollowAsync(changed, start with { IsRebuilding = false }).ConfigureAwait(false);
                }
            }
        }
    }

    /// <summary>Decides whether the checkpoint can be continued.</summary>
    private async Task<ProjectionCheckpoint> PrepareAsync(bool hasMissedChanges)
    {
        long epoch = await ReadEpochAsync().ConfigureAwait(false);
        RangeResponse read = await Setting.Reads.ReadAsync(Keys.Projection(job.Id)).ConfigureAwait(false);
        var former = ProjectionNumbering.Decode(read.Kvs.FirstOrDefault()?.Value);
        var saved = ProjectionCheckpoint.Decode(job.LastCheckpoint);
        bool isSameHistory = former?.Epoch == epoch && former.Kind.Equals(kind, StringComparison.Ordinal);
        if (saved is { IsRebuilding: false } && isSameHistory && !hasMissedChanges)
        {
            _numbering = former!;
            return saved;
        }

        _numbering = ProjectionNumbering.ForRebuild(former, kind, epoch, read.Header.Revision, Now);
        var start = new ProjectionCheckpoint(read.Header.Revision, saved?.CompleteAt ?? Now, IsRebuilding: true);
        RequestOp put = TxnParts.Put(EtcdKey.Of(Keys.Projection(job.Id)), _numbering.Encode(), lease: 0);
        await job.SaveAsync(start.Encode(), new JobChanges { Writes = [put] }).ConfigureAwait(false);
        Setting.Telemetry.Jobs.ProjectionRebuilds(job.Id, kind);
        return start;
    }

    private async Task<long> ReadEpochAsync()
    {
        // No key is below the mark, so a restore holds nothing, and only begins a new epoch.
        var guard = new RestoreGuard(EtcdKey.Of(Keys.RestoreMark), KeyPrefix.Own(Keys.RestoreMark));
        await new RestoreClient(Setting.Etcd, guard, Setting.Time).CheckAsync(Stopping).ConfigureAwait(false);
        KeyValue? mark = await Setting.Reads.GetAsync(Keys.RestoreMark).ConfigureAwait(false);
        return mark is null ? 0 : RestoreMark.Read(mark.Value).EpochOffset;
    }

    /// <param name="revision">Before the save that has begun the rebuild, so all states are read at later ones.</param>
    /// <returns>False if changes were missed.</returns>
    private async Task<bool> TryRebuildAsync(ChangedEntities changed, long revision)
    {
        ImmutableArray<string> page = [];
        do
        {
            page = await _store.ListPageAsync(MaxBatch, page.LastOrDefault(), Stopping).ConfigureAwait(false);
            if (await changed.TakeAsync().ConfigureAwait(false) is not var (ids, _))
            {
                return false;
            }

            await ApplyAsync(page.Union(ids, StringComparer.Ordinal)).ConfigureAwait(false);
        }
        while (page.Length == MaxBatch);

        await target.SweepAsync(_numbering.Offset + revision + 1, Stopping).ConfigureAwait(false);
        return true;
    }

    /// <summary>Returns when the job is to stop, changes were missed, or etcd was restored.</summary>
    private async Task FollowAsync(ChangedEntities changed, ProjectionCheckpoint reached)
    {
        TimeSpan savedAt = Setting.Now;
        TimeSpan checkedAt = savedAt;
        bool hasApplied = true;
        while (!Stopping.IsCancellationRequested && await changed.TakeAsync().ConfigureAwait(false) is var (ids, upTo))
        {
            DateTimeOffset completeAt = changed.IsLive ? Now : reached.CompleteAt;
            await ApplyAsync(ids).ConfigureAwait(false);
            reached = reached with { Revision = upTo, CompleteAt = completeAt };
            hasApplied |= ids.Length > 0;
            if (Setting.Now - checkedAt >= IdleSaves)
            {
                if (await ReadEpochAsync().ConfigureAwait(false) != _numbering.Epoch)
                {
                    return;
                }

                // Otherwise the checkpoint of a quiet kind would fall behind etcd's compaction.
                Setting.Etcd.Watch.RequestProgress();
                checkedAt = Setting.Now;
            }

            if (Setting.Now - savedAt >= (hasApplied ? BusySaves : IdleSaves))
            {
                await job.SaveAsync(reached.Encode()).ConfigureAwait(false);
                savedAt = Setting.Now;
                hasApplied = ids.Length > 0; // The next save then shows that it has caught up.
            }

            Task pause = ids.Length > 0
                ? Task.Delay(BatchPause, Setting.Time, Stopping)
                : changed.Arrived.WaitAsync(BusySaves, Setting.Time, Stopping);
            await pause.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        if (Stopping.IsCancellationRequested && job.IsHeld)
        {
            await job.SaveAsync(reached.Encode()).ConfigureAwait(false);
        }
    }

    private async Task ApplyAsync(IEnumerable<string> ids)
    {
        List<StoredState> batch = [];
        foreach (string[] some in ids.Chunk(KeysPerRead))
        {
            var request = new TxnRequest { Success = { some.Select(id => Op.Get(_store.Keys.Record(id))) } };
            TxnResponse read = await Setting.Etcd.Kv
                .TxnAsync(request, new CallOptions { Repeat = RepeatRule.Idempotent }, Stopping).ConfigureAwait(false);
            long revision = _numbering.Offset + read.Header.Revision;
            batch.AddRange(some.Zip(read.Responses, (id, found) =>
                new StoredState(id, EntityRecord.StateOf(found.ResponseRange.Kvs.FirstOrDefault()), revision)));
            if (batch.Count >= MaxBatch || batch.Sum(one => one.State?.Length ?? 0) >= MaxBatchBytes)
            {
                await target.ApplyAsync(batch, Stopping).ConfigureAwait(false);
                batch = [];
            }
        }

        if (batch.Count > 0)
        {
            await target.ApplyAsync(batch, Stopping).ConfigureAwait(false);
        }
    }
}
