using System.Security.Cryptography;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Runtime;
using Google.Protobuf;

namespace ActorOrchestrator;

/// <summary>The jobs of all kinds, for tools that run no orchestrator and know no types. Thread-safe.</summary>
/// <remarks>An application uses <see cref="IJobs{TValue}"/>, whose members say what these do. What fails throws a
/// <see cref="JobException"/>.</remarks>
public sealed class JobClient
{
    private static readonly CallOptions Idempotent = new() { Repeat = RepeatRule.Idempotent };
    private static readonly TimeSpan FirstPoll = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan LastPoll = TimeSpan.FromMilliseconds(250);

    private readonly IEtcdClient _etcd;
    private readonly JobKeys _keys;
    private readonly JobTxns _txns;
    private readonly JobListClient _lists;
    private readonly ReleaseClient _release;
    private readonly SharedTxnClient _shared;
    private readonly TaskCreationOptions _continuations;

    /// <param name="etcd">It is not disposed.</param>
    /// <param name="root">Of the orchestrator: <c>/{name}/</c>, unless <see cref="AdvancedOrchestratorOptions.Root"/>
    /// is set. </param>
    /// <param name="reservedPath">See <see cref="AdvancedOrchestratorOptions.ReservedPath"/>.</param>
    public JobClient(IEtcdClient etcd, KeyPrefix root, string reservedPath = ReservedKeys.DefaultPath)
        : this(
            etcd, root, reservedPath,
            (etcd as EtcdClient)?.Continuations ?? TaskCreationOptions.RunContinuationsAsynchronously)
    {
    }

    internal JobClient(IEtcdClient etcd, KeyPrefix root, string reservedPath, TaskCreationOptions continuations)
    {
        ArgumentNullException.ThrowIfNull(etcd);
        ArgumentNullException.ThrowIfNull(root);
        _etcd = etcd;
        var reserved = new ReservedKeys(root, reservedPath);
        _keys = new JobKeys(reserved.Root);
        _txns = new JobTxns(_keys);
        _lists = new JobListClient(etcd, _keys);
        _release = new ReleaseClient(etcd, reserved);
        _shared = new SharedTxnClient(new EtcdCommitStore(etcd) { Release = _release }, _keys.PutMarker, continuations);
        _continuations = continuations;
    }

    /// <summary>An orchestrator passes its own, so that all its kinds share commits and stamps.</summary>
    internal InboxClient Inboxes { get => LazyInitializer.EnsureInitialized(ref field!, MakeInboxClient); init; }

    internal JobKeys Keys => _keys;

    /// <summary>Null for a tool, which has no log.</summary>
    internal JobTelemetry? Telemetry { get; init; }

    /// <summary>Reads the status of the jobs, without values and checkpoints, in the order of kinds and ids.</summary>
    /// <param name="kind">Null for all kinds.</param>
    /// <param name="cancel">Cancels the read.</param>
    public Task<ImmutableArray<JobStatus>> ListAsync(string? kind = null, CancellationToken cancel = default) =>
        Guarded(mayWrite: false, () => _lists.ListAsync(kind, cancel));

    /// <summary>Reads the status of one page of jobs, without values and checkpoints, in the order of their keys.
    /// </summary>
    /// <param name="kind">Null for all kinds.</param>
    /// <param name="limit">The size of the page; at least 1. A shorter page is the last.</param>
    /// <param name="after">The last job of the previous page, which need not exist any more; null for the first page.
    /// </param>
    /// <param name="cancel">Cancels the read.</param>
    public Task<ImmutableArray<JobStatus>> ListPageAsync(
        string? kind, int limit, (string Kind, string Id)? after = null, CancellationToken cancel = default)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        return Guarded(mayWrite: false, () => _lists.ListPageAsync(kind, limit, AddressOf(after), cancel));
    }

    /// <inheritdoc cref="IJobs{TValue}.GetStatusAsync"/>
    public async Task<JobStatus?> GetStatusAsync(string kind, string id, CancellationToken cancel = default)
    {
        JobStatus? job = await ReadStatusAsync(kind, id, cancel).ConfigureAwait(false);
        bool needsStore = job is { State: JobState.Running or JobState.Waiting };
        return needsStore && await _lists.IsFullAsync(cancel).ConfigureAwait(false) ? job!.InFullStore() : job;
    }

    /// <inheritdoc cref="IJobs{TValue}.GetInboxAsync"/>
    public Task<InboxStatus?> GetInboxAsync(string kind, string id, CancellationToken cancel = default) =>
        Guarded(mayWrite: false, () => Inboxes.GetAsync(JobAddress.Of(kind, id), cancel));

    /// <summary>Reads the inboxes that are not empty, without their entries, in the order of kinds and ids.</summary>
    /// <param name="kind">Null for all kinds.</param>
    /// <param name="cancel">Cancels the read.</param>
    public Task<ImmutableArray<InboxStatus>> ListInboxesAsync(
        string? kind = null, CancellationToken cancel = default) =>
        Guarded(mayWrite: false, () => Inboxes.ListAsync(kind, cancel));

    /// <summary>Reads one page of the inboxes that are not empty, without their entries, in the order of their keys.
    /// </summary>
    /// <inheritdoc cref="ListPageAsync" path="/param"/>
    public Task<ImmutableArray<InboxStatus>> ListInboxesPageAsync(
        string? kind, int limit, (string Kind, string Id)? after = null, CancellationToken cancel = default)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        return Guarded(mayWrite: false, () => Inboxes.ListPageAsync(kind, limit, AddressOf(after), cancel));
    }

    /// <inheritdoc cref="IJobs{TValue}.RetryDeadLettersAsync" path="/summary|/returns"/>
    public Task<int> RetryDeadLettersAsync(
        string kind, string id, string? key = null, CancellationToken cancel = default) =>
        Guarded(mayWrite: true, () => Inboxes.Repairs.RetryAsync(JobAddress.Of(kind, id), key, cancel));

    /// <inheritdoc cref="IJobs{TValue}.DiscardDeadLettersAsync" path="/summary|/returns"/>
    public Task<int> DiscardDeadLettersAsync(
        string kind, string id, string? key = null, CancellationToken cancel = default) =>
        Guarded(mayWrite: true, () => Inboxes.Repairs.DiscardAsync(JobAddress.Of(kind, id), key, cancel));

    /// <inheritdoc cref="IJobs{TValue}.RetryAllDeadLettersAsync"/>
    public Task<int> RetryAllDeadLettersAsync(string kind, CancellationToken cancel = default) =>
        Guarded(mayWrite: true, () => Inboxes.ChangeAllAsync(
            kind, inbox => inbox.DeadLetters > 0, path => Inboxes.Repairs.RetryAsync(path, null, cancel), cancel));

    /// <inheritdoc cref="IJobs{TValue}.DiscardAllDeadLettersAsync"/>
    public Task<int> DiscardAllDeadLettersAsync(string kind, CancellationToken cancel = default) =>
        Guarded(mayWrite: true, () => Inboxes.ChangeAllAsync(
            kind, inbox => inbox.DeadLetters > 0, path => Inboxes.Repairs.DiscardAsync(path, null, cancel), cancel));

    /// <inheritdoc cref="IJobs{TValue}.RetryNowAsync" path="/summary|/returns"/>
    public Task<int> RetryNowAsync(string kind, string? id = null, CancellationToken cancel = default)
    {
        return Guarded(mayWrite: true, () => id is null
            ? Inboxes.ChangeAllAsync(kind, MayBeFailing, RetryAsync, cancel)
            : RetryAsync(JobAddress.Of(kind, id)));

        Task<int> RetryAsync(JobAddress path) => Inboxes.Repairs.RetryNowAsync(path, cancel);

        static bool MayBeFailing(InboxStatus inbox) => inbox.Commands > 0 || inbox.LastError is not null;
    }

    /// <inheritdoc cref="IJobs{TValue}.CancelReminderAsync"/>
    public Task<bool> CancelReminderAsync(string kind, string id, string name, CancellationToken cancel = default) =>
        Guarded(mayWrite: true, () => Inboxes.CancelReminderAsync(JobAddress.Of(kind, id), name, cancel));

    /// <summary>Stores a command that is encoded already, with the default limits.</summary>
    internal Task EnqueueAsync(string kind, string id, string typeName, byte[] body, CancellationToken cancel) =>
        Inboxes.EnqueueAsync(
            new Envelope(JobAddress.Of(kind, id), typeName, body, Ask: 0), id: null, new JobOptions(), cancel);

    /// <inheritdoc cref="IJobs{TValue}.PauseAsync"/>
    public Task PauseAsync(string kind, string id, CancellationToken cancel = default) =>
        ChangeAsync(kind, id, spec => spec with { Paused = true }, cancel);

    /// <inheritdoc cref="IJobs{TValue}.ResumeAsync"/>
    public Task ResumeAsync(string kind, string id, CancellationToken cancel = default) =>
        ChangeAsync(kind, id, spec => spec.Reopened() with { Paused = false }, cancel);

    /// <inheritdoc cref="IJobs{TValue}.RestartAsync"/>
    public Task RestartAsync(string kind, string id, CancellationToken cancel = default)
    {
        // Chosen once, so that a write whose answer was lost is not counted twice.
        long? generation = null;
        return ChangeAsync(
            kind, id, spec => spec.Reopened() with { Generation = generation ??= spec.Generation + 1 }, cancel);
    }

    /// <inheritdoc cref="IJobs{TValue}.ResetAsync(string, CancellationToken)" path="/remarks|/exception"/>
    /// <summary>Stops a job, replaces or deletes its checkpoint, and lets it run again unless it was paused, finished
    /// or failed.</summary>
    /// <param name="kind">Of the job.</param>
    /// <param name="id">The job.</param>
    /// <param name="checkpoint">As UTF-8 text, which is JSON by default; null to delete it.</param>
    /// <param name="time">The clock.</param>
    /// <param name="timeout">How long the job's holder is waited for.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    public Task ResetAsync(
        string kind, string id, string? checkpoint, TimeProvider time, TimeSpan timeout,
        CancellationToken cancel = default) =>
        ResetToAsync(kind, id, checkpoint is null ? null : ByteString.CopyFromUtf8(checkpoint), time, timeout, cancel);

    /// <summary>Cordons a process: it keeps its jobs and gets no others, until it ends or is uncordoned.</summary>
    /// <param name="member">The member id of a process that runs jobs.</param>
    /// <param name="isCordoned">False to uncordon it.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    /// <exception cref="JobException">AO-JOB-0301: there is no such process.</exception>
    public async Task CordonAsync(string member, bool isCordoned = true, CancellationToken cancel = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(member);
        Dictionary<string, KeyState> offers =
            await Guarded(mayWrite: false, () => _lists.ReadOffersAsync(cancel)).ConfigureAwait(false);
        if (!offers.TryGetValue(member, out KeyState? offer))
        {
            string all = offers.Count == 0 ? "none" : ListText.Of(offers.Keys.Order(StringComparer.Ordinal));
            throw new JobException("AO-JOB-0301", $"No process {member} runs jobs. Those that do: {all}.");
        }

        EtcdKey key = _keys.Cordon(member);
        RequestOp change = isCordoned ? TxnParts.Put(key, ByteString.Empty, offer.LeaseId) : TxnParts.Delete(key);
        await Guarded(mayWrite: true, () => SendAsync(new() { Success = { change } }, cancel)).ConfigureAwait(false);
    }

    /// <inheritdoc cref="IJobs{TValue}.MoveAsync" path="/summary"/>
    /// <param name="kind">Of the job.</param>
    /// <param name="id">The job.</param>
    /// <param name="member">A process that runs the kind, and has the job's labels; null lets it run anywhere.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    public async Task MoveAsync(string kind, string id, string? member, CancellationToken cancel = default)
    {
        Dictionary<string, KeyState> offers =
            await Guarded(mayWrite: false, () => _lists.ReadOffersAsync(cancel)).ConfigureAwait(false);
        await ChangeAsync(kind, id, Pin, cancel).ConfigureAwait(false);

        JobSpec Pin(JobSpec spec)
        {
            string[] able = [.. AbleToRun(kind, spec, offers)];
            return member is null || able.Contains(member, StringComparer.Ordinal)
                ? spec with { Pin = member }
                : throw new JobException(
                    "AO-JOB-0301",
                    $"There is no process {member} that can run {kind}/{id}. Those that can: "
                    + $"{(able.Length == 0 ? "none" : ListText.Of(able))}.");
        }
    }

    /// <summary>Reads the member ids that <see cref="MoveAsync"/> accepts for a job now; none if there is no such job.
    /// </summary>
    /// <param name="kind">Of the job.</param>
    /// <param name="id">The job.</param>
    /// <param name="cancel">Cancels the read.</param>
    public Task<ImmutableArray<string>> ListMembersAsync(string kind, string id, CancellationToken cancel = default) =>
        Guarded<ImmutableArray<string>>(mayWrite: false, async () =>
            (await ReadAsync(JobAddress.Of(kind, id), cancel).ConfigureAwait(false)).Spec is { } spec
                ? [.. AbleToRun(kind, spec, await _lists.ReadOffersAsync(cancel).ConfigureAwait(false))]
                : []);

    /// <summary>Adds a job, or gives it another value. One that has finished or failed runs again then.</summary>
    /// <param name="kind">Of the job.</param>
    /// <param name="id">The job.</param>
    /// <param name="wanted">Its value, weight and needs.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    /// <param name="options">Of the kind; they compare the stored value with the wanted one.</param>
    internal Task PutAsync(
        string kind, string id, JobSpec wanted, CancellationToken cancel, JobOptions? options = null)
    {
        return UpdateAsync(
            JobAddress.Of(kind, id),
            job => job.Spec switch
            {
                { Deleted: true } => throw Deleting(job),
                { } old => Replace(old),
                null => wanted,
            },
            cancel);

        JobSpec Replace(JobSpec old)
        {
            ByteString value = options?.Reconcile(old.Value, wanted.Value) ?? wanted.Value;
            bool isSame = value == old.Value
                || (old.Finished && options?.OnlyAddsDefaults(old.Value, wanted.Value) is true);
            JobSpec kept = isSame ? old : old.Reopened();
            return kept with { Value = value, Weight = wanted.Weight, Needs = wanted.Needs };
        }
    }

    /// <summary>Reads the recent failures of a job; they are empty if there is no such job.</summary>
    internal Task<FailureHistory> GetFailuresAsync(string kind, string id, CancellationToken cancel) =>
        Guarded(mayWrite: false, async () =>
        {
            var path = JobAddress.Of(kind, id);
            var failures = new FailureKeys(_keys, path);
            var request = new TxnRequest { Success = { Op.Get(failures.Range), _txns.Reads(path) } };
            TxnResponse read = await SendAsync(request, cancel).ConfigureAwait(false);
            return failures.Read(StoredJob.Of(_keys, path, read.Responses), read.Responses[0].ResponseRange.Kvs);
        });

    /// <inheritdoc cref="IJobs{TValue}.TryAddAsync"/>
    internal async Task<bool> TryAddAsync(string kind, string id, JobSpec wanted, CancellationToken cancel)
    {
        bool isAbsent = false;
        await UpdateAsync(JobAddress.Of(kind, id), AddIfAbsent, cancel).ConfigureAwait(false);
        return isAbsent;

        JobSpec? AddIfAbsent(StoredJob job)
        {
            isAbsent = job.SpecKey is null;
            return job.Spec is { Deleted: true } ? throw Deleting(job) : isAbsent ? wanted : null;
        }
    }

    /// <inheritdoc cref="IJobs{TValue}.WaitAsync"/>
    internal async Task<JobStatus> WaitAsync(string kind, string id, TimeProvider time, CancellationToken cancel)
    {
        for (int polls = 0; ; polls++)
        {
            try
            {
                JobStatus job = await ReadStatusAsync(kind, id, cancel).ConfigureAwait(false)
                    ?? throw new JobException("AO-JOB-0301", $"There is no job {kind}/{id}.");
                if (job.State is JobState.Finished or JobState.Failed)
                {
                    return job;
                }
            }
            catch (JobException failure) when (failure.InnerException is EtcdException cause
                && StoreFailure.Of(cause).Class is not ErrorClass.Permanent)
            {
                // The job outlives an outage of etcd, and so does the wait for it.
            }

            await Task.Delay(Backoff.Doubled(FirstPoll, 2 * LastPoll, polls), time, cancel).ConfigureAwait(false);
        }
    }

    /// <summary>Only the holder may write a checkpoint, so the job is paused until it has none.</summary>
    internal Task ResetToAsync(
        string kind, string id, ByteString? checkpoint, TimeProvider time, TimeSpan timeout,
        CancellationToken cancel) => Guarded(mayWrite: true, async () =>
        {
            ArgumentNullException.ThrowIfNull(time);
            StoredValues.RequireCheckpointSize(id, checkpoint ?? ByteString.Empty);
            bool? wasPaused = null;
            long start = time.GetTimestamp();
            for (int polls = 0; ; polls++)
            {
                await ChangeAsync(kind, id, Pause, cancel).ConfigureAwait(false);
                StoredJob job = await ReadAsync(JobAddress.Of(kind, id), cancel).ConfigureAwait(false);
                if (job is { ClaimKey: null, Spec: { Paused: true, Deleted: false } spec })
                {
                    JobSpec restored = spec with { Paused = wasPaused is true || spec.Failed is not null };
                    TxnRequest reset = _txns.Reset(job, checkpoint, restored);
                    if ((await SendAsync(reset, cancel).ConfigureAwait(false)).Succeeded)
                    {
                        return true;
                    }
                }

                if (time.GetElapsedTime(start) >= timeout)
                {
                    throw new JobException(
                        "AO-JOB-0304",
                        $"{kind}/{id} has not stopped yet. It stays paused, and keeps its checkpoint. Reset it again "
                        + "when it has stopped, and then resume it.");
                }

                await Task.Delay(Backoff.Doubled(FirstPoll, LastPoll, polls), time, cancel).ConfigureAwait(false);
            }

            JobSpec Pause(JobSpec spec)
            {
                wasPaused ??= spec.Paused;
                return spec with { Paused = true };
            }
        });

    /// <summary>Marks a job as deleted, and waits until its keys are gone. Its holder removes them, or this does when
    /// there is none.</summary>
    /// <param name="kind">Of the job.</param>
    /// <param name="id">The job.</param>
    /// <param name="time">The clock.</param>
    /// <param name="timeout">How long a holder is waited for. Then AO-JOB-0304 is thrown, and the mark stays.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    /// <returns>False if there was no such job.</returns>
    public Task<bool> DeleteAsync(
        string kind, string id, TimeProvider time, TimeSpan timeout, CancellationToken cancel = default) =>
        Guarded(mayWrite: true, async () =>
        {
            ArgumentNullException.ThrowIfNull(time);
            var path = JobAddress.Of(kind, id);
            long? created = null;
            await UpdateAsync(path, Mark, cancel).ConfigureAwait(false);
            long start = time.GetTimestamp();
            for (int polls = 0; created is not null; polls++)
            {
                StoredJob job = await ReadAsync(path, cancel).ConfigureAwait(false);
                if (job.SpecKey?.CreateRevision != created || (job.ClaimKey is null
                    && await TryPurgeAsync(job, cancel).ConfigureAwait(false)))
                {
                    break;
                }

                if (time.GetElapsedTime(start) >= timeout)
                {
                    throw new JobException(
                        "AO-JOB-0304", $"{kind}/{id} has not ended yet. It is removed when it has.",
                        isOutcomeUnknown: true);
                }

                await Task.Delay(Backoff.Doubled(FirstPoll, LastPoll, polls), time, cancel).ConfigureAwait(false);
            }

            await Inboxes.RemoveOrphanAsync(path, cancel).ConfigureAwait(false);
            return created is not null;

            JobSpec? Mark(StoredJob job)
            {
                created ??= job.SpecKey?.CreateRevision;
                return created is null || job.SpecKey?.CreateRevision != created
                    ? null
                    : (job.Spec ?? new JobSpec()) with { Deleted = true };
            }
        });

    private static JobAddress? AddressOf((string Kind, string Id)? job) =>
        job is var (kind, id) ? JobAddress.Of(kind, id) : default(JobAddress?);

    private static JobException Deleting(StoredJob job) =>
        new("AO-JOB-0304", $"{job.Path} is being deleted. Try again when it is gone.");

    internal static async Task<T> Guarded<T>(bool mayWrite, Func<Task<T>> call)
    {
        try
        {
            return await call().ConfigureAwait(false);
        }
        catch (EtcdException failure)
        {
            throw new JobException("AO-JOB-0305", failure.Message, mayWrite, failure);
        }
    }

    private async Task<bool> TryPurgeAsync(StoredJob job, CancellationToken cancel)
    {
        TxnResponse purge = await SendAsync(_txns.Purge(job.Path, 0, job.SpecKey!), cancel).ConfigureAwait(false);
        if (JobTxns.EntriesPurgedBy(purge, job.Path) is > 0 and var count)
        {
            Telemetry?.InboxDeleted("AO-JOB-0334", job.Path, count);
        }

        return purge.Succeeded;
    }

    internal static InboxClient InboxesOf(OrchestratorSetting setting) => InboxClient.Create(
        setting.Etcd, new JobInboxLayout(new JobKeys(setting.Reserved.Root)), setting.Time, setting.Encoder,
        setting.Options, setting.Continuations, new ReleaseClient(setting.Etcd, setting.Reserved));

    private InboxClient MakeInboxClient()
    {
        TimeProvider time = (_etcd as EtcdClient)?.Time ?? new EtcdClientOptions().Time;
        var encoder = new MessageEncoder(RandomNumberGenerator.GetInt32(int.MaxValue));
        return InboxClient.Create(
            _etcd, new JobInboxLayout(_keys), time, encoder, new OrchestratorOptions(), _continuations, _release);
    }

    private Task<JobStatus?> ReadStatusAsync(string kind, string id, CancellationToken cancel) =>
        Guarded(mayWrite: false, async () =>
        {
            var path = JobAddress.Of(kind, id);
            TxnResponse read = await SendAsync(
                new() { Success = { TxnParts.Read(_keys.Waits.At(path).Key, withValue: true), _txns.Reads(path) } },
                cancel).ConfigureAwait(false);
            var job = StoredJob.Of(_keys, path, read.Responses);
            return job.SpecKey is null ? null : job.StatusOf(TxnParts.StateOf(read.Responses[0])) with
            {
                Value = job.Spec?.Value.ToStringUtf8(),
                Checkpoint = job.Checkpoint?.ToStringUtf8(),
            };
        });

    private IEnumerable<string> AbleToRun(string kind, JobSpec spec, Dictionary<string, KeyState> offers) =>
        from one in offers.OrderBy(one => one.Key, StringComparer.Ordinal)
        let offer = (one.Value.Read(_keys.Offers.Form) as Lookup<Offer>.Found)?.Value
        let ofKind = offer?.Kinds.GetValueOrDefault(kind)
        where ofKind?.Capacity >= spec.Weight && !offer.Draining && (spec.Needs ?? []).All(ofKind.Labels.Contains)
        select one.Key;

    private Task ChangeAsync(string kind, string id, Func<JobSpec, JobSpec> change, CancellationToken cancel) =>
        UpdateAsync(
            JobAddress.Of(kind, id),
            job => job.Spec switch
            {
                null => throw job.Malformed ?? new JobException("AO-JOB-0301", $"There is no job {kind}/{id}."),
                { Deleted: true } => throw Deleting(job),
                var spec => change(spec),
            },
            cancel);

    /// <summary>Compare and swap. A write whose answer was lost finds its own result in the next round.</summary>
    private async Task UpdateAsync(string path, Func<StoredJob, JobSpec?> change, CancellationToken cancel)
    {
        EtcdKey key = _keys.Specs.At(path).Key;
        RequestOp read = TxnParts.Read(key, withValue: true);
        TxnResponse answer = await Guarded(
            mayWrite: false, () => _shared.SendAsync(key, new() { Success = { read } }, cancel)).ConfigureAwait(false);
        do
        {
            KeyState? stored = TxnParts.StateOf(answer.Responses[0]);
            if (change(new StoredJob(_keys, path, stored, null, null, null)) is not { } wanted
                || (JobSpec.Codec.Encode(wanted) is var bytes && bytes == stored?.Value))
            {
                return;
            }

            var swap = new TxnRequest
            {
                Compare = { TxnParts.IsAt(key, stored?.ModRevision ?? 0) },
                Success = { TxnParts.Put(key, bytes, lease: 0) },
                Failure = { read },
            };
            answer = await Guarded(mayWrite: true, () => _shared.SendAsync(key, swap, cancel)).ConfigureAwait(false);
        }
        while (!answer.Succeeded);
    }

    private async Task<StoredJob> ReadAsync(string path, CancellationToken cancel)
    {
        TxnResponse read = await SendAsync(new() { Success = { _txns.Reads(path) } }, cancel).ConfigureAwait(false);
        return StoredJob.Of(_keys, path, read.Responses);
    }

    private Task<TxnResponse> SendAsync(TxnRequest request, CancellationToken cancel) =>
        _etcd.Kv.TxnAsync(request, Idempotent, cancel).AsTask();
}
