namespace ActorOrchestrator.EtcdServer.Tests.Histories;

/// <summary>What the clients of a history do.</summary>
internal static class Operations
{
    private const int Keys = 3;

    private static readonly CallOptions Once = new() { Repeat = RepeatRule.Never };

    /// <summary>Does a random one; it has no end if it has failed.</summary>
    public static async Task<Operation> DoAsync(IEtcdClient etcd, Random random, string value, Func<long> now)
    {
        string key = $"k{random.Next(Keys)}";
        var kind = (OperationKind)random.Next(5);
        var operation = new Operation(
            kind, key, kind is OperationKind.Put or OperationKind.Swap ? value : null, now());
        try
        {
            Operation done = await SendAsync(etcd, operation);
            return done with { Ended = now() };
        }
        catch (EtcdException)
        {
            return operation;
        }
    }

    private static async Task<Operation> SendAsync(IEtcdClient etcd, Operation operation)
    {
        switch (operation.Kind)
        {
            case OperationKind.Put:
                PutResponse put = await etcd.Kv.PutAsync(operation.Key, operation.Value!, options: Once);
                return operation with { Revision = put.Header.Revision, HasWritten = true };
            case OperationKind.Delete:
                DeleteRangeResponse deleted = await etcd.Kv.DeleteAsync(operation.Key, Once);
                return operation with { Revision = deleted.Header.Revision, HasWritten = deleted.Deleted > 0 };
            case OperationKind.Swap:
                KeyValue? before = await etcd.Kv.GetAsync(operation.Key);
                TxnResponse swapped = await Etcd.Txn
                    .When(Guard.ModRevision(operation.Key).EqualTo(before?.ModRevision ?? 0))
                    .Then(Op.Put(operation.Key, operation.Value!)).CommitAsync(etcd.Kv, Once);
                return operation with { Revision = swapped.Header.Revision, HasWritten = swapped.Succeeded };
            default:
                RangeResponse read = await etcd.Kv.RangeAsync(
                    new RangeRequest
                    {
                        Key = Google.Protobuf.ByteString.CopyFromUtf8(operation.Key),
                        Serializable = operation.Kind is OperationKind.StaleRead,
                    },
                    Once);
                return operation with
                {
                    Revision = read.Header.Revision,
                    Found = read.Kvs.SingleOrDefault()?.Value.ToStringUtf8(),
                };
        }
    }

    /// <summary>Every change of the store so far.</summary>
    public static async Task<List<(long Revision, string Key, string? Value)>> EventsAsync(IEtcdClient etcd)
    {
        long last = (await etcd.Kv.PutAsync("end", "")).Header.Revision;
        List<(long, string, string?)> events = [];
        await using IEtcdWatcher watcher = etcd.Watch.Open(new WatchSpec(KeyRange.EntireStore) { StartRevision = 1 });
        await foreach (WatchBatch batch in watcher.ReadAllAsync())
        {
            events.AddRange(batch.Events.Where(change => change.Kv.ModRevision < last).Select(change => (
                change.Kv.ModRevision, change.Kv.Key.ToStringUtf8(),
                change.Type is Event.Types.EventType.Put ? change.Kv.Value.ToStringUtf8() : null)));
            if (batch.LastRevision >= last)
            {
                break;
            }
        }

        return events;
    }
}
