using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;
using KeysByPath = System.Collections.Generic.Dictionary<string, ActorOrchestrator.KeyState>;

namespace ActorOrchestrator.Jobs;

/// <summary>Reads lists of jobs, whole or in pages. Thread-safe.</summary>
internal sealed class JobListClient(IEtcdClient etcd, JobKeys keys)
{
    private const int MaxSpecsAtOnce = 1_000;

    public async Task<ImmutableArray<JobStatus>> ListAsync(string? kind, CancellationToken cancel)
    {
        // The specs last: a job that is deleted meanwhile is left out, instead of being shown without its holder.
        Func<string, KeyRange> rangeOf = prefix => JobRanges.Of(prefix, kind);
        Func<string, KeyState, JobStatus> statusOf =
            await ReadStatesAsync(rangeOf, revision: 0, cancel).ConfigureAwait(false);
        KeysByPath specs = await ReadAsync(keys.Specs, rangeOf, revision: 0, cancel).ConfigureAwait(false);
        JobStatus[] jobs =
        [
            .. specs.Select(spec => statusOf(spec.Key, spec.Value))
                .OrderBy(job => job.Kind, StringComparer.Ordinal).ThenBy(job => job.Id, StringComparer.Ordinal),
        ];
        return await WithStoreStateAsync(jobs, cancel).ConfigureAwait(false);
    }

    public async Task<ImmutableArray<JobStatus>> ListPageAsync(
        string? kind, int limit, JobAddress? after, CancellationToken cancel)
    {
        string specPrefix = JobKeys.PrefixOf(keys.Specs);
        ByteString? start = after is { } last ? ByteString.CopyFromUtf8($"{specPrefix}{last.Path}\0") : null;
        if (JobRanges.From(start, specPrefix, kind) is not { } rest)
        {
            return [];
        }

        List<(string Path, KeyState Key)> specs = [];
        long revision = 0;
        var paging = new PagingOptions { PageSize = Math.Min(limit, MaxSpecsAtOnce) };
        await foreach (RangePage page in etcd.Kv.RangePagesAsync(rest, paging, cancel).ConfigureAwait(false))
        {
            revision = page.Revision;
            specs.AddRange(Parse(keys.Specs, page).Take(limit - specs.Count));
            if (specs.Count == limit)
            {
                break;
            }
        }

        if (specs is [])
        {
            return [];
        }

        Func<string, KeyState, JobStatus> statusOf =
            await ReadStatesAsync(RangeOfPage, revision, cancel).ConfigureAwait(false);
        JobStatus[] jobs = [.. specs.Select(spec => statusOf(spec.Path, spec.Key))];
        return await WithStoreStateAsync(jobs, cancel).ConfigureAwait(false);

        KeyRange RangeOfPage(string prefix) => KeyRange.Between(prefix + specs[0].Path, $"{prefix}{specs[^1].Path}\0");
    }

    public Task<KeysByPath> ReadOffersAsync(CancellationToken cancel) =>
        ReadAsync(keys.Offers, KeyRange.Prefix, revision: 0, cancel);

    public async Task<bool> IsFullAsync(CancellationToken cancel)
    {
        try
        {
            return await HasSpaceAlarmAsync(cancel).ConfigureAwait(false);
        }
        catch (EtcdException)
        {
            // What was read about the jobs still holds.
            return false;
        }
    }

    private static IEnumerable<(string Path, KeyState Key)> Parse<T>(KeyFamily<string, T> family, RangePage page)
    {
        foreach (KeyState state in page.Kvs.Select(KeyState.Of))
        {
            if (family.TryParse(state.Key, out string? path))
            {
                yield return (path, state);
            }
        }
    }

    private async Task<bool> HasSpaceAlarmAsync(CancellationToken cancel)
    {
        var once = new CallOptions { Repeat = RepeatRule.Never };
        try
        {
            StatusResponse status = await etcd.Maintenance.StatusAsync(once, cancel).ConfigureAwait(false);
            return status.Errors.Any(error => error.Contains("NOSPACE", StringComparison.Ordinal));
        }
        catch (EtcdException denied) when (denied.Is(EtcdErrorTexts.PermissionDenied))
        {
            // Some releases tell their status only to root. The list of alarms costs an entry in the Raft log.
            AlarmResponse list = await etcd.Maintenance.AlarmAsync(new(), once, cancel).ConfigureAwait(false);
            return list.Alarms.Any(alarm => alarm.Alarm is AlarmType.Nospace);
        }
    }

    private async Task<ImmutableArray<JobStatus>> WithStoreStateAsync(JobStatus[] jobs, CancellationToken cancel)
    {
        bool isFull = jobs.Length > 0 && await IsFullAsync(cancel).ConfigureAwait(false);
        return [.. jobs.Select(job => isFull ? job.InFullStore() : job)];
    }

    /// <returns>What makes a job's status from its path and its spec.</returns>
    private async Task<Func<string, KeyState, JobStatus>> ReadStatesAsync(
        Func<string, KeyRange> rangeOf, long revision, CancellationToken cancel)
    {
        KeysByPath claims = await ReadAsync(keys.Claims, rangeOf, revision, cancel).ConfigureAwait(false);
        KeysByPath reports = await ReadAsync(keys.Reports, rangeOf, revision, cancel).ConfigureAwait(false);
        KeysByPath waits = await ReadAsync(keys.Waits, rangeOf, revision, cancel).ConfigureAwait(false);
        return (path, spec) =>
            new StoredJob(keys, path, spec, claims.GetValueOrDefault(path), reports.GetValueOrDefault(path), null)
                .StatusOf(waits.GetValueOrDefault(path));
    }

    private async Task<KeysByPath> ReadAsync<T>(
        KeyFamily<string, T> family, Func<string, KeyRange> rangeOf, long revision, CancellationToken cancel)
    {
        KeyRange range = rangeOf(JobKeys.PrefixOf(family));
        var paging = new PagingOptions { Revision = revision };
        KeysByPath found = new(StringComparer.Ordinal);
        await foreach (RangePage page in etcd.Kv.RangePagesAsync(range, paging, cancel).ConfigureAwait(false))
        {
            foreach ((string path, KeyState state) in Parse(family, page))
            {
                found[path] = state;
            }
        }

        return found;
    }
}
