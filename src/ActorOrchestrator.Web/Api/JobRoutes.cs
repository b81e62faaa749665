using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The jobs. One is named in the query, since an id such as <c>..</c> does not survive in a path.</summary>
internal static class JobRoutes
{
    private static readonly TimeSpan ResetTimeout = TimeSpan.FromSeconds(45);

    public static void Map(RouteGroupBuilder jobs)
    {
        jobs.MapGet("", ListAsync).WithSummary("A page of the jobs that match, 200 by default, and the counts of all.");
        jobs.MapGet("/status", ShowAsync).WithSummary("One job with its value, checkpoint and recent failures.");
        jobs.MapPost("/{order}", CommandAsync).WithSummary("Pauses, resumes, restarts, resets, moves or unpins a job.");
    }

    public static void RequireName(string kind, string id)
    {
        if (kind is "" || id is "")
        {
            throw ApiException.Invalid("The parameters kind and id may not be empty.");
        }
    }

    private static async Task<JobList> ListAsync(
        [AsParameters] ClusterCall call, string? kind, Word<JobState>? state, string? member,
        Word<InboxEntryState>? inbox, [AsParameters] Paging paging)
    {
        paging.RequireBounds();
        Look look = await call.LookAsync();
        JobsLook all = look.Jobs.Fresh;
        bool isFiltered = (kind, state, member, inbox, paging.Search) is not (null, null, null, null, null or "");
        JobPage page = await call.Observer.Jobs!.FindAsync(
            all.Summary, isFiltered ? Matches : null, paging.Offset ?? 0, paging.Limit ?? JobSummary.MaxRows,
            call.Aborted());
        paging.SetTotal(page.Matches);
        return new JobList(
            [.. page.Rows.Select(row => JobInfo.Of(row.Job, row.Inbox, look))], page.Matches,
            all.States, all.Kinds, all.Members, all.Inboxes);

        bool Matches(JobRow row) => row.Job.Matches(kind, state?.Value, member)
            && (inbox is null || row.Holds(inbox.Value))
            && (paging.Search is null || row.Job.Mentions(paging.Search));
    }

    private static async Task<JobDetail> ShowAsync([AsParameters] ClusterCall call, string kind, string id)
    {
        JobClient client = (await call.SubjectAsync()).Jobs();
        JobStatus job = await FindAsync(client, kind, id, call.Aborted());
        IEnumerable<InboxStatus> inbox = await client.Inboxes.CountAsync([JobAddress.Of(kind, id)], call.Aborted());
        return new JobDetail(
            JobInfo.Of(job, inbox.SingleOrDefault(), await call.LookAsync()), KeyValues.OfJob(job.Value),
            KeyValues.OfJob(job.Checkpoint), await client.ListMembersAsync(kind, id, call.Aborted()),
            await client.GetFailuresAsync(kind, id, call.Aborted()),
            IsPartition: await client.FindEntitiesAsync(kind, call.Aborted()) is not null);
    }

    private static async Task<NodeAnswer> CommandAsync(
        [AsParameters] ClusterCall call, Word<JobOrder> order, string kind, string id, string? member, bool? dryRun)
    {
        if ((order.Value is JobOrder.Move) != (member is not null))
        {
            throw ApiException.Invalid("The order move needs the parameter member, and no other order takes it.");
        }

        JobClient client = (await call.SubjectAsync()).Jobs();
        JobStatus job = await FindAsync(client, kind, id, call.Aborted());
        if (member is not null && await JobChange.RefuseMoveAsync(client, job, member, call.Aborted()) is { } why)
        {
            throw new ApiException("AO-JOB-0301", why);
        }

        var change = new JobChange(job, order.Value, member);
        if (dryRun is true)
        {
            return NodeAnswer.Preview(change.Effect);
        }

        // A reset pauses the job first, so it must continue if the caller leaves.
        CancellationToken stop = order.Value is JobOrder.Reset ? CancellationToken.None : call.Aborted();
        await change.SendAsync(client, call.Host.Time, ResetTimeout, stop);
        return new NodeAnswer("done", change.Effect);
    }

    private static async Task<JobStatus> FindAsync(JobClient client, string kind, string id, CancellationToken stop)
    {
        RequireName(kind, id);
        return await client.GetStatusAsync(kind, id, stop) ?? throw ApiException.Missing("job", $"{kind}/{id}");
    }
}
