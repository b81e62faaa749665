using System.Collections.Concurrent;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Hosting;

/// <summary>Deletes expired jobs and removed schedules for the leader. Thread-safe.</summary>
internal sealed class JobCleanupClient : IJobCleanup
{
    private const int MaxWarnings = 100_000;

    private readonly OrchestratorSetting _setting;
    private readonly JobKeys _keys;
    private readonly SharedTxnClient _shared;
    private readonly RetryBoard.Streak _failures;
    private readonly ConcurrentDictionary<string, bool> _inFlight = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _warnings = new(StringComparer.Ordinal);

    public JobCleanupClient(OrchestratorSetting setting)
    {
        _setting = setting;
        _keys = new JobKeys(setting.Reserved.Root);
        _shared = new SharedTxnClient(new EtcdCommitStore(setting.Etcd), _keys.PutMarker, setting.Continuations);
        _failures = setting.Retries.For("deleting finished jobs", JobExpiry.MaxRetryDelay);
    }

    public void Expire(string path, KeyState spec) => _ = RunAloneAsync(path, () => ExpireAsync(path, spec));

    public void DeleteSchedule(string name) =>
        _ = RunAloneAsync(JobAddress.Of(ScheduleDefinition.Kind, name), () => DeleteScheduleAsync(name));

    private async Task RunAloneAsync(string path, Func<Task> delete)
    {
        if (!_inFlight.TryAdd(path, true))
        {
            return;
        }

        try
        {
            await delete().ConfigureAwait(false);
        }
        finally
        {
            _inFlight.TryRemove(path, out _);
        }
    }

    // An enqueue requires the spec, and this requires an empty inbox. So whichever commits second fails.
    private async Task ExpireAsync(string path, KeyState spec)
    {
        KeyRange entries = _keys.Inbox.Entries(path);
        TxnRequest purge = new JobTxns(_keys).Purge(path, token: 0, spec);
        purge.Compare.Add(Guard.ModRevision(entries).LessThan(1));
        purge.Failure.Add(TxnParts.Count(entries));
        try
        {
            TxnResponse answer = await _shared.SendAsync(spec.Key, purge, CancellationToken.None).ConfigureAwait(false);
            _failures.End();
            if (!answer.Succeeded && answer.Responses[^1].ResponseRange.Count > 0)
            {
                WarnOnce(JobAlerts.KeptCode, $"the finished job {path} is kept until its inbox is empty");
            }
        }
        catch (EtcdException failure)
        {
            _failures.Fail(StoreFailure.Of(failure));
        }
    }

    private async Task DeleteScheduleAsync(string name)
    {
        var schedules = new ScheduleClient(() => _setting);
        try
        {
            if (await schedules.GetStatusAsync(name).ConfigureAwait(false) is { } schedule
                && await schedules.DeleteAsync(name, _setting.Time, _setting.ForwardTimeout).ConfigureAwait(false))
            {
                _setting.Telemetry.Schedules.Deleted(name, schedule.UnsentCommands);
            }
        }
        catch (JobException failure)
        {
            _setting.Telemetry.Schedules.NotDeleted(failure.Code, name, failure);
        }
    }

    private void WarnOnce(string code, string reason)
    {
        if (!_warnings.TryAdd(reason, true))
        {
            return;
        }

        _setting.Telemetry.Jobs.Troubled(code, reason);
        if (_warnings.Count > MaxWarnings)
        {
            _warnings.Clear();
        }
    }
}
