using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Entities.Calls;

/// <summary>Passes direct calls to the partitions of this process, after it has read what could forbid them. The reads
/// share requests, and do not pass through etcd's log. Thread-safe.</summary>
/// <remarks>A command that was confirmed before a call was made may not have come through its partition's watch yet.
/// The call must not overtake it, and a handler cannot be undone. So the inbox is read before the handler runs.
/// </remarks>
internal sealed class InboxChecks(
    LocalPartitions partitions, ICommitStore store, StoreSpace space, DeclineLog declines)
{
    private const int MaxOperations = 128;

    private GroupCommitter<Part> Reader =>
        field ?? LazyInitializer.EnsureInitialized(ref field!, () => new GroupCommitter<Part>(ReadAsync));

    public void Receive(params IEnumerable<ICallGroup> groups)
    {
        List<Part> parts = [];
        foreach (ICallGroup group in groups)
        {
            if (partitions.Find(group.Kind, group.Hash) is { } partition && !partition.IsCrowded(group.Entity))
            {
                parts.Add(new Part(this, group, partition.Keys));
            }
            else
            {
                Pass(new CheckedCalls(group, NewestCommand: 0, Obstacle.Backlog));
            }
        }

        Reader.AddRange(parts);
    }

    /// <returns>The newest command, the entity's key if that is wanted, and the keys of the ids.</returns>
    private static List<RequestOp> ReadsOf(EntityKeys keys, ICallGroup group, bool readsRecord)
    {
        KeyRange commands = keys.Commands(group.Hash);
        var newest = new RangeRequest
        {
            Key = commands.Key,
            RangeEnd = commands.End,
            KeysOnly = true,
            Limit = 1,
            SortTarget = RangeRequest.Types.SortTarget.Create,
            SortOrder = RangeRequest.Types.SortOrder.Descend,
        };
        List<RequestOp> reads = [Op.Get(newest)];
        if (readsRecord)
        {
            reads.Add(TxnParts.Count(KeyRange.Single(keys.Record(group.Entity))));
        }

        foreach (StoredMessage call in group.Calls)
        {
            // An id has a key while its command waits or is a dead letter, while a retry needs it, and if release 0.5.0
            // has stored it. Only the stored path knows what to do then.
            if (call.Header!.Id is { } id)
            {
                reads.Add(Op.Get(keys.Seen(group.Entity, id)));
            }
        }

        return reads;
    }

    private async Task ReadAsync(List<Part> parts)
    {
        await space.CheckAsync().ConfigureAwait(false);

        // A store that is nearly full takes the same calls as on the stored path, which would only fill it faster.
        bool isNearlyFull = space.IsNearlyFull;
        bool isFull = space.Share >= EntityDestination.MaxShareForExistingEntities;
        var request = new TxnRequest();
        List<(Part Part, int Reads)> sent = [];
        foreach (Part part in parts)
        {
            List<RequestOp> reads = ReadsOf(part.Keys, part.Group, readsRecord: isNearlyFull);
            if (request.Success.Count + reads.Count > MaxOperations)
            {
                break;
            }

            request.Success.AddRange(reads);
            sent.Add((part, reads.Count));
        }

        space.Spend(sent.Sum(one => one.Part.Group.Calls.Count), mayWriteState: true);
        TxnResponse answer = await store.TxnAsync(request).ConfigureAwait(false);
        int first = 0;
        foreach ((Part part, int reads) in sent)
        {
            bool isNewEntity = isNearlyFull && answer.Responses[first + 1].ResponseRange.Count == 0;
            Obstacle? obstacle = isFull || isNewEntity ? Obstacle.Full : null;
            for (int index = first + (isNearlyFull ? 2 : 1); index < first + reads; index++)
            {
                obstacle = answer.Responses[index].ResponseRange.Count > 0 ? Obstacle.Id : obstacle;
            }

            part.IsSettled = true;
            long newest = answer.Responses[first].ResponseRange.Kvs is [var command] ? command.CreateRevision : 0;
            Pass(new CheckedCalls(part.Group, newest, obstacle));
            first += reads;
        }
    }

    private void Pass(CheckedCalls calls)
    {
        if (partitions.Find(calls.Group.Kind, calls.Group.Hash) is { } partition)
        {
            partition.Receive(calls);
        }
        else
        {
            Refuse(calls.Group, Decline.NotOwner, Obstacle.Moved);
        }
    }

    private void Refuse(ICallGroup group, Decline reason, Obstacle obstacle)
    {
        declines.OnDeclined(group.Kind, group.Calls.Count, obstacle);
        group.OnDeclined(reason);
    }

    private sealed record Part(InboxChecks Checks, ICallGroup Group, EntityKeys Keys) : IGroupPart
    {
        public string ContestedKey => Group.Calls[0].Name;

        public int PayloadBytes => 0;

        // The number of operations is the tighter limit.
        public int RequestBytes => 0;

        public CancellationToken Cancel => default;

        public bool IsSettled { get; set; }

        // The caller meets the failure again when it stores the calls.
        public void Fail(Exception failure)
        {
            if (!IsSettled)
            {
                Checks.Refuse(Group, Decline.Busy, Obstacle.Etcd);
            }
        }
    }
}
