using System.Text.Json;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Schedules;

namespace ActorOrchestrator;

/// <summary>Reads and controls the schedules of an orchestrator, from any process. Thread-safe.</summary>
/// <remarks>The container has one; with several orchestrators, it is keyed by their names. What fails throws a
/// <see cref="JobException"/>.</remarks>
public sealed class ScheduleClient
{
    private const string Kind = ScheduleDefinition.Kind;

    private readonly Lazy<Store> _store;

    /// <inheritdoc cref="JobClient(IEtcdClient, KeyPrefix, string)"/>
    public ScheduleClient(IEtcdClient etcd, KeyPrefix root, string reservedPath = ReservedKeys.DefaultPath) =>
        _store = new(new Store(etcd, new JobClient(etcd, root, reservedPath), new ReservedKeys(root, reservedPath)));

    /// <param name="find">Asked at the first use, so that services can be made before the orchestrator has started.
    /// </param>
    internal ScheduleClient(Func<OrchestratorSetting> find) =>
        _store = new(() => Store.Of(find()), LazyThreadSafetyMode.PublicationOnly);

    /// <summary>Starts a call, and advances virtual time until it has completed; null outside a simulation.</summary>
    internal Action<Func<Task>>? Simulate { get; init; }

    private JobClient Jobs => _store.Value.Jobs;

    /// <summary>Reads all schedules, in the order of their names.</summary>
    public Task<ImmutableArray<ScheduleStatus>> ListAsync(CancellationToken cancel = default) => Call(async () =>
    {
        ImmutableArray<JobStatus> jobs = await Jobs.ListAsync(Kind, cancel).ConfigureAwait(false);
        Dictionary<string, string> checkpoints =
            jobs.IsEmpty ? [with(StringComparer.Ordinal)] : await ReadCheckpointsAsync(cancel).ConfigureAwait(false);
        return jobs.Select(job => ScheduleStatuses.Of(job with { Checkpoint = checkpoints.GetValueOrDefault(job.Id) }))
            .ToImmutableArray();
    });

    /// <summary>Reads one schedule; null if there is none of that name.</summary>
    public Task<ScheduleStatus?> GetStatusAsync(string name, CancellationToken cancel = default) => Call(async () =>
        await Jobs.GetStatusAsync(Kind, name, cancel).ConfigureAwait(false) is { } job
            ? ScheduleStatuses.Of(job)
            : null);

    /// <summary>Requests an additional run, and returns when the request is stored. The run begins after the one in
    /// progress. If a run waits for its retry, that retry begins instead.</summary>
    /// <exception cref="JobException">AO-JOB-0301: there is no such schedule. AO-JOB-0341: it is paused or failed.
    /// </exception>
    public Task RunNowAsync(string name, CancellationToken cancel = default) =>
        Change(name, job => RequestAsync(job, ScheduleRunNow.TypeName, "{}"u8.ToArray(), cancel), cancel);

    /// <summary>Requests that a failed run is repeated with its <see cref="ScheduledRun.DueAt"/>, and returns when the
    /// request is stored. The run begins after the current one has ended, and is retried like any other.</summary>
    /// <param name="name">Of the schedule.</param>
    /// <param name="dueAt">Of a failed run in <see cref="ScheduleStatus.History"/>, or of the run that is failing.
    /// </param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    /// <exception cref="JobException">AO-JOB-0301: there is no such schedule. AO-JOB-0341: it is paused or failed, or
    /// has no such run.</exception>
    public Task RetryAsync(string name, DateTimeOffset dueAt, CancellationToken cancel = default) =>
        Change(name, job => RequestRetryAsync(job, dueAt, cancel), cancel);

    /// <summary>Pauses a schedule, also across deploys. A run in progress has
    /// <see cref="ScheduleOptions.StopTimeout"/> to end.</summary>
    /// <exception cref="JobException">AO-JOB-0301: there is no such schedule.</exception>
    public Task PauseAsync(string name, CancellationToken cancel = default) =>
        Change(name, _ => Jobs.PauseAsync(Kind, name, cancel), cancel);

    /// <summary>Resumes a schedule. <see cref="ScheduleOptions.Missed"/> applies to the occurrences of the pause.
    /// </summary>
    /// <exception cref="JobException">AO-JOB-0301: there is no such schedule.</exception>
    public Task ResumeAsync(string name, CancellationToken cancel = default) =>
        Change(name, _ => Jobs.ResumeAsync(Kind, name, cancel), cancel);

    /// <summary>Deletes a schedule with its history and unsent commands. A process that still has the schedule adds it
    /// again when it starts.</summary>
    /// <param name="name">Of the schedule.</param>
    /// <param name="time">The clock.</param>
    /// <param name="timeout">How long its owner is waited for. Then AO-JOB-0304 is thrown, and it is deleted later.
    /// </param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    /// <returns>False if there was no such schedule.</returns>
    public Task<bool> DeleteAsync(
        string name, TimeProvider time, TimeSpan timeout, CancellationToken cancel = default) =>
        Call(() => Jobs.DeleteAsync(Kind, name, time, timeout, cancel));

    private Task RequestRetryAsync(JobStatus job, DateTimeOffset dueAt, CancellationToken cancel)
    {
        if (!ScheduleStatuses.FailedRunsOf(ScheduleStatuses.Of(job)).Contains(dueAt))
        {
            throw new JobException("AO-JOB-0341", $"The schedule {job.Id} has no failed run for {dueAt:O}.");
        }

        byte[] body = JsonSerializer.SerializeToUtf8Bytes(new ScheduleRetry(dueAt), ScheduleJson.Default.ScheduleRetry);
        return RequestAsync(job, ScheduleRetry.TypeName, body, cancel);
    }

    private async Task RequestAsync(JobStatus job, string type, byte[] body, CancellationToken cancel)
    {
        // The request would be kept, and would surprise whoever resumes the schedule.
        if (ScheduleStatuses.IsOff(job))
        {
            throw new JobException("AO-JOB-0341", $"The schedule {job.Id} cannot run until it is resumed.");
        }

        await Jobs.EnqueueAsync(Kind, job.Id, type, body, cancel).ConfigureAwait(false);
    }

    private Task<bool> Change(string name, Func<JobStatus, Task> change, CancellationToken cancel) => Call(async () =>
    {
        JobStatus job = await Jobs.GetStatusAsync(Kind, name, cancel).ConfigureAwait(false)
            ?? throw new JobException("AO-JOB-0301", $"There is no schedule {name}.");
        await change(job).ConfigureAwait(false);
        return true;
    });

    private Task<T> Call<T>(Func<Task<T>> call)
    {
        Task<T>? simulated = null;
        Simulate?.Invoke(() => simulated = call());
        return simulated ?? call();
    }

    private async Task<Dictionary<string, string>> ReadCheckpointsAsync(CancellationToken cancel)
    {
        string prefix = new JobKeys(_store.Value.Reserved.Root).Checkpoint($"{Kind}/").ToString();
        Dictionary<string, string> found = new(StringComparer.Ordinal);
        try
        {
            await foreach (RangePage page in
                _store.Value.Etcd.Kv.RangePagesAsync(KeyRange.Prefix(prefix), null, cancel).ConfigureAwait(false))
            {
                foreach (KeyValue checkpoint in page.Kvs)
                {
                    string key = checkpoint.Key.ToStringUtf8();
                    found[key[(key.LastIndexOf('/') + 1)..]] = checkpoint.Value.ToStringUtf8();
                }
            }
        }
        catch (EtcdException failure)
        {
            throw new JobException("AO-JOB-0305", failure.Message, cause: failure);
        }

        return found;
    }

    private sealed record Store(IEtcdClient Etcd, JobClient Jobs, ReservedKeys Reserved)
    {
        // A request is stamped by the orchestrator's clock, which a test may have moved.
        public static Store Of(OrchestratorSetting setting)
        {
            var jobs = new JobClient(
                setting.Etcd, setting.Root, setting.Options.Advanced.ReservedPath, setting.Continuations)
            {
                Inboxes = JobClient.InboxesOf(setting),
            };
            return new Store(setting.Etcd, jobs, setting.Reserved);
        }
    }
}
