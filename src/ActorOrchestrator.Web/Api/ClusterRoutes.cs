using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Dashboard.Streaming;
using ActorOrchestrator.Dashboard.Views;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>All members at once, their history, and commands for any of them.</summary>
internal static class ClusterRoutes
{
    public static void Map(RouteGroupBuilder api, WebOptions options)
    {
        api.MapGet("/cluster", ([AsParameters] ClusterCall call) => ClusterAsync(call, options))
            .WithSummary("The leader, all members with their reactors, and current problems.");
        api.MapGet("/cluster/tenures", async ([AsParameters] ClusterCall call) =>
        {
            await call.LookAsync();
            return call.Observer.Tenures.All;
        }).WithSummary("The last 200 leader terms, and why each ended.");
        api.MapGet("/cluster/series", async (
            [AsParameters] ClusterCall call, DateTimeOffset? since, string? task, string? feed) =>
        {
            await call.LookAsync();
            return call.Observer.Series.After(since, task, feed);
        }).WithSummary("Rates and lag at each of the last 900 polls.");
        api.MapGet("/cluster/events", async ([AsParameters] ClusterCall call, long? after) =>
        {
            await call.LookAsync();
            return new EventStream(call.Observer.Log, after ?? 0, () => _ = call.Observer.Want());
        }).WithSummary("The last 1,024 events of the whole cluster, as a list or a stream.");
        api.MapPost("/cluster/members/{member}/{order}", CommandAsync)
            .WithSummary("Sends a member command to any member.");
        api.MapGet("/errors/{code}", (string code) =>
            ErrorIndex.Find(code.ToUpperInvariant(), options.Modules) ?? throw ApiException.Missing("error code", code))
            .WithSummary("The cause of an error, and what to do.");
    }

    private static async Task<ClusterInfo> ClusterAsync(ClusterCall call, WebOptions options)
    {
        Look look = await call.LookAsync();
        Subject subject = await call.SubjectAsync();
        var cluster = new ClusterInfo(
            subject.Root.Text, subject.Own?.Name, call.Host.Time.GetUtcNow(), look.Members.ReadAt,
            look.Members.Failure?.Text, look.Pause, look.Revision, await Access.MayChangeAsync(call.Http, options),
            call.Observer.Tenures.Current, look.Members.Value, Alerts.Of(look),
            Migration: null, Changefeeds: null, look.Jobs.Value.Summary.Count, look.Lost)
        {
            EntityKinds = look.Jobs.Value.Summary.EntityKinds,
            Schedules = look.Jobs.Value.Kinds.FirstOrDefault(kind => kind.Name is ScheduleDefinition.Kind)?.Jobs ?? 0,
        };
        return subject.ShownModules.Aggregate(cluster, (counted, module) => module.AddCounts(counted, look));
    }

    private static async Task<NodeAnswer> CommandAsync(
        [AsParameters] ClusterCall call, MemberClient client, string member, Word<MemberOrder> order, string? reactor,
        string? what, string? root, bool? dryRun)
    {
        Subject subject = await call.SubjectAsync();
        ClusterMember target = ClusterCall.Find(
            (await call.LookAsync()).Members.Value
                .Where(one => root is null || root.Equals(one.Root, StringComparison.Ordinal)),
            one => one.Member, member, "member");
        var command = new MemberCommand(order.Value, reactor ?? "", what);
        if (command.NeedsReactor)
        {
            _ = reactor is null ? throw ApiException.Invalid("This command needs the parameter reactor.")
                : target.Status is { } status ? ClusterCall.Find(status.Trees, tree => tree.Reactor, reactor, "reactor")
                : null;
        }

        // A preview needs nothing from the member.
        return dryRun is true ? NodeAnswer.Preview(command.Preview(target.Member))
            : subject.Own is { } own && (own.Name, subject.Root.Text) == (target.Member, target.Root)
                ? await own.DoAsync(command, call.Http.Response, call.Aborted())
                : await client.DoAsync(target, command.Path, call.Aborted());
    }
}
