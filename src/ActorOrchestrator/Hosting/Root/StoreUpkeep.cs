using System.Diagnostics;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Repeats the leader's tasks that keep etcd from filling: compaction, and the expiry of command ids. None
/// needs a fence, so a task that outlasts a leadership term does no harm.</summary>
internal sealed class StoreUpkeep : IDisposable
{
    private const string Code = "AO-JOB-0305";

    private static readonly TimeSpan CompactionCheck = TimeSpan.FromSeconds(1);

    // Longer than a request is repeated: an id is deleted only if the round before has seen its revision.
    private static readonly TimeSpan ExpiryInterval = TimeSpan.FromSeconds(10);

    private readonly CancellationTokenSource _stopping = new();
    private readonly ICarrier _carrier;
    private readonly OrchestratorSetting _setting;
    private readonly RootState _state;
    private readonly StoreQuota _quota;
    private readonly IdExpiryClient _ids;
    private readonly LeasedIdClient _leasedIds;
    private readonly Dictionary<string, RetryBoard.Streak> _streaks = new(StringComparer.Ordinal);
    private long _lastRevision;
    private object? _publishedIn;

    public StoreUpkeep(ICarrier carrier, OrchestratorSetting setting, RootState state)
    {
        _carrier = carrier;
        _setting = setting;
        _state = state;
        InboxKeys keys = new JobKeys(setting.Reserved.Root).Inbox;
        var store = new EtcdCommitStore(setting.Etcd);
        _quota = new StoreQuota(store, keys.Quota, setting.Options.Advanced.AssumedQuotaBytes);
        _ids = new IdExpiryClient(store, keys, new EntityInboxKeys(keys.Root));
        _leasedIds = new LeasedIdClient(setting.Etcd, keys);
    }

    private bool PlacesJobs => _state.IsLeading || _state.IsDeputy;

    public void Begin()
    {
        if (_setting.Options.CompactionInterval is { } interval)
        {
            // Orchestrators that hold no election have no leader.
            var compaction = new CompactionClient(_setting, _quota, interval);
            _ = RunAsync(new UpkeepTask(
                "compact etcd", CompactionCheck,
                stop => compaction.RunAsync(_state.IsLeading || _state.Leader is null, stop)));
        }

        if (_setting.Options.HasJobs)
        {
            Schedule(new UpkeepTask("delete expired command ids", ExpiryInterval, ExpireIdsAsync));
        }

        Schedule(new UpkeepTask("store AssumedQuotaBytes", ExpiryInterval, _ => PublishQuotaAsync()));
    }

    /// <returns>False if the message is not about these tasks.</returns>
    public bool Handle(object message)
    {
        switch (message)
        {
            case UpkeepTask task:
                _ = RunAsync(task);
                return true;
            case Done done:
                Report(done.Task, done.Failure);
                Schedule(done.Task);
                return true;
            default:
                return false;
        }
    }

    public void Dispose()
    {
        _stopping.Cancel();
        _stopping.Dispose();
    }

    private void Schedule(UpkeepTask task) => _carrier.Remind(task.Name, task.Pause, task);

    private void Report(UpkeepTask task, StoreFailure? failure)
    {
        if (!_streaks.TryGetValue(task.Name, out RetryBoard.Streak? streak))
        {
            streak = _setting.Retries.For($"the attempt to {task.Name}");
            _streaks.Add(task.Name, streak);
        }

        if (failure is null)
        {
            streak.End();
            _setting.Jobs.Clear(Code, task.Name);
            return;
        }

        if (!failure.IsDenial && failure.Class is not ErrorClass.Permanent)
        {
            streak.Fail(failure);
            _setting.Jobs.Clear(Code, task.Name);
            return;
        }

        streak.End();
        string reason = $"the leader cannot {task.Name}: {failure.Text}";
        if (_setting.Jobs.Set(Code, task.Name, reason))
        {
            _setting.Telemetry.Jobs.Troubled(Code, reason);
        }
    }

    private async Task RunAsync(UpkeepTask task)
    {
        IPeer loop = _carrier.Self;
        CancellationToken stop = _stopping.Token;
        StoreFailure? failure = null;
        try
        {
            // Below an activity that is not recorded, polling leaves no traces.
            using Activity untraced = new Activity(nameof(StoreUpkeep)).Start();
            await task.Run(stop).ConfigureAwait(false);
        }
        catch (Exception fault)
        {
            failure = StoreFailure.Of(fault);
        }

        if (!stop.IsCancellationRequested)
        {
            loop.Tell(new Done(task, failure), loop);
        }
    }

    private async Task ExpireIdsAsync(CancellationToken stop)
    {
        if (!PlacesJobs)
        {
            return;
        }

        DateTimeOffset now = _setting.Time.GetUtcNow();
        (_lastRevision, string? damaged) = await _ids.ExpireAsync(now, _lastRevision, stop).ConfigureAwait(false);
        await _leasedIds.ExpireAsync(now, stop).ConfigureAwait(false);
        if (damaged is not null)
        {
            throw new InvalidDataException($"The key {damaged} is damaged. Delete it.");
        }
    }

    private async Task PublishQuotaAsync()
    {
        if (_state.Tenure is { } term && !ReferenceEquals(term, _publishedIn))
        {
            await _quota.PublishAsync().ConfigureAwait(false);
            _publishedIn = term;
        }
    }

    /// <param name="Run">It begins on the loop, and reads the loop's state only before it first waits.</param>
    private sealed record UpkeepTask(string Name, TimeSpan Pause, Func<CancellationToken, Task> Run) : IInnerMessage;

    private sealed record Done(UpkeepTask Task, StoreFailure? Failure) : IInnerMessage;
}
