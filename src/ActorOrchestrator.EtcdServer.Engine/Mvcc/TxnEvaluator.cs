using ActorOrchestrator.EtcdServer.Leases;
using Google.Protobuf.Collections;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>Does transactions: all compares, then all checks, then the operations in order (T1, T2, T5).</summary>
internal sealed class TxnEvaluator(StoreWriter store, ILeaseBook leases)
{
    // Which branches are taken, of nested transactions too, in the order in which they are met.
    private readonly List<bool> _verdicts = [];

    // What will be done, in order, without what only holds it together.
    private readonly List<RequestOp> _taken = [];

    /// <summary>Does a transaction.</summary>
    /// <param name="request">The transaction.</param>
    /// <param name="horizon">How far back its ranges may read.</param>
    /// <returns>The answer without the outer header.</returns>
    /// <exception cref="RefusedException">One of the operations cannot be done; then none was.</exception>
    public TxnResponse Run(TxnRequest request, Horizon horizon)
    {
        _verdicts.Clear();
        _taken.Clear();
        Choose(request);
        Check(horizon);
        int next = 0;
        return Do(request, horizon, ref next);
    }

    private static RepeatedField<RequestOp> BranchOf(TxnRequest request, bool succeeded) =>
        succeeded ? request.Success : request.Failure;

    private void Choose(TxnRequest request)
    {
        bool succeeded = CompareRule.AllHold(request.Compare, store.Keys.Tree);
        _verdicts.Add(succeeded);
        foreach (RequestOp operation in BranchOf(request, succeeded).AsSpan())
        {
            if (operation.RequestTxn is { } nested)
            {
                Choose(nested);
            }
            else
            {
                _taken.Add(operation);
            }
        }
    }

    // Puts first, as etcd does it: of several errors it matters which is told.
    private void Check(Horizon horizon)
    {
        bool keeps = false;
        foreach (RequestOp operation in _taken)
        {
            if (operation.RequestPut is { } put)
            {
                Check(put);
                keeps |= put.IgnoreValue || put.IgnoreLease;
            }
        }

        var reader = new RangeReader(store.Keys.Tree, store.Revision, horizon);
        foreach (RequestOp operation in _taken)
        {
            if (operation.RequestRange is { } range)
            {
                reader.CheckPart(range);
            }
        }

        if (keeps)
        {
            CheckWhatIsKept();
        }
    }

    // Here the key is asked for before the lease; outside of a transaction it is the other way round.
    private void Check(PutRequest put)
    {
        if ((put.IgnoreValue || put.IgnoreLease) && store.Keys.Tree.Find(put.Key.Span) is not { IsTombstone: false })
        {
            throw new RefusedException(EtcdErrorTexts.KeyNotFound);
        }

        if (put.Lease != 0 && !leases.Exists(put.Lease))
        {
            throw new RefusedException(EtcdErrorTexts.LeaseNotFound);
        }
    }

    // A delete without an end is allowed beside puts (T4), and may take away what one of them wants to keep.
    private void CheckWhatIsKept()
    {
        List<KeyRange> deleted = [];
        foreach (RequestOp operation in _taken)
        {
            if (operation.RequestDeleteRange is { } delete)
            {
                deleted.Add(KeyRange.Of(delete.Key, delete.RangeEnd));
            }
            else if (operation.RequestPut is { } put && (put.IgnoreValue || put.IgnoreLease)
                && deleted.Exists(range => range.Contains(put.Key.Span)))
            {
                throw new RefusedException(EtcdErrorTexts.KeyNotFound);
            }
        }
    }

    private TxnResponse Do(TxnRequest request, Horizon horizon, ref int next)
    {
        bool succeeded = _verdicts[next++];
        var response = new TxnResponse { Succeeded = succeeded };
        foreach (RequestOp operation in BranchOf(request, succeeded).AsSpan())
        {
            response.Responses.Add(Do(operation, horizon, ref next));
        }

        return response;
    }

    private ResponseOp Do(RequestOp operation, Horizon horizon, ref int next)
    {
        switch (operation.RequestCase)
        {
            case RequestOp.RequestOneofCase.RequestRange:
                var reader = new RangeReader(store.Keys.Tree, store.Revision, horizon);
                return new ResponseOp { ResponseRange = reader.ReadPart(operation.RequestRange) };
            case RequestOp.RequestOneofCase.RequestPut:
                PutResponse put = store.Put(operation.RequestPut);
                put.Header = new ResponseHeader { Revision = store.Revision };
                return new ResponseOp { ResponsePut = put };
            case RequestOp.RequestOneofCase.RequestDeleteRange:
                DeleteRangeResponse delete = store.Delete(operation.RequestDeleteRange);
                delete.Header = new ResponseHeader { Revision = store.Revision };
                return new ResponseOp { ResponseDeleteRange = delete };
            default:
                TxnResponse nested = Do(operation.RequestTxn, horizon, ref next);
                nested.Header = new ResponseHeader();
                return new ResponseOp { ResponseTxn = nested };
        }
    }
}
