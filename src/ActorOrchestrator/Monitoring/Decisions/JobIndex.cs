using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Monitoring;

/// <summary>The status of all jobs and inboxes, updated one key at a time. It keeps no job's value and no message.
/// Pure.</summary>
internal sealed class JobIndex(JobKeys keys)
{
    private readonly SortedDictionary<(string Kind, string Id), IndexedJob> _jobs =
        new(Comparer<(string Kind, string Id)>.Create(CompareNames));

    /// <summary>The weight of all entries, as <see cref="AdvancedOrchestratorOptions.TotalInboxLimit"/> counts it.
    /// </summary>
    public long InboxWeight { get; private set; }

    /// <summary>Whether etcd refuses writes, which no key can say.</summary>
    public bool IsStoreFull { get; set; }

    /// <summary>In the order of kinds and ids.</summary>
    public IEnumerable<(JobStatus Status, IndexedJob Job)> Jobs =>
        from job in _jobs.Values
        where job.Status is not null
        select (IsStoreFull ? job.Status!.InFullStore() : job.Status!, job);

    public KeyRange RangeOf(JobPart part) =>
        KeyRange.Prefix(PrefixOf(part) + (part is JobPart.ScheduleCheckpoint ? $"{ScheduleDefinition.Kind}/" : ""));

    /// <param name="part">Whose range has the key.</param>
    /// <param name="kv">The key.</param>
    /// <param name="isDeleted">Whether the key is gone.</param>
    /// <param name="changedAt">Null for a key of the first read, which may be hours old.</param>
    public void Apply(JobPart part, KeyValue kv, bool isDeleted, DateTimeOffset? changedAt)
    {
        string key = kv.Key.ToStringUtf8();
        (string Path, string Entry)? parsed =
            part is JobPart.Inbox ? keys.Inbox.Parse(key) : (key[PrefixOf(part).Length..], "");
        if (parsed is not ({ Length: > 0 } path, var entry))
        {
            return;
        }

        var address = JobAddress.FromPath(path);
        (string, string) name = (address.Kind, address.Id);
        if (!_jobs.TryGetValue(name, out IndexedJob? job))
        {
            job = new IndexedJob();
            _jobs.Add(name, job);
        }

        KeyValue? stored = isDeleted ? null : kv;
        if (part is JobPart.Inbox)
        {
            InboxWeight += job.SetEntry(entry, stored) * InboxKeys.WeightOf(entry);
        }
        else
        {
            job.Set(part, stored);
            job.UpdateStatus(keys, path, changedAt);
        }

        if (!job.HasKeys)
        {
            _jobs.Remove(name);
        }
    }

    /// <summary>A page of the jobs that match: the worst first, and within a state, those with dead letters.</summary>
    public JobPage Find(Func<JobRow, bool>? filter, int offset, int limit)
    {
        SortedList<(int State, bool HasNoDeadLetter), List<JobRow>> byRank = [];
        int matches = 0;
        foreach (JobRow row in Jobs.Select(one => new JobRow(one.Status, one.Job.Inbox)).Where(filter ?? (_ => true)))
        {
            matches++;
            (int, bool) rank = (JobAlerts.RankOf(row.Job), !row.Holds(InboxEntryState.DeadLetter));
            if (!byRank.TryGetValue(rank, out List<JobRow>? rows))
            {
                rows = [];
                byRank.Add(rank, rows);
            }

            if (rows.Count - offset < limit)
            {
                rows.Add(row);
            }
        }

        return new JobPage([.. byRank.Values.SelectMany(rows => rows).Skip(offset).Take(limit)], matches);
    }

    private static int CompareNames((string Kind, string Id) left, (string Kind, string Id) right)
    {
        int byKind = string.CompareOrdinal(left.Kind, right.Kind);
        return byKind == 0 ? string.CompareOrdinal(left.Id, right.Id) : byKind;
    }

    private string PrefixOf(JobPart part) => part switch
    {
        JobPart.Spec => JobKeys.PrefixOf(keys.Specs),
        JobPart.Claim => JobKeys.PrefixOf(keys.Claims),
        JobPart.Report => JobKeys.PrefixOf(keys.Reports),
        JobPart.Wait => JobKeys.PrefixOf(keys.Waits),
        JobPart.ScheduleCheckpoint => keys.CheckpointsPrefix,
        _ => keys.Inbox.All.Text,
    };
}
