using System.Runtime.InteropServices;

namespace ActorOrchestrator.Monitoring;

/// <summary>Counts the jobs of an index, and collects those that the rules for alerts must see. Pure.</summary>
/// <remarks>It runs at every poll, so it allocates nothing for a healthy job.</remarks>
internal sealed class JobSummarizer
{
    private static readonly ImmutableArray<InboxEntryState> EntryStates = [.. Enum.GetValues<InboxEntryState>()];

    private readonly List<KindCounts> _kinds = [];
    private readonly Dictionary<string, int> _members = new(StringComparer.Ordinal);
    private readonly Dictionary<InboxEntryState, int> _holders = [];
    private readonly List<JobStatus> _troubledJobs = [];
    private readonly Dictionary<(string Kind, string Id), DateTimeOffset?> _placingSince = [];
    private readonly List<(InboxStatus Inbox, bool ShouldReceive)> _troubledInboxes = [];
    private readonly List<InboxStatus> _nearlyFull = [];
    private readonly List<InboxStatus> _expired = [];
    private readonly List<ScheduleStatus> _schedules = [];
    private readonly List<Alert> _scheduleAlerts = [];

    private JobSummarizer()
    {
    }

    public static JobSummary Summarize(JobIndex index, InboxLimits limits, DateTimeOffset now)
    {
        var all = new JobSummarizer();
        foreach ((JobStatus status, IndexedJob job) in index.Jobs)
        {
            all.Count(new JobRow(status, job.Inbox));
            all.CheckJob(status, job, now);
            all.CheckInbox(status, job, limits, now);
        }

        ImmutableArray<Alert> alerts =
        [
            .. JobAlerts.Of(all._troubledJobs, job => all._placingSince[(job.Kind, job.Id)]),
            .. InboxAlerts.Of(all._troubledInboxes, now),
            .. limits.AlertsOf(all._nearlyFull, index.InboxWeight),
            .. all._scheduleAlerts,
            .. all._schedules.Select(ScheduleAlerts.OfOutbox).OfType<Alert>(),
            .. JobAlerts.OfKept(all._expired),
        ];
        return new JobSummary(
            alerts, [.. all._kinds.SelectMany(kind => kind.Jobs)], [.. all._kinds.Select(kind => kind.Inboxes)],
            all._members, all._holders, index.Find(filter: null, offset: 0, JobSummary.MaxRows).Rows)
        {
            Schedules = all._schedules,
            InboxWeight = index.InboxWeight,
        };
    }

    private static void Increment<T>(Dictionary<T, int> counts, T key)
        where T : notnull => CollectionsMarshal.GetValueRefOrAddDefault(counts, key, out _)++;

    private void Count(JobRow row)
    {
        // The index is ordered by kind.
        if (_kinds is [] || !_kinds[^1].Kind.Equals(row.Job.Kind, StringComparison.Ordinal))
        {
            _kinds.Add(new KindCounts(row.Job.Kind));
        }

        _kinds[^1].Add(row);
        if (row.Job.Member is { } member)
        {
            Increment(_members, member);
        }

        foreach (InboxEntryState state in EntryStates)
        {
            if (row.Holds(state))
            {
                Increment(_holders, state);
            }
        }
    }

    private void CheckJob(JobStatus status, IndexedJob job, DateTimeOffset now)
    {
        if (JobAlerts.HasAlert(status))
        {
            _troubledJobs.Add(status);
            _placingSince[(status.Kind, status.Id)] = job.PlacingSince;
        }

        if (job.Schedule is { } schedule)
        {
            _schedules.Add(schedule);
            if (JobAlerts.ShouldRun(status) && ScheduleAlerts.Of(schedule, now) is { } alert)
            {
                _scheduleAlerts.Add(alert);
            }
        }
    }

    private void CheckInbox(JobStatus status, IndexedJob job, InboxLimits limits, DateTimeOffset now)
    {
        if (job.Inbox is not { } inbox)
        {
            return;
        }

        // A schedule receives nothing during a run, which may take hours.
        bool shouldReceive = JobAlerts.ShouldRun(status) && job.Schedule?.RunningSince is null;
        if (InboxAlerts.HasAlert(inbox, shouldReceive, now))
        {
            _troubledInboxes.Add((inbox, shouldReceive));
        }

        if (limits.IsNearlyFull(inbox))
        {
            _nearlyFull.Add(inbox);
        }

        if (status.ExpiresAt <= now)
        {
            _expired.Add(inbox);
        }
    }

    /// <summary>Its tallies include zeros, so that a gauge returns to zero.</summary>
    private sealed class KindCounts(string kind)
    {
        private readonly Dictionary<JobState, int> _states = [];
        private long _commands;
        private long _reminders;
        private long _deadLetters;
        private DateTimeOffset? _oldestCommandAt;

        public string Kind => kind;

        public IEnumerable<JobTally> Jobs =>
            Enum.GetValues<JobState>().Select(state => new JobTally(kind, state, _states.GetValueOrDefault(state)));

        public InboxTally Inboxes => new(kind, _commands, _reminders, _deadLetters, _oldestCommandAt);

        public void Add(JobRow row)
        {
            Increment(_states, row.Job.State);
            if (row.Inbox is { } inbox)
            {
                _commands += inbox.Commands;
                _reminders += inbox.Reminders;
                _deadLetters += inbox.DeadLetters;
                _oldestCommandAt = InboxAlerts.Earlier(_oldestCommandAt, inbox.OldestCommandAt);
            }
        }
    }
}
