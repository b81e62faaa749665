using ActorOrchestrator.Context;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>The alerts of a look. The libraries judge their own work; this adds what only the members' HTTP API and the
/// roster show. Pure.</summary>
internal static class Alerts
{
    /// <summary>The most urgent first. Their texts are safe to show; their subjects are exact names.</summary>
    public static ImmutableArray<Alert> Of(Look look)
    {
        WorkloadReport[] reports =
        [
            new WorkloadReport([.. OfStore(look), .. OfMembers(look)]),
            .. look.Modules.Values.Select(part => part.Value?.Report ?? WorkloadReport.Empty),
            OfJobs(look),
        ];
        return [.. AlertList.Of(reports, look.At).Select(alert => alert with { Text = UserText.Escape(alert.Text) })];
    }

    public static IEnumerable<Alert> OfMembers(Look look) =>
        [.. OfElection(look), .. look.Members.Value.SelectMany(OfMember), .. look.Lost.Select(OfLost)];

    private static IEnumerable<Alert> OfStore(Look look) =>
    [
        .. from failure in look.Modules.Values.Select(part => part.Failure)
               .Prepend(look.Members.Failure).Append(look.Jobs.Failure)
               .OfType<Failure>().DistinctBy(failure => failure.Code, StringComparer.Ordinal)
           select StoreAlerts.Unreadable(failure.Code, failure.Text),
        .. StoreAlerts.Of(look.Store.Value, isReadable: look.Members.Failure is null, look.At),
    ];

    // Without a member, nothing ends by itself.
    private static WorkloadReport OfJobs(Look look)
    {
        WorkloadReport report = look.Jobs.Value.Report;
        return look.Members.Value.IsEmpty
            ? new WorkloadReport([.. report.Alerts.Select(alert => alert with { Severity = Severity.Error })])
            : report;
    }

    private static IEnumerable<Alert> OfElection(Look look) => look.Members switch
    {
        { Failure: not null } => [],
        { Value: [] } => [new(Severity.Error, Area.Election, "Election", "No member is running. Start one.")],
        { Value: var members } =>
            from cluster in members.GroupBy(member => member.Root, StringComparer.Ordinal)
            where cluster.All(member => member.Place is null)
            select MemberAlerts.NoLeader(cluster.Key),
    };

    // A warning: its work has moved, or has an alert of its own.
    private static Alert OfLost(LostMember lost) => new(
        Severity.Warning, Area.Member, lost.Member,
        $"The member stopped unexpectedly. Start it again, or run `ao member forget {lost.Member}`.")
    {
        Code = "AO-API-9513",
    };

    private static IEnumerable<Alert> OfMember(ClusterMember member)
    {
        if (member is { Silence: null, Status: { } status })
        {
            return MemberAlerts.Of(member.Member, status.Troubles, status.Trees, member.StatusAt);
        }

        if (member is { Address: "", FailingRetry: { } reason })
        {
            return [new(Severity.Warning, Area.Member, member.Member, reason) { Code = RetryBoard.Code }];
        }

        // A member without an address cannot be asked, which says nothing about its health.
        return member is { Address: "" } or { Silence: null } ? [] :
        [
            new(Severity.Warning, Area.Member, member.Member, $"The member is not responding: {member.Silence}.")
            {
                Code = "AO-API-9505",
                Since = member.StatusAt,
            },
        ];
    }
}
