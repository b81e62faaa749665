using System.Diagnostics;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Monitoring;

/// <summary>Brings the alerts of a cluster to a host's health check, metrics and log.</summary>
/// <remarks>Only the leader reads the workloads. It logs and exports their alerts, and stores them under its lease for
/// the others. Those look at etcd itself too, since a full one takes no such key.</remarks>
/// <param name="setting">Of the orchestrator.</param>
/// <param name="askStatus">Asks the orchestrator of this process.</param>
internal sealed class AlertMonitor(
    OrchestratorSetting setting, Func<CancellationToken, Task<OrchestratorStatus>> askStatus)
{
    // The pause is at least so many times as long as reading the workloads took.
    private const int PausePerRead = 4;

    private readonly StoredAlertsClient _stored =
        new(setting.Etcd, setting.Root, setting.Options.Advanced.ReservedPath);
    private readonly StoreStatusClient _store = new(setting.Etcd, setting.Root, setting.Time)
    {
        ReservedPath = setting.Options.Advanced.ReservedPath,
        AssumedQuotaBytes = setting.Options.Advanced.AssumedQuotaBytes,
    };

    private readonly HistoryClient _history = new(setting.Etcd, setting.Root, setting.Time);
    private readonly StoreContents _contents =
        new(new EtcdCommitStore(setting.Etcd), new JobKeys(setting.Reserved.Root).Inbox.Root, setting.Time);

    private readonly AlertBook _book = new();
    private readonly AlertTelemetry _telemetry = setting.Telemetry.Alerts;
    private readonly StoredRetryClient _storedRetry = new(setting);
    private readonly RetryBoard.Streak _failures = setting.Retries.For("updating the alerts");
    private StoreInfo _storeInfo = new([], []);
    private PolledWorkload[]? _workloads;
    private FenceToken? _term;
    private TimeSpan _readTime;
    private volatile Alert[] _alerts = [];

    /// <summary>The most urgent first. Those of other members have no text.</summary>
    public IReadOnlyList<Alert> Alerts => _alerts;

    // A cluster whose reactors all run on every member never has one.
    private bool NeedsLeader => setting.Options.Monitor.Workloads.Count > 0
        || setting.Options.Reactors.Exists(reactor => reactor.Scope is ReactorScope.Owner);

    public async Task RunAsync(TimeSpan interval, CancellationToken stop)
    {
        // Below an activity that is not recorded, polling leaves no traces.
        using Activity untraced = new Activity(nameof(AlertMonitor)).Start();
        while (!stop.IsCancellationRequested)
        {
            TimeSpan pause = _readTime * PausePerRead > interval ? _readTime * PausePerRead : interval;
            try
            {
                await Task.Delay(pause, setting.Time, stop).ConfigureAwait(false);
                await PollAsync(stop).ConfigureAwait(false);
                _failures.End();
            }
            catch (Exception failure) when (stop.IsCancellationRequested || failure is ObjectDisposedException)
            {
                break; // The host has ended, or has disposed of the client.
            }
            catch (Exception failure) when (failure is EtcdException or TimeoutException)
            {
                _failures.Fail(StoreFailure.Of(failure));
                _telemetry.NotPolled(failure.Message);
            }
            catch (Exception failure)
            {
                if (_alerts is not [var only] || only != StoredAlertsClient.Unknown)
                {
                    _telemetry.NotComputed(StoredAlertsClient.Unknown.Code!, failure);
                }

                _alerts = [StoredAlertsClient.Unknown];
            }
        }

        EndTerm();
        _telemetry.Export([], []);
    }

    private async Task PollAsync(CancellationToken stop)
    {
        OrchestratorStatus status = await askStatus(stop).ConfigureAwait(false);
        if (status.Phase is OrchestratorPhase.Draining or OrchestratorPhase.Stopped)
        {
            EndTerm();
            _telemetry.Export([], []);
            return;
        }

        _storeInfo = await _store.ReadAsync(_storeInfo, stop).ConfigureAwait(false);
        StoredAlertList? stored = null;
        List<Alert> found = [];
        try
        {
            stored = await _stored.ReadAsync(stop).ConfigureAwait(false);
        }
        catch (EtcdException failed)
        {
            found.Add(StoreAlerts.Unreadable(failed.Code, StoreAlerts.TextOf(failed)));
        }

        // Followers observe the history too, so that its alert survives a change of the leader.
        if (stored is not null && setting.Options.CompactionInterval is null)
        {
            bool isUncompacted =
                await _history.IsUncompactedAsync(_storeInfo, stored.Revision, stop).ConfigureAwait(false);
            _storeInfo = _storeInfo with { IsUncompacted = isUncompacted };
        }

        StoreUsage? full = stored is not null && _storeInfo.Usage is { IsNearlyFull: true } ? _storeInfo.Usage : null;
        string? contents = full is null ? null : await _contents.DescribeAsync(full).ConfigureAwait(false);
        _storeInfo = _storeInfo with { Contents = contents };
        DateTimeOffset now = setting.Time.GetUtcNow();
        found.AddRange(StoreAlerts.Of(_storeInfo, isReadable: stored is not null, now));
        found.AddRange(MemberAlerts.Of(setting.MemberId, status.Troubles, status.Trees, now));
        if (setting.Board.Token is { } term)
        {
            await LeadAsync(new WorkloadReport([.. found]), stored, term, stop).ConfigureAwait(false);
        }
        else
        {
            Follow(found, stored, status);
        }

        if (stored is not null)
        {
            await _storedRetry.UpdateAsync(stop).ConfigureAwait(false);
        }
    }

    private void EndTerm()
    {
        foreach (PolledWorkload workload in _workloads ?? [])
        {
            workload.Dispose();
        }

        (_term, _workloads, _readTime) = (null, null, TimeSpan.Zero);
    }

    private void Follow(List<Alert> found, StoredAlertList? stored, OrchestratorStatus status)
    {
        EndTerm();

        // Without etcd nobody knows of a leader, and it is etcd that has to be named.
        if (stored is not null && status.Leader is null && NeedsLeader)
        {
            found.Add(MemberAlerts.NoLeader(setting.Root.Text));
        }

        ImmutableArray<Alert> ofLeader = stored?.Alerts ?? [];
        (Alert[] begun, Alert[] ended) = _book.Take([.. AlertList.WithoutEchoes(found, [.. found, .. ofLeader])]);
        _alerts = [.. _book.Raised.Concat(ofLeader).DistinctBy(AlertBook.IdOf).OrderBy(alert => alert.Severity)];

        // The leader knows neither this member's certificate nor, without HTTP, its troubles. Those log themselves.
        _telemetry.Export([.. _book.Raised.Where(alert => alert.Area is Area.Member || IsOwnCertificate(alert))], []);
        _telemetry.Log([.. begun.Where(IsOwnCertificate)], [.. ended.Where(IsOwnCertificate)]);

        static bool IsOwnCertificate(Alert alert) => alert.Subject is StoreAlerts.ClientCertificate;
    }

    private async Task LeadAsync(WorkloadReport own, StoredAlertList? stored, FenceToken term, CancellationToken stop)
    {
        if (_workloads is null)
        {
            _book.Take([]); // Most of what this process has raised as a follower was never logged.
        }

        if (_workloads is null || _term != term)
        {
            EndTerm();
            _term = term;
            IEnumerable<IWorkload> others = setting.Options.Monitor.Workloads
                .Select(create => create(setting.Etcd, setting.Time, setting.Services));
            var jobs = new JobsWorkload(
                setting.Etcd, new JobKeys(setting.Reserved.Root), InboxLimits.Of(setting.Options), term, setting.Time);
            _workloads = [.. others.Append(jobs).Select(workload => new PolledWorkload(workload, _telemetry))];
        }

        if (stored is not null)
        {
            // The jobs are last, and do not count: only their first read is slow, and readers rely on their summary.
            await Task.WhenAll(
                PollTimedAsync(_workloads[..^1], stored.Revision, stop),
                _workloads[^1].PollAsync(stored.Revision, stop)).ConfigureAwait(false);
        }

        DateTimeOffset now = setting.Time.GetUtcNow();
        WorkloadReport[] reports = [own, .. _workloads.Select(workload => workload.Report)];
        (Alert[] begun, Alert[] ended) = _book.Take(AlertList.Of(reports, now));
        _alerts = [.. _book.Raised];
        _telemetry.Export(_book.Raised, reports);
        _telemetry.Log(begun, ended);
        if (stored is not null)
        {
            await _stored.UpdateAsync(stored, _book.Raised, term.LeaseId, now, stop).ConfigureAwait(false);
        }
    }

    private async Task PollTimedAsync(PolledWorkload[] workloads, long revision, CancellationToken stop)
    {
        TimeSpan began = setting.Now;
        await Task.WhenAll(workloads.Select(workload => workload.PollAsync(revision, stop))).ConfigureAwait(false);
        _readTime = setting.Now - began;
    }

    /// <summary>A workload that cannot be read keeps its last alerts, and does not hide those of the others.</summary>
    private sealed class PolledWorkload(IWorkload workload, AlertTelemetry telemetry) : IDisposable
    {
        private WorkloadReport _last = WorkloadReport.Empty;
        private Alert? _failure;

        public WorkloadReport Report => _failure is null ? _last : _last with { Alerts = _last.Alerts.Add(_failure) };

        public async Task PollAsync(long revision, CancellationToken stop)
        {
            try
            {
                (_last, _failure) = (await workload.ReadAsync(revision, stop).ConfigureAwait(false), null);
            }
            catch (Exception failure) when (!stop.IsCancellationRequested && failure is not ObjectDisposedException)
            {
                _failure = AlertOf(failure);
            }
        }

        public void Dispose() => (workload as IDisposable)?.Dispose();

        private Alert? AlertOf(Exception failure)
        {
            switch (failure as EtcdException ?? (failure as JobException)?.InnerException)
            {
                // A login for tasks need not be able to read feeds, and that is no fault of the cluster.
                case EtcdException { Status: GrpcStatusCode.PermissionDenied }:
                    telemetry.NotPolled(failure.Message);
                    return null;
                case EtcdException failed:
                    return StoreAlerts.Unreadable(failed.Code, StoreAlerts.TextOf(failed));
                default:
                    Alert unknown =
                        StoredAlertsClient.Unknown with { Text = $"Some alerts are missing: {failure.Message}" };
                    if (unknown != _failure)
                    {
                        telemetry.NotComputed(unknown.Code!, failure);
                    }

                    return unknown;
            }
        }
    }
}
