using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;

namespace ActorOrchestrator.Entities.Projections;

/// <summary>Applies changes, and the pages of a rebuild, for as long as one watch has missed nothing.</summary>
/// <remarks>It works in rounds. A round takes the ids that have changed, and the next page of a rebuild. When each of
/// them is applied or has failed, the checkpoint moves to the end of the round, and lists the failed ones.</remarks>
internal sealed class ProjectionFollower : IAsyncDisposable
{
    // Under load, the changes of an entity within this time are applied as one.
    private static readonly TimeSpan BatchPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan BusySaves = TimeSpan.FromSeconds(1);

    // The age of the checkpoint is the lag, so it is also saved while nothing changes.
    private static readonly TimeSpan Heartbeats = TimeSpan.FromSeconds(10);

    private readonly JobInstance _job;
    private readonly EntityStoreClient _store;
    private readonly IProjectionTarget _target;
    private readonly ProjectionNumbering _numbering;
    private readonly ChangedEntities _changed;
    private readonly ProjectionBacklog _backlog;
    private readonly RetryPace _sweepPace = new();
    private ProjectionCheckpoint _checkpoint;

    // Where the current round ends, and when it was taken.
    private long _revision;
    private ProjectionRebuild? _rebuild;
    private DateTimeOffset _takenAt;

    private TimeSpan _savedAt;
    private TimeSpan _heartbeatAt;
    private TimeSpan _workedAt;
    private ProjectionFailure? _sweepFailure;
    private bool _hasMissedChanges;

    /// <param name="start">One that can be continued.</param>
    public ProjectionFollower(
        JobInstance job, EntityStoreClient store, IProjectionTarget target, ProjectionNumbering numbering,
        ProjectionCheckpoint start)
    {
        ProjectionProgress progress = start.FindStart()!;
        _job = job;
        _store = store;
        _target = target;
        _numbering = numbering;
        _checkpoint = start;
        _revision = progress.Revision;
        _rebuild = progress.Rebuild;
        _takenAt = start.CompleteAt;
        _savedAt = Setting.Now;
        _heartbeatAt = _savedAt;
        _workedAt = _savedAt;
        _backlog = new ProjectionBacklog(progress.Failed);
        _changed = new ChangedEntities(Setting, store.Keys, progress.Revision);
    }

    private OrchestratorSetting Setting => _job.Setting;

    private CancellationToken Stopping => _job.Stopping;

    private bool MayContinue => !Stopping.IsCancellationRequested && !_hasMissedChanges;

    /// <summary>Returns when the job is to stop, changes were missed, or etcd was restored.</summary>
    public async Task RunAsync()
    {
        try
        {
            while (MayContinue)
            {
                await StepAsync().ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (Stopping.IsCancellationRequested)
        {
            // The checkpoint is from before the interrupted round, so the next owner repeats that round.
        }

        if (!_hasMissedChanges && _job.IsHeld)
        {
            await SaveAsync(withHeartbeat: false).ConfigureAwait(false);
        }
    }

    public ValueTask DisposeAsync() => _changed.DisposeAsync();

    private async Task StepAsync()
    {
        if (!_backlog.HasNew)
        {
            await BeginRoundAsync().ConfigureAwait(false);
        }

        bool isBusy = _backlog.HasNew || _backlog.Failed.Count > 0;
        await ApplyAllAsync(_backlog.TakeBatch).ConfigureAwait(false);
        await ApplyAllAsync(_backlog.TakeRetry).ConfigureAwait(false);
        if (!_backlog.HasNew && !_hasMissedChanges)
        {
            await SweepIfDueAsync().ConfigureAwait(false);
            _checkpoint = _checkpoint.MoveTo(new(_revision, [.. _backlog.Failed], _rebuild), _takenAt);
        }

        await SaveIfDueAsync().ConfigureAwait(false);
        bool isNextPageDue = _rebuild is { IsListed: false } && !_backlog.HasNew;
        if (MayContinue && !isNextPageDue)
        {
            // A cancelled Task.Delay would continue on the thread pool, which a simulated cluster does not allow.
            Task pause = isBusy ? Task.Delay(BatchPause, Setting.Time, CancellationToken.None) : _changed.Arrived;
            await pause.WaitAsync(BusySaves, Setting.Time, Stopping)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    // The pages of a rebuild need not be of one revision: the watch brings whatever changes behind the last id.
    private async Task BeginRoundAsync()
    {
        ImmutableArray<string> page = [];
        if (_rebuild is { IsListed: false } rebuild)
        {
            const int Size = ProjectionBacklog.MaxBatch;
            page = await _store.ListPageAsync(Size, rebuild.After, Stopping).ConfigureAwait(false);
            _rebuild = rebuild with { After = page.LastOrDefault() ?? rebuild.After, IsListed = page.Length < Size };
        }

        if (await _changed.TakeAsync().ConfigureAwait(false) is not var (ids, revision))
        {
            _hasMissedChanges = true;
            return;
        }

        _backlog.Add(page.Union(ids, StringComparer.Ordinal));
        _revision = revision;
        if (_changed.IsLive)
        {
            _takenAt = Setting.Time.GetUtcNow();
        }
    }

    private async Task ApplyAllAsync(Func<TimeSpan, ProjectionBatch?> take)
    {
        while (MayContinue && take(Setting.Now) is { } batch)
        {
            ProjectionOutcome outcome =
                await _target.ApplyAsync(batch.Ids, _numbering.Offset, Stopping).ConfigureAwait(false);
            _workedAt = Setting.Now;
            if (outcome.Fault is { } fault && batch.Ids.Length > 1)
            {
                ReportCall(fault);
            }

            _backlog.Settle(batch, outcome, _workedAt).ForEach(Report);
            await SaveIfDueAsync().ConfigureAwait(false);
        }
    }

    private void Report(FailedState state)
    {
        const string Code = "AO-JOB-0346";
        if (state.IsFirstFailure && Setting.FailureLines.MayLog(_job.Id, Code, state.Fault))
        {
            string reason = ProjectionFailure.TextOf(state.Fault);
            string entity = $"{_store.Kind}/{state.Id}";
            Setting.Telemetry.Jobs.ProjectionStateFailed(Code, _job.Id, entity, reason, state.Fault);
        }
    }

    private void ReportCall(Exception fault)
    {
        const string Code = "AO-JOB-0339";
        if (Setting.FailureLines.MayLog(_job.Id, Code, fault))
        {
            Setting.Telemetry.Jobs.ProjectionCallFailed(Code, _job.Id, fault);
        }
    }

    // The row of a failed state may be from before the rebuild. A sweep would delete it, although its entity exists.
    private async Task SweepIfDueAsync()
    {
        bool areAllApplied = _rebuild is { IsListed: true } && _backlog.Failed.Count == 0;
        if (!areAllApplied || !MayContinue || !_sweepPace.Allows(Setting.Now))
        {
            return;
        }

        Exception? fault = await _target.SweepAsync(_rebuild!.SweepBelow, Stopping).ConfigureAwait(false);
        _workedAt = Setting.Now;
        if (fault is null)
        {
            _rebuild = null;
            _sweepFailure = null;
            return;
        }

        _sweepPace.OnFailed(_workedAt);
        _sweepFailure = new ProjectionFailure(ProjectionFailure.TextOf(fault), States: 0, Entities: []);
        ReportCall(fault);
    }

    private async Task SaveIfDueAsync()
    {
        if (!MayContinue)
        {
            return;
        }

        // One more save follows the last work, and shows that the projection has caught up.
        bool hasNews = _workedAt + BusySaves > _savedAt;
        if (Setting.Now - _heartbeatAt >= Heartbeats)
        {
            // After a restore that is not detected, the watch would wait for a revision that the store has lost.
            StoreHistory history = await StoreHistory.ReadAsync(Setting, _store.Keys, Stopping).ConfigureAwait(false);
            _hasMissedChanges = history.Epoch != _numbering.Epoch || history.Revision < _revision;
            _heartbeatAt = Setting.Now;
            if (!_hasMissedChanges)
            {
                await SaveAsync(withHeartbeat: true).ConfigureAwait(false);
            }
        }
        else if (hasNews && Setting.Now - _savedAt >= BusySaves)
        {
            await SaveAsync(withHeartbeat: false).ConfigureAwait(false);
        }
    }

    // An error may quote a state. In the job's history of failures it would outlast an erasure, so only the checkpoint
    // has it, and only until the state is applied.
    private async Task SaveAsync(bool withHeartbeat)
    {
        ProjectionCheckpoint saved = _checkpoint with { Failure = _backlog.DescribeFailure() ?? _sweepFailure };
        Task save = withHeartbeat
            ? _job.SaveAsync(saved.Encode(), new JobChanges { Writes = [_changed.Heartbeat] })
            : _job.SaveAsync(saved.Encode());
        await save.ConfigureAwait(false);
        _savedAt = Setting.Now;
    }
}
