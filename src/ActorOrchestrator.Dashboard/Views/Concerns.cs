using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>What is not well in a cluster.</summary>
internal static class Concerns
{
    /// <summary>The worst first.</summary>
    public static ImmutableArray<Concern> Of(Look look) =>
    [
        .. OfStore(look).Concat(OfElection(look)).Concat(look.Members.Value.SelectMany(OfMember))
            .Concat(OfMigration(look)).Concat(OfFeeds(look)).Concat(look.Jobs.Value.Concerns)
            .OrderBy(concern => concern.Severity).Take(Limits.Concerns),
    ];

    /// <summary>What is being retried is a warning; what will not heal by itself is an error.</summary>
    public static IEnumerable<Concern> OfTasks(IEnumerable<TaskView> tasks) =>
        from task in tasks
        from subtask in task.Subtasks
        let alert = subtask.Alert
        where alert is not null
        select new Concern(
            subtask.Health is SubtaskHealth.Retrying ? Severity.Warning : Severity.Error, Area.Task, task.Name, alert)
        {
            Code = MigrationViews.Some(subtask.Code),
            Since = subtask.Since,
        };

    private static IEnumerable<Concern> OfStore(Look look) =>
    [
        .. from failure in new[] { look.Members.Failure, look.Migration.Failure, look.Feeds.Failure, look.Jobs.Failure }
               .OfType<Failure>().DistinctBy(failure => failure.Code, StringComparer.Ordinal)
           select new Concern(Severity.Error, Area.Store, "etcd", failure.Text) { Code = failure.Code },
        .. from endpoint in look.Store.Value.Endpoints
           where endpoint.Failure is not null && look.Members.Failure is null
           select new Concern(Severity.Warning, Area.Store, endpoint.Endpoint, $"No answer: {endpoint.Failure}"),
        .. from endpoint in look.Store.Value.Endpoints
           from error in endpoint.Status?.Errors ?? []
           select new Concern(Severity.Error, Area.Store, endpoint.Endpoint, error),
    ];

    private static IEnumerable<Concern> OfElection(Look look) => look.Members switch
    {
        { Failure: not null } => [],
        { Value: [] } => [new(Severity.Error, Area.Election, "Election", "No member is running.")],
        { Value: var members } when members.All(member => member.Place is null) =>
            [new(Severity.Error, Area.Election, "Election", "There is no leader, and no member is campaigning.")],
        _ => [],
    };

    private static IEnumerable<Concern> OfMember(ClusterMember member)
    {
        if (member is not { Silence: null, Status: { } status })
        {
            // A member without an address cannot be asked, which says nothing about its health.
            return member.Address is "" ? [] :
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
            feed.NeedsOperator ? Severity.Error : Severity.Warning, Area.Changefeed, feed.Feed,
            feed.Reason ?? "It is connecting.")
        {
            Code = feed.Code,
            Since = feed.Since,
        };
}
