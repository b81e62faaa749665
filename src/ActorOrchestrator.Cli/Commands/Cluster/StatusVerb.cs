using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Cluster;

/// <summary><c>ao status</c>: the overview of members, jobs, tasks, feeds and alerts.</summary>
internal sealed class StatusVerb : Verb
{
    private readonly Option<bool> _alerts = Flag("--alerts", "Shows only the alerts, as rows.");

    public StatusVerb()
        : base(
            "status", "Shows members, jobs, tasks, feeds and alerts; exits with 5 if an alert is an error.",
            "ao status") => Add(_alerts);

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using IEtcdClient etcd = call.Connect();
        bool isRootGiven = call.Settings.IsRootGiven;
        call = await call.WithFoundRootAsync(etcd, IsInUseAsync, stop);
        await using ClusterClient cluster = call.ConnectCluster(withCaptures: true);
        ImmutableArray<Said<NodeStatus>> said = [];
        CliException? nobody = null;
        try
        {
            said = await cluster.AskAsync(
                await cluster.FindAsync(name: null, stop), "/status", ApiJson.Default.NodeStatus, stop);
            nobody = said.Any(MemberRows.IsPresent) ? null : new CliException(said[0].Fault!);
        }
        catch (CliException none) when (none.Fault.Code is ClusterClient.NoMember)
        {
            ImmutableArray<string> roots = await RootFinder.FindAsync(etcd, RootFinder.HasMembersOrJobsAsync, stop);
            string? remedy = RootFinder.RemedyOf(roots.Remove(call.Settings.Root.Text, StringComparer.Ordinal));
            nobody = new CliException(none.Fault.Code, none.Fault.Message, remedy, none.Fault.Exit);
        }

        Look look = await cluster.LookAsync(stop);
        ImmutableArray<(Said<NodeStatus> Said, ClusterMember Member)> members =
            [.. said.Select(one => (one, MemberOf(one, cluster.RootOf(one.Member).Text, look)))];
        ImmutableArray<Alert> alerts =
            Alerts.Of(look with { Members = look.Members with { Value = [.. members.Select(one => one.Member)] } });
        if (call.Arguments.GetValue(_alerts))
        {
            call.Print(RowsOf(alerts));
        }
        else if (nobody is not null)
        {
            // What stands because of it; that nobody answers is the error itself.
            throw new CliException(nobody.Fault with
            {
                Details = [.. alerts.Where(one => one.Area is not Area.Election).Select(LineOf)],
            });
        }
        else if (call.Settings.Output is OutputFormat.Table)
        {
            PrintOverview(call, [.. members.Select(one => one.Member)], look, alerts);
            if (!isRootGiven)
            {
                await MentionOtherRootsAsync(call, etcd, stop);
            }
        }
        else
        {
            call.Print(MemberRows.Of(members));
        }

        bool isWell = said.All(MemberRows.IsPresent) && alerts.All(one => one.Severity is not Severity.Error);
        return nobody?.Fault.Exit ?? (isWell ? ExitCodes.Done : ExitCodes.Unhealthy);
    }

    // The default root also shows the feeds of the default cluster. Tasks and feeds count when no member runs them.
    private static async Task<bool> IsInUseAsync(IEtcdClient etcd, string root, CancellationToken stop)
    {
        if (root is not SettingSources.DefaultRoot)
        {
            return await RootFinder.HasMembersOrJobsAsync(etcd, root, stop);
        }

        try
        {
            return await RootFinder.HasKeysAsync(etcd, root, stop)
                || await RootFinder.HasKeysAsync(etcd, CaptureRoot.Default.Root.Text, stop);
        }
        catch (EtcdException denied) when (denied.Status is GrpcStatusCode.PermissionDenied)
        {
            return false;
        }
    }

    // "There are no alerts" must not be taken for a statement about all applications in this etcd.
    private static async Task MentionOtherRootsAsync(Call call, IEtcdClient etcd, CancellationToken stop)
    {
        string[] shown = call.Settings.IsRootGiven
            ? [call.Settings.Root.Text]
            : [call.Settings.Root.Text, CaptureRoot.Default.Root.Text];
        ImmutableArray<string> roots = await RootFinder.FindAsync(etcd, RootFinder.HasMembersOrJobsAsync, stop);
        if (roots.RemoveRange(shown, StringComparer.Ordinal) is { IsEmpty: false } others)
        {
            call.Progress($"Other roots are not included; show one with --root: {string.Join(", ", others)}.");
        }
    }

    private static void PrintOverview(Call call, ClusterMember[] members, Look look, ImmutableArray<Alert> alerts)
    {
        Report[] tables =
        [
            StatusOverview.Members(members, MemberRows.Leads),
            StatusOverview.Jobs(look.Jobs.Value),
            StatusOverview.Tasks(look.Migration.Value?.Tasks ?? []),
            StatusOverview.Feeds(look.Feeds.Value),
        ];
        foreach (Report table in tables.Where(table => table.Rows.Count > 0))
        {
            call.Print(table with { Lines = table.Lines.Add("") });
        }

        int width = call.Shell.Screen.Width ?? int.MaxValue;
        IEnumerable<string> lines = alerts.SelectMany(alert => Wrapping.Lines(LineOf(alert), width));
        call.Print(new Report([], []) { Lines = [.. lines.DefaultIfEmpty("There are no alerts.")] });
    }

    private static ClusterMember MemberOf(Said<NodeStatus> said, string root, Look look)
    {
        MemberInfo info = said.Member;
        ClusterMember? listed = look.Members.Value.FirstOrDefault(one => (one.Root, one.Member) == (root, info.Id));
        return new ClusterMember(info.Id, info.Address, info.Version, info.StartedAt, listed?.Place, Lease: "")
        {
            Root = root,
            FailingRetry = listed?.FailingRetry,
            Status = said.Value,
            StatusAt = said.Value is null ? null : look.At,
            Silence = said.Fault?.Message.Split(": ", 2)[^1].TrimEnd('.'),
        };
    }

    private static string LineOf(Alert alert) =>
        $"{alert.Severity}, {alert.Title}: {alert.Text}{(alert.Code is null ? "" : $" ({alert.Code})")}";

    private static Report RowsOf(ImmutableArray<Alert> alerts) => new(
        ["severity", "area", "subject", "code", new("text", IsLong: true), "since", "deadline"],
        [
            .. alerts.Select(one => new Row(
                Values.Word(one.Severity), Values.Word(one.Area), one.Subject, one.Code, EscapedText.Of(one.Text),
                one.Since, one.Deadline)),
        ])
    {
        Note = alerts.IsEmpty ? "There are no alerts." : null,
    };
}

/// <summary>Members as rows, for scripts.</summary>
internal static class MemberRows
{
    /// <summary>Those that answer, and those that do not.</summary>
    public static Report Of(ImmutableArray<(Said<NodeStatus> Said, ClusterMember Member)> members)
    {
        // Scripts count the columns of plain output, so the root goes to the end.
        bool hasRoots = members.DistinctBy(one => one.Member.Root, StringComparer.Ordinal).Skip(1).Any();
        return new(
            [
                "member", "state", "leader", new("session", "s"), "ticks", "commits", "lag",
                new("troubles", IsLong: true), .. hasRoots ? (ImmutableArray<Column>)["root"] : [],
            ],
            [
                .. from one in members
                let row = Row(one.Said, one.Member)
                select hasRoots ? new Row([.. row.Values, one.Member.Root]) : row,
            ])
        {
            Document = new JsonArray([.. members.Select(one => Document(one.Said, one.Member))]),
        };
    }

    /// <summary>A service without an HTTP API cannot be asked. Its key in etcd shows that it runs.</summary>
    public static bool IsPresent(Said<NodeStatus> said) => said.Value is not null || said.Member.Address is "";

    public static bool Leads(ClusterMember member) => member.Status?.IsLeader ?? member is { Address: "", Place: 0 };

    private static Row Row(Said<NodeStatus> said, ClusterMember member)
    {
        if (member.Address is "")
        {
            string state = Leads(member) ? "leads" : "running";
            return new Row(member.Member, state, null, null, null, null, null, null);
        }

        if (said.Value is not { } status)
        {
            return new Row(said.Member.Id, "silent", null, null, null, null, null, said.Fault!.Message);
        }

        string[] troubles =
            [.. status.Trees.SelectMany(tree => tree.Troubles.Select(one => $"{tree.Reactor}: {one.Reason}"))];
        return new Row(
            status.Member,
            status.IsLeader ? "leads" : status.IsEvicted ? "evicted" : $"{status.Phase}".ToLowerInvariant(),
            status.Leader?.Member,
            status.SessionRemaining,
            status.Trees.Sum(tree => tree.Ticks),
            status.Trees.Sum(tree => tree.Commits),
            status.Trees.Select(tree => tree.Lag).DefaultIfEmpty(0).Max(),
            troubles is [] ? null : string.Join("; ", troubles));
    }

    private static JsonNode Document(Said<NodeStatus> said, ClusterMember member)
    {
        JsonNode document = said switch
        {
            { Member.Address: "" } => new JsonObject { ["member"] = member.Member, ["isLeader"] = Leads(member) },
            { Fault: { } fault } =>
                new JsonObject { ["member"] = member.Member, ["code"] = fault.Code, ["message"] = fault.Message },
            _ => JsonSerializer.SerializeToNode(said.Value!, ApiJson.Default.NodeStatus)!,
        };
        (document["root"], document["health"]) = (member.Root, Values.Word(member.Health));
        return document;
    }
}
