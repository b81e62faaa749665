using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>What is not well in a cluster. The page, <c>ao status</c>, <c>/healthz</c>, the gauge of alerts and the log
/// all show this one list. Pure.</summary>
internal static class Alerts
{
    /// <summary>The worst first.</summary>
    public static ImmutableArray<Concern> Of(Look look) =>
    [
        .. OfStore(look).Concat(RestoreAlert.Of(look)).Concat(OfElection(look))
            .Concat(look.Members.Value.SelectMany(OfMember).Where(alert => !RestoreAlert.Covers(alert.Code)))
            .Concat(OfMigration(look)).Concat(OfFeeds(look)).Concat(OfJobs(look))
            .Concat(look.Lost.Select(OfLost)).DistinctBy(alert => alert with { Since = null })
            .OrderBy(alert => alert.Severity).Take(Limits.Concerns),
    ];

    public static IEnumerable<Concern> OfTasks(IReadOnlyCollection<TaskView> tasks) =>
    [
        .. OfSubtasks(tasks),
        .. from task in tasks
           where task.Difference is not null
           select new Concern(Severity.Error, Area.Task, task.Name, task.Difference!)
           {
               Since = DateTimeOffset.FromUnixTimeMilliseconds(task.Verified!.EndedAt),
           },
    ];

    private static IEnumerable<Concern> OfSubtasks(IEnumerable<TaskView> tasks) =>
        from task in tasks
        let waiting = task.Subtasks.Where(one => one is { Health: HealthState.Waiting, Alert: not null })

        // A thousand shards can wait for one lock, so the first stands for all that wait.
        from subtask in task.Subtasks.Where(one => one.Health is not HealthState.Waiting).Concat(waiting.Take(1))
        let alert = subtask.Alert
        where alert is not null && !subtask.IsHeld
        select new Concern(Health.SeverityOf(subtask.Health), Area.Task, task.Name, alert)
        {
            Code = MigrationViews.Some(subtask.Code),
            Since = subtask.Since,
        };

    /// <summary>Such as "task orders".</summary>
    public static string TitleOf(Concern alert) =>
        alert.Area is Area.Election ? "election" : $"{alert.Area.ToString().ToLowerInvariant()} {alert.Subject}";

    public static Concern NoLeader(string root) => new(
        Severity.Error, Area.Election, "Election",
        $"There is no leader below {root}, and no member is campaigning. Type `ao explain`.");

    public static IEnumerable<Concern> OfStore(Look look) =>
    [
        .. from failure in new[] { look.Members.Failure, look.Migration.Failure, look.Feeds.Failure, look.Jobs.Failure }
               .OfType<Failure>().DistinctBy(failure => failure.Code, StringComparer.Ordinal)
           select new Concern(Severity.Error, Area.Store, "etcd", $"{failure.Text} Type `ao endpoint status`.")
           {
               Code = failure.Code,
           },
        .. from endpoint in look.Store.Value.Endpoints
           where endpoint.Failure is not null && look.Members.Failure is null
           select new Concern(Severity.Warning, Area.Store, endpoint.Endpoint, $"No answer: {endpoint.Failure}"),
        .. look.Store.Value.Endpoints.SelectMany(endpoint => endpoint.Status?.Errors ?? []).Select(OfStatus).Distinct(),
    ];

    // The status of an endpoint has its errors only as texts, such as "memberID:7 alarm:NOSPACE ".
    private static Concern OfStatus(string error)
    {
        (string? code, string text) = error.Trim().Split(' ') switch
        {
            [_, "alarm:NOSPACE"] => ("AO-ETC-0522",
                "It is full, and refuses writes. Run `ao store reclaim --cluster`, or delete keys."),
            [_, "alarm:CORRUPT"] => ("AO-ETC-0594", "The data of its members differs. Type `ao store alarm list`."),
            [_, "no", "leader"] => ("AO-ETC-0580", "A member has no leader. Type `ao endpoint status`."),
            _ => (null, $"{error.Trim().TrimEnd('.')}. Type `ao endpoint status`."),
        };
        return new Concern(Severity.Error, Area.Store, "etcd", text) { Code = code };
    }

    private static IEnumerable<Concern> OfJobs(Look look) => look.Members.Value.IsEmpty
        ? look.Jobs.Value.Concerns.Select(alert => alert with { Severity = Health.SeverityOf(HealthState.NoWorker) })
        : look.Jobs.Value.Concerns;

    private static IEnumerable<Concern> OfElection(Look look) => look.Members switch
    {
        { Failure: not null } => [],
        { Value: [] } => [new(Severity.Error, Area.Election, "Election", "No member is running. Start one.")],
        { Value: var members } =>
            from cluster in members.GroupBy(member => member.Root, StringComparer.Ordinal)
            where cluster.All(member => member.Place is null)
            select NoLeader(cluster.Key),
    };

    // A warning: its work has moved, or has an alert of its own.
    private static Concern OfLost(LostMember lost) => new(
        Severity.Warning, Area.Member, lost.Member,
        $"It went without a drain. Start it again, or type `ao member forget {lost.Member}`.")
    {
        Code = "AO-API-9513",
    };

    private static IEnumerable<Concern> OfMember(ClusterMember member)
    {
        if (member is not { Silence: null, Status: { } status })
        {
            // A member without an address cannot be asked, which says nothing about its health.
            return member is { Address: "" } or { Silence: null } ? [] :
            [
                new(Severity.Warning, Area.Member, member.Member, $"It does not answer: {member.Silence}.")
                {
                    Code = "AO-API-9505",
                    Since = member.StatusAt,
                },
            ];
        }

        return
        [
            .. status.Troubles.Select(trouble => Of(trouble, "")),
            .. from tree in status.Trees from trouble in tree.Troubles select Of(trouble, $"{tree.Reactor}: "),
            .. from tree in status.Trees
               where tree.Waits is WaitReason.Paused
               select new Concern(Severity.Warning, Area.Member, member.Member, $"{tree.Reactor} is paused.")
               {
                   Since = member.StatusAt - tree.WaitsSince,
               },
        ];

        Concern Of(Trouble trouble, string whose) => new(
            trouble.IsFatal ? Severity.Error : Severity.Warning, Area.Member, member.Member, whose + trouble.Reason)
        {
            Code = trouble.Code,
            Since = member.StatusAt - trouble.Since,
        };
    }

    private static IEnumerable<Concern> OfMigration(Look look) =>
    [
        .. from source in look.Migration.Value?.Sources ?? []
           where source.State is SourceState.Unbound
           select new Concern(Severity.Warning, Area.Source, source.Source, source.Reason ?? ""),
        .. look.Migration.Value?.TaskConcerns ?? [],
        .. from one in look.Migration.Value?.Locks ?? []
           where one.IsStuck || one.HasConflict
           select new Concern(
               one.IsStuck ? Severity.Error : Severity.Warning, Area.Lock, one.Lock, one.Waits[0].Reason)
           {
               Since = one.Since,
           },
    ];

    private static IEnumerable<Concern> OfFeeds(Look look) =>
        from feed in look.Feeds.Value
        where feed.State is FeedState.Failed or FeedState.Warning or FeedState.Pending
        select new Concern(
            Health.SeverityOf(feed.Health), Area.Changefeed, feed.Feed,
            feed.Health is HealthState.NoWorker
                ? "There is no worker. Start one with `ao node --with cdc`."
                : feed.Reason ?? "It is connecting.")
        {
            Code = feed.Code,
            Since = feed.Since,
        };
}
