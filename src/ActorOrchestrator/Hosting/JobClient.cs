using System.Text;
using ActorOrchestrator.Api.Keys;
using ActorOrchestrator.Deciding.Jobs;
using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Hosting;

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
    private readonly SharedTxnClient _shared;

    /// <param name="etcd">It is not disposed.</param>
    /// <param name="root">Of the orchestrator: <c>/{name}/</c>, unless <see cref="OrchestratorOptions.Root"/> is set.
    /// </param>
    /// <param name="reservedPath">See <see cref="OrchestratorOptions.ReservedPath"/>.</param>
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
        _keys = new JobKeys(new ReservedKeys(root, reservedPath).Root);
        _txns = new JobTxns(_keys);
        _shared = new SharedTxnClient(etcd, _keys.PutMarker, continuations);
    }

    /// <summary>Reads the status of the jobs, without values and checkpoints, in the order of kinds and ids.</summary>
    /// <param name="kind">Null for all kinds.</param>
    /// <param name="cancel">Cancels the read.</param>
    public Task<ImmutableArray<JobStatus>> ListAsync(string? kind = null, CancellationToken cancel = default) =>
        Guarded(mayWrite: false, async () =>
        {
            // The specs last: a job that is deleted meanwhile is left out, instead of being shown without its holder.
            Dictionary<string, KeyState> claims = await ReadAsync(_keys.Claims, kind, cancel).ConfigureAwait(false);
            Dictionary<string, KeyState> reports = await ReadAsync(_keys.Reports, kind, cancel).ConfigureAwait(false);
            Dictionary<string, KeyState> waits = await ReadAsync(_keys.Waits, kind, cancel).ConfigureAwait(false);
            Dictionary<string, KeyState> specs = await ReadAsync(_keys.Specs, kind, cancel).ConfigureAwait(false);
            return specs
                .Select(spec => new StoredJob(
                    _keys, spec.Key, spec.Value, claims.GetValueOrDefault(spec.Key),
                    reports.GetValueOrDefault(spec.Key), null).StatusOf(waits.GetValueOrDefault(spec.Key)))
                .OrderBy(job => job.Kind, StringComparer.Ordinal).ThenBy(job => job.Id, StringComparer.Ordinal)
                .ToImmutableArray();
        });

    /// <inheritdoc cref="IJobs{TValue}.GetStatusAsync"/>
    public Task<JobStatus?> GetStatusAsync(string kind, string id, CancellationToken cancel = default) =>
        Guarded(mayWrite: false, async () =>
        {
            string path = JobKeys.PathOf(kind, id);
            TxnResponse read = await SendAsync(
                new() { Success = { TxnParts.Read(_keys.Waits.At(path).Key, withValue: true), _txns.Reads(path) } },
                cancel).ConfigureAwait(false);
            var job = StoredJob.Of(_keys, path, read.Responses);
            return job.SpecKey is null ? null : job.StatusOf(StoredJob.StateOf(read.Responses[0])) with
            {
                Value = job.Spec?.Value.ToStringUtf8(),
                Checkpoint = job.Checkpoint?.ToStringUtf8(),
            };
        });

    /// <inheritdoc cref="IJobs{TValue}.PauseAsync"/>
    public Task PauseAsync(string kind, string id, CancellationToken cancel = default) =>
        ChangeAsync(kind, id, spec => spec with { Paused = true }, cancel);

    /// <inheritdoc cref="IJobs{TValue}.ResumeAsync"/>
    public Task ResumeAsync(string kind, string id, CancellationToken cancel = default) =>
        ChangeAsync(kind, id, spec => spec with { Paused = false, Finished = false }, cancel);

    /// <inheritdoc cref="IJobs{TValue}.MoveAsync" path="/summary"/>
    /// <param name="kind">Of the job.</param>
    /// <param name="id">The job.</param>
    /// <param name="member">A process that runs the kind, and has the job's labels; null lets it run anywhere.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    public async Task MoveAsync(string kind, string id, string? member, CancellationToken cancel = default)
    {
        Dictionary<string, KeyState> offers =
            await Guarded(mayWrite: false, () => ReadAsync(_keys.Offers, null, cancel)).ConfigureAwait(false);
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
            (await ReadAsync(JobKeys.PathOf(kind, id), cancel).ConfigureAwait(false)).Spec is { } spec
                ? [.. AbleToRun(kind, spec, await ReadAsync(_keys.Offers, null, cancel).ConfigureAwait(false))]
                : []);

    /// <summary>Adds a job, or gives it another value. One that has finished runs again then.</summary>
    internal Task PutAsync(string kind, string id, JobSpec wanted, CancellationToken cancel) => UpdateAsync(
        JobKeys.PathOf(kind, id),
        job => job.Spec switch
        {
            { Deleted: true } => throw Deleting(job),
            { } old => wanted with
            {
                Pin = old.Pin,
                Paused = old.Paused,
                Finished = old.Finished && old.Value == wanted.Value,
            },
            null => wanted,
        },
        cancel);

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
            string path = JobKeys.PathOf(kind, id);
            long? created = null;
            await UpdateAsync(path, Mark, cancel).ConfigureAwait(false);
            long start = time.GetTimestamp();
            for (int polls = 0; created is not null; polls++)
            {
                StoredJob job = await ReadAsync(path, cancel).ConfigureAwait(false);
                if (job.SpecKey?.CreateRevision != created || (job.ClaimKey is null
                    && (await SendAsync(_txns.Purge(path, 0, job.SpecKey), cancel).ConfigureAwait(false)).Succeeded))
                {
                    return true;
                }

                if (time.GetElapsedTime(start) >= timeout)
                {
                    throw new JobException(
                        "AO-JOB-0304", $"{kind}/{id} has not ended yet. It is removed when it has.",
                        isOutcomeUnknown: true);
                }

                await Task.Delay(Backoff.Doubled(FirstPoll, LastPoll, polls), time, cancel).ConfigureAwait(false);
            }

            return false;

            JobSpec? Mark(StoredJob job)
            {
                created ??= job.SpecKey?.CreateRevision;
                return created is null || job.SpecKey?.CreateRevision != created
                    ? null
                    : (job.Spec ?? new JobSpec()) with { Deleted = true };
            }
        });

    private static JobException Deleting(StoredJob job) =>
        new("AO-JOB-0304", $"{job.Path} is being deleted. Try again when it is gone.");

    private static async Task<T> Guarded<T>(bool mayWrite, Func<Task<T>> call)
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

    private IEnumerable<string> AbleToRun(string kind, JobSpec spec, Dictionary<string, KeyState> offers) =>
        from one in offers.OrderBy(one => one.Key, StringComparer.Ordinal)
        let offer = (one.Value.Read(_keys.Offers.Form) as Lookup<Offer>.Found)?.Value
        let ofKind = offer?.Kinds.GetValueOrDefault(kind)
        where ofKind?.Capacity >= spec.Weight && !offer.Draining && (spec.Needs ?? []).All(ofKind.Labels.Contains)
        select one.Key;

    private Task ChangeAsync(string kind, string id, Func<JobSpec, JobSpec> change, CancellationToken cancel) =>
        UpdateAsync(
            JobKeys.PathOf(kind, id),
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
            KeyState? stored = StoredJob.StateOf(answer.Responses[0]);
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

    private async Task<Dictionary<string, KeyState>> ReadAsync<T>(
        KeyFamily<string, T> family, string? kind, CancellationToken cancel)
    {
        var range = KeyRange.Prefix(
            Encoding.UTF8.GetString(family.Head) + (kind is null ? "" : $"{IdText.Escape(kind)}/"));
        Dictionary<string, KeyState> found = new(StringComparer.Ordinal);
        await foreach (RangePage page in _etcd.Kv.RangePagesAsync(range, null, cancel).ConfigureAwait(false))
        {
            foreach (KeyState state in page.Kvs.Select(KeyState.Of))
            {
                if (family.TryParse(state.Key, out string? path))
                {
                    found[path] = state;
                }
            }
        }

        return found;
    }
}
