using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities.Calls;

/// <summary>Passes direct calls to the partitions of this process, after it has read what could forbid them. The reads
/// share requests, and do not pass through etcd's log. Thread-safe.</summary>
/// <remarks>A command that was confirmed before a call was made may not have come through its partition's watch yet.
/// The call must not overtake it, and a handler cannot be undone. So the inbox is read before the handler runs.
/// </remarks>
internal sealed class InboxChecks(LocalPartitions partitions, ICommitStore store, StoreSpace space)
{
    private const int MaxOperations = 128;

    private GroupCommitter<Part> Reader =>
        field ?? LazyInitializer.EnsureInitialized(ref field!, () => new GroupCommitter<Part>(ReadAsync));

    public void Receive(params IEnumerable<ICallGroup> groups)
    {
        List<Part> parts = [];
        foreach (ICallGroup group in groups)
        {
            if (partitions.Find(group.Kind, group.Hash) is not { } partition)
            {
                group.OnDeclined(Decline.NotOwner);
            }
            else if (partition.IsCrowded(group.Entity))
            {
                group.OnDeclined(Decline.Busy);
            }
            else
            {
                parts.Add(new Part(group, ReadsOf(partition.Keys, group)));
            }
        }

        Reader.AddRange(parts);
    }

    private static List<RequestOp> ReadsOf(EntityKeys keys, ICallGroup group)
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
        var request = new TxnRequest();
        List<Part> sent = [];
        foreach (Part part in parts.TakeWhile(part => request.Success.Count + part.Reads.Count <= MaxOperations))
        {
            request.Success.AddRange(part.Reads);
            sent.Add(part);
        }

        await space.CheckAsync().ConfigureAwait(false);
        space.Spend(sent.Sum(part => part.Group.Calls.Count), mayWriteState: true);
        TxnResponse answer = await store.TxnAsync(request).ConfigureAwait(false);
        int first = 0;
        foreach (Part part in sent)
        {
            bool hasKey = false;
            for (int index = first + 1; index < first + part.Reads.Count; index++)
            {
                hasKey |= answer.Responses[index].ResponseRange.Count > 0;
            }

            part.IsSettled = true;
            Pass(part.Group, answer.Responses[first].ResponseRange, mustBeStored: hasKey || space.IsNearlyFull);
            first += part.Reads.Count;
        }
    }

    private void Pass(ICallGroup group, RangeResponse commands, bool mustBeStored)
    {
        if (mustBeStored)
        {
            group.OnDeclined(Decline.Busy);
        }
        else if (partitions.Find(group.Kind, group.Hash) is { } partition)
        {
            partition.Receive(group, commands.Kvs is [var newest] ? newest.CreateRevision : 0);
        }
        else
        {
            group.OnDeclined(Decline.NotOwner);
        }
    }

    private sealed record Part(ICallGroup Group, List<RequestOp> Reads) : IGroupPart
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
                Group.OnDeclined(Decline.Busy);
            }
        }
    }
}
