using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The inbox of one job, which is named as in <see cref="JobRoutes"/>.</summary>
internal static class InboxRoutes
{
    public static void Map(RouteGroupBuilder inbox)
    {
        inbox.MapGet("", ShowAsync).WithSummary("The dead letters, commands and reminders of one job.");
        inbox.MapPost("/{order}", CommandAsync).WithSummary("Retries or discards one or all dead letters of a job.");
    }

    private static async Task<InboxInfo> ShowAsync([AsParameters] ClusterCall call, string kind, string id) =>
        InboxInfo.Of(await FindAsync((await call.SubjectAsync()).Jobs(), kind, id, call.Aborted()));

    private static async Task<NodeAnswer> CommandAsync(
        [AsParameters] ClusterCall call, Word<DeadLetterOrder> order, string kind, string id, string? entry,
        bool? dryRun)
    {
        if (entry is "")
        {
            throw ApiException.Invalid("The parameter entry may not be empty. Leave it out for all dead letters.");
        }

        JobClient client = (await call.SubjectAsync()).Jobs();
        var change = new DeadLetterChange(await FindAsync(client, kind, id, call.Aborted()), order.Value, entry);
        if (change.IsKeyUnknown)
        {
            throw ApiException.Missing("dead letter", entry!);
        }

        if (dryRun is true)
        {
            return NodeAnswer.Preview(change.Effect);
        }

        int count = await change.SendAsync(client, call.Aborted());
        return entry is not null && count == 0
            ? throw ApiException.Missing("dead letter", entry)
            : new NodeAnswer("done", change.OutcomeOf(count));
    }

    private static async Task<InboxStatus> FindAsync(JobClient client, string kind, string id, CancellationToken stop)
    {
        JobRoutes.RequireName(kind, id);
        return await client.GetInboxAsync(kind, id, stop) ?? throw ApiException.Missing("job", $"{kind}/{id}");
    }
}
