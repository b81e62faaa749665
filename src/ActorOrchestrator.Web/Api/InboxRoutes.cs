using ActorOrchestrator.Dashboard.Reading;
using ActorOrchestrator.Entities;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The inbox of one job or entity, which is named as in <see cref="JobRoutes"/>, or those of a kind.
/// </summary>
internal static class InboxRoutes
{
    private const int MaxPageSize = 200;

    public static void Map(RouteGroupBuilder inbox)
    {
        inbox.MapGet("", ShowAsync).WithSummary("The dead letters, commands and reminders of one job or entity.");
        inbox.MapPost("/{order}", CommandAsync).WithSummary("Retries or discards entries of a job's inbox.");
        inbox.MapPost("/all/{order}", CommandAllAsync).WithSummary("Retries or discards for all jobs of a kind.");
    }

    private static async Task<InboxInfo> ShowAsync(
        [AsParameters] ClusterCall call, string kind, string id, Word<InboxEntryState>? entries, int? offset,
        int? limit)
    {
        if (entries is null && (offset, limit) is not (null, null))
        {
            throw ApiException.Invalid("The parameters offset and limit need the parameter entries.");
        }

        JobClient client = (await call.SubjectAsync()).Jobs();
        InboxStatus inbox = await FindAsync(client, kind, id, call.Aborted());
        if (entries?.Value is not { } state)
        {
            return InboxInfo.Of(inbox);
        }

        var paging = new Paging(call.Http, Search: null, offset, limit);
        (int skipped, int size) = paging.Bounds(MaxPageSize);
        InboxReader reader = await InboxReader.OfAsync(client, inbox, call.Aborted());
        paging.SetTotal(reader.CountOf(state));
        return InboxInfo.Of(inbox with { Entries = await reader.PageAsync(state, skipped, size, call.Aborted()) });
    }

    private static async Task<NodeAnswer> CommandAsync(
        [AsParameters] ClusterCall call, Word<InboxOrder> order, string kind, string id, string? entry,
        long? asOf, bool? dryRun)
    {
        if (entry is "")
        {
            throw ApiException.Invalid("The parameter entry may not be empty. Leave it out for all dead letters.");
        }

        if (entry is not null && order.Value is InboxOrder.RetryNow)
        {
            throw ApiException.Invalid("The order retry-now does not take the parameter entry.");
        }

        JobClient client = (await call.SubjectAsync()).Jobs();
        long revision = await RevisionAsync(client, asOf, call.Aborted());
        InboxStatus inbox = await FindAsync(client, kind, id, call.Aborted());
        InboxChange change = await InboxChange.OfAsync(client, inbox, order.Value, entry, revision, call.Aborted());
        return await SendAsync(client, change, isPreviewed: asOf is not null, dryRun, call.Aborted());
    }

    private static async Task<NodeAnswer> CommandAllAsync(
        [AsParameters] ClusterCall call, Word<InboxOrder> order, string kind, long? asOf, bool? dryRun)
    {
        JobClient client = (await call.SubjectAsync()).Jobs();
        long revision = await RevisionAsync(client, asOf, call.Aborted());
        ImmutableArray<InboxStatus> inboxes = await client.CountInboxesAsync(kind, call.Aborted());
        if (inboxes.IsEmpty && (await client.ListPageAsync(kind, limit: 1, after: null, call.Aborted())).IsEmpty)
        {
            throw ApiException.Missing("kind of jobs", kind);
        }

        var change = new InboxChange(kind, Id: null, inboxes, order.Value, Key: null)
        {
            AsOf = revision,
            IsForEntities = await client.FindEntitiesAsync(kind, call.Aborted()) is not null,
        };
        return await SendAsync(client, change, isPreviewed: asOf is not null, dryRun, call.Aborted());
    }

    private static Task<long> RevisionAsync(JobClient client, long? asOf, CancellationToken stop) => asOf switch
    {
        null => client.ReadRevisionAsync(stop),
        < 1 => throw ApiException.Invalid("asOf must be at least 1."),
        { } previewed => Task.FromResult(previewed),
    };

    private static async Task<NodeAnswer> SendAsync(
        JobClient client, InboxChange change, bool isPreviewed, bool? dryRun, CancellationToken stop)
    {
        string? entry = change.Key;
        ApiException NoSuchEntry() =>
            ApiException.Missing(change.Order is InboxOrder.Retry ? "dead letter" : "message with the key", entry!);
        if (change.IsKeyUnknown)
        {
            throw NoSuchEntry();
        }

        if (dryRun is true)
        {
            return NodeAnswer.Preview(change.Effect) with { AsOf = change.AsOf };
        }

        int count = await change.SendAsync(client, stop);
        if (entry is not null && count == 0)
        {
            throw NoSuchEntry();
        }

        bool mayHaveNewer = isPreviewed && change.Order is not InboxOrder.RetryNow && count < change.Count;
        string note = mayHaveNewer ? " Dead letters that are newer than the preview are left alone." : "";
        return new NodeAnswer("done", change.OutcomeOf(count) + note);
    }

    private static async Task<InboxStatus> FindAsync(JobClient client, string kind, string id, CancellationToken stop)
    {
        JobRoutes.RequireName(kind, id);
        return await client.GetAnyInboxAsync(kind, id, stop) ?? throw ApiException.Missing("job", $"{kind}/{id}");
    }
}
