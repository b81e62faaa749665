using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Lets tools treat the inboxes of jobs and of entities alike. The name of the kind tells them apart.
/// </summary>
internal static class EntityToolsClient
{
    /// <inheritdoc cref="EntityStoreClient.ListKindsAsync"/>
    public static Task<SortedDictionary<string, int>> ListEntityKindsAsync(
        this JobClient jobs, CancellationToken cancel) => JobClient.Guarded(
            mayWrite: false, () => EntityStoreClient.ListKindsAsync(jobs.Inboxes.Etcd, jobs.Inboxes.Keys, cancel));

    /// <summary>The current revision of etcd.</summary>
    public static Task<long> ReadRevisionAsync(this JobClient jobs, CancellationToken cancel) =>
        JobClient.Guarded(mayWrite: false, async () =>
        {
            var any = new RangeRequest { Key = ByteString.CopyFromUtf8(jobs.Inboxes.Keys.Root), CountOnly = true };
            RangeResponse read = await jobs.Inboxes.Etcd.Kv.RangeAsync(any, default, cancel).ConfigureAwait(false);
            return read.Header.Revision;
        });

    /// <returns>Null unless it is a kind of entities.</returns>
    public static async Task<EntityStoreClient?> FindEntitiesAsync(
        this JobClient jobs, string kind, CancellationToken cancel)
    {
        SortedDictionary<string, int> kinds = await jobs.ListEntityKindsAsync(cancel).ConfigureAwait(false);
        if (!kinds.TryGetValue(kind, out int partitions))
        {
            return null;
        }

        // A client may have taken a kind of jobs for entities.
        bool isOfJobs = partitions == 0
            && !(await jobs.ListPageAsync(kind, limit: 1, after: null, cancel).ConfigureAwait(false)).IsEmpty;
        return isOfJobs ? null : new EntityStoreClient(jobs.Inboxes, kind);
    }

    /// <returns>Null if there is no such job. Every id of an entity has an inbox.</returns>
    public static async Task<InboxStatus?> GetAnyInboxAsync(
        this JobClient jobs, string kind, string id, CancellationToken cancel) =>
        await jobs.FindEntitiesAsync(kind, cancel).ConfigureAwait(false) is { } entities
            ? (await entities.GetAsync(id, cancel).ConfigureAwait(false)).Inbox
            : await jobs.GetInboxAsync(kind, id, cancel).ConfigureAwait(false);

    /// <summary>Inboxes whose counts add up to those of the kind.</summary>
    public static async Task<ImmutableArray<InboxStatus>> CountInboxesAsync(
        this JobClient jobs, string kind, CancellationToken cancel) =>
        await jobs.FindEntitiesAsync(kind, cancel).ConfigureAwait(false) is { } entities
            ? [(await entities.GetBacklogAsync(cancel).ConfigureAwait(false)).Total]
            : await jobs.ListInboxesAsync(kind, cancel).ConfigureAwait(false);

    /// <summary>The inboxes of the entities that have dead letters, errors or commands.</summary>
    /// <param name="kind">Null for all kinds.</param>
    /// <param name="limit">For each kind.</param>
    /// <returns>Also how many more there are.</returns>
    public static async Task<(List<InboxStatus> Inboxes, int More)> ListEntityInboxesAsync(
        this JobClient jobs, string? kind, int limit, CancellationToken cancel)
    {
        const int ReadsAtOnce = 32;
        List<InboxStatus> inboxes = [];
        int more = 0;
        IEnumerable<string> kinds = (await jobs.ListEntityKindsAsync(cancel).ConfigureAwait(false)).Keys;
        foreach (string name in kinds.Where(name => name.Equals(kind ?? name, StringComparison.Ordinal)))
        {
            var entities = new EntityStoreClient(jobs.Inboxes, name);
            (List<LateEntity> page, int total) = await new BacklogPageClient(jobs.Inboxes.Etcd, entities)
                .ReadAsync(search: null, offset: 0, limit, cancel).ConfigureAwait(false);
            more += Math.Max(0, total - limit);
            foreach (LateEntity[] some in page.Chunk(ReadsAtOnce))
            {
                EntityStatus[] found =
                    await Task.WhenAll(some.Select(late => entities.GetAsync(late.Id, cancel))).ConfigureAwait(false);
                inboxes.AddRange(found.Select(one => one.Inbox).Where(inbox => !inbox.Entries.IsEmpty)
                    .Select(inbox => inbox with { Entries = [] }));
            }
        }

        return (inboxes, more);
    }
}
