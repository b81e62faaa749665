using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Cluster;

/// <summary>The tables of <c>ao status</c> for people. Pure.</summary>
internal static class StatusOverview
{
    private const int MaxRows = 20;

    /// <summary>One row for each process, which can be a member of two clusters: for tasks and for feeds.</summary>
    public static Report Members(IEnumerable<ClusterMember> members, Func<ClusterMember, bool> leads)
    {
        bool hasRoots = members.DistinctBy(member => member.Root, StringComparer.Ordinal).Skip(1).Any();
        return new Report(
            ["member", "state", "version", "started"],
            [
                .. from process in members.GroupBy(member => member.Member, StringComparer.Ordinal)
                let first = process.First()
                select new Row(process.Key, StateOf([.. process]), first.Version.Split('+')[0], first.StartedAt),
            ]);

        string StateOf(ClusterMember[] process)
        {
            if (process.Any(member => member is { Address: not "", Status: null }))
            {
                return "not responding";
            }

            string[] led = [.. process.Where(leads).Select(member => WorkOf(member.Root))];
            if (led is not [])
            {
                return hasRoots ? $"leader ({string.Join(", ", led)})" : "leader";
            }

            return process[0].Status switch
            {
                null => "running",
                { IsEvicted: true } => "evicted",
                var status => Values.Word(status.Phase),
            };
        }
    }

    /// <summary>One row for each kind, with a column for each state that a job is in, and for the inboxes if
    /// commands or dead letters wait in them.</summary>
    public static Report Jobs(JobsLook look)
    {
        JobTally[] jobs = [.. look.Summary.Jobs.Where(tally => tally.Count > 0)];
        ImmutableArray<InboxTally> inboxes = look.Report.Inboxes;
        JobState[] states = [.. jobs.Select(tally => tally.State).Distinct().Order()];
        bool showsInboxes = inboxes.Any(tally => tally.Commands + tally.DeadLetters > 0);
        Column[] inboxColumns = showsInboxes ? ["commands", new("oldest", "s"), "deadLetters"] : [];
        IEnumerable<Row> rows =
            from kind in jobs.GroupBy(tally => tally.Kind, StringComparer.Ordinal)
            orderby kind.Min(tally => JobAlerts.HealthOf(tally.State, hasMembers: true))
            let counts = states.Select(state => (object)kind.Where(one => one.State == state).Sum(one => one.Count))
            select new Row([kind.Key, .. counts, .. showsInboxes ? InboxCellsOf(kind.Key) : []]);
        return Limited(
            ["jobs", .. states.Select(state => new Column(Values.Word(state))), .. inboxColumns], [.. rows],
            "ao job list");

        object?[] InboxCellsOf(string kind)
        {
            InboxTally tally = inboxes.First(one => one.Kind.Equals(kind, StringComparison.Ordinal));
            return [tally.Commands, tally.Commands > 0 ? (long)tally.OldestAge.TotalSeconds : null, tally.DeadLetters];
        }
    }

    public static Report Tasks(IEnumerable<TaskInfo> tasks) => Limited(
        ["task", "state", new("delay", "s"), "target"],
        [
            .. tasks.OrderBy(task => task.Health)
                .Select(task => new Row(task.Task, StateWord.Of(task.Health), task.Delay, task.Target)),
        ],
        "ao task list");

    public static Report Feeds(IEnumerable<ChangefeedInfo> feeds) => Limited(
        ["feed", "state", new("delay", "s"), "capture"],
        [
            .. feeds.OrderBy(feed => feed.Health)
                .Select(feed => new Row(feed.Feed, StateWord.Of(feed.Health), feed.Delay, feed.Capture)),
        ],
        "ao feed list");

    private static string WorkOf(string root) =>
        root.StartsWith(ChangeCapture.Keys.FeedKeys.Above, StringComparison.Ordinal) ? "feeds" : "tasks";

    private static Report Limited(ImmutableArray<Column> columns, Row[] rows, string listCommand) =>
        new(columns, [.. rows.Take(MaxRows)])
        {
            Lines = rows.Length > MaxRows ? [$"… and {rows.Length - MaxRows} more. Run `{listCommand}` for all."] : [],
        };
}
