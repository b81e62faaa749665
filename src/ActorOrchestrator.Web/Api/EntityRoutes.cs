using System.Globalization;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.Entities;
using Google.Protobuf;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The entities. They are read from etcd on request, which activates none.</summary>
internal static class EntityRoutes
{
    private const int MaxPageSize = 10_000;

    public static void Map(RouteGroupBuilder entities)
    {
        entities.MapGet("", ListKindsAsync).WithSummary("The kinds of entities, and what waits for them.");
        entities.MapGet("/ids", ListAsync).WithSummary("A page of the ids of one kind.");
        entities.MapGet("/backlog", ListBacklogAsync)
            .WithSummary("A page of the entities of one kind that have dead letters, errors or waiting commands.");
        entities.MapGet("/status", ShowAsync).WithSummary("The state and the partition of one entity.");
        entities.MapDelete("", DeleteAsync).WithSummary("Deletes the state and the reminders of one entity.");
    }

    public static async Task<ImmutableArray<EntityKindInfo>> ReadKindsAsync(JobClient jobs, CancellationToken stop)
    {
        List<EntityKindInfo> kinds = [];
        foreach ((string kind, int partitions) in await jobs.ListEntityKindsAsync(stop))
        {
            (InboxStatus total, ImmutableArray<LateEntity> late) =
                await new EntityStoreClient(jobs.Inboxes, kind).GetBacklogAsync(stop);
            IEnumerable<EntityExample> examples = late.Select(one => new EntityExample(one.Id, one.Since, one.Error));
            kinds.Add(new EntityKindInfo(kind, partitions, total.Commands, total.DeadLetters, [.. examples]));
        }

        return [.. kinds];
    }

    public static async Task<(string? State, JobStatus? Partition, bool Exists)> ReadAsync(
        JobClient jobs, string kind, string id, CancellationToken stop)
    {
        var entities = new EntityStoreClient(jobs.Inboxes, kind);
        (EntityRecord record, int? partition) = await entities.ReadRecordAsync(id, stop);
        JobStatus? job = null;
        if (partition is { } number)
        {
            job = await jobs.GetStatusAsync(kind, number.ToString(CultureInfo.InvariantCulture), stop);
        }
        else
        {
            // A kind without partitions is unknown, unless commands were sent to it.
            entities = await FindAsync(jobs, kind, stop);
        }

        // Only an entity without a state needs its inbox to tell whether it exists.
        bool exists = record.State is not null || (await entities.GetAsync(id, stop)).Exists;
        return (record.State?.ToStringUtf8(), job, exists);
    }

    private static async Task<ImmutableArray<EntityKindInfo>> ListKindsAsync([AsParameters] ClusterCall call) =>
        await ReadKindsAsync((await call.SubjectAsync()).Jobs(), call.Aborted());

    private static async Task<EntityPage> ListAsync(
        [AsParameters] ClusterCall call, string kind, string? after, [AsParameters] Paging paging)
    {
        (int offset, int limit) = paging.Bounds(MaxPageSize);
        EntityKeys keys = (await FindAsync(call, kind)).Keys;
        var matches = KeyRange.Prefix(keys.Record(paging.Search ?? ""));
        ByteString start = matches.Key;
        if (!string.IsNullOrEmpty(after))
        {
            var next = ByteString.CopyFromUtf8(keys.Record(after) + '\0');
            start = next.Span.SequenceCompareTo(start.Span) > 0 ? next : start;
        }

        IEtcdKv kv = (await call.SubjectAsync()).Etcd.Kv;
        RangeResponse page = start.Span.SequenceCompareTo(matches.End.Span) < 0
            ? await call.Host.Ranges.FirstAsync(kv, start, matches.End, offset + limit, revision: 0, call.Aborted())
            : new RangeResponse();
        paging.SetTotal(page.Count);
        return new EntityPage(
            [.. page.Kvs.Skip(offset).Select(record => keys.IdOf(record.Key))], Math.Max(0, page.Count - offset));
    }

    private static async Task<ImmutableArray<EntityExample>> ListBacklogAsync(
        [AsParameters] ClusterCall call, string kind, [AsParameters] Paging paging)
    {
        (int offset, int limit) = paging.Bounds(MaxPageSize);
        var backlog = new BacklogPageClient((await call.SubjectAsync()).Etcd, await FindAsync(call, kind));
        (List<LateEntity> page, int total) = await backlog.ReadAsync(paging.Search, offset, limit, call.Aborted());
        paging.SetTotal(total);
        return [.. page.Select(one => new EntityExample(one.Id, one.Since, one.Error))];
    }

    private static async Task<EntityDetail> ShowAsync([AsParameters] ClusterCall call, string kind, string id)
    {
        JobRoutes.RequireName(kind, id);
        (string? state, JobStatus? job, bool exists) =
            await ReadAsync((await call.SubjectAsync()).Jobs(), kind, id, call.Aborted());
        JobInfo? partition = job is null ? null : JobInfo.Of(job, inbox: null, await call.LookAsync());
        return new EntityDetail(KeyValues.OfJob(state), partition, exists);
    }

    private static async Task<NodeAnswer> DeleteAsync(
        [AsParameters] ClusterCall call, string kind, string id, bool? dryRun)
    {
        JobRoutes.RequireName(kind, id);
        EntityStoreClient entities = await FindAsync(call, kind);
        EntityDeletion deletion = await EntityDeletion.ReadAsync(entities, id, call.Aborted());
        if (deletion.Refusal is { } why)
        {
            throw new ApiException(EntityDeletion.RefusalCode, why);
        }

        return dryRun is true
            ? NodeAnswer.Preview(deletion.Effect)
            : new NodeAnswer("done", deletion.OutcomeOf(await entities.Repairs.DeleteAsync(id, call.Aborted())));
    }

    private static async Task<EntityStoreClient> FindAsync(ClusterCall call, string kind) =>
        await FindAsync((await call.SubjectAsync()).Jobs(), kind, call.Aborted());

    private static async Task<EntityStoreClient> FindAsync(JobClient jobs, string kind, CancellationToken stop) =>
        await jobs.FindEntitiesAsync(kind, stop) ?? throw ApiException.Missing("kind of entities", kind);
}
