using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>Keeps absent keys occupied until a transaction has written, so that nobody can create and delete them in
/// between unseen. Pure.</summary>
internal static class HoldPlan
{
    /// <summary>The transaction before the real one: the same guards, and placeholders instead of writes.</summary>
    public static TxnPlan Place(TxnPlan plan, TxnForm form)
    {
        string txnId = plan.TxnId + ":hold";
        var value = ByteString.CopyFrom(
            [.. KeyState.HoldMark, .. ByteString.CopyFromUtf8(txnId).Span]);
        var request = new TxnRequest();
        request.Compare.AddRange(plan.Request.Compare);
        request.Failure.AddRange(plan.Request.Failure);
        request.Success.Add(TxnParts.Put(form.Marker, ByteString.CopyFromUtf8(txnId), form.Lease));
        request.Success.AddRange(plan.Holds.Select(key => TxnParts.Put(key, value, form.Lease)));
        return plan with { Request = request, TxnId = txnId, Groups = [] };
    }

    /// <summary>The real transaction, which finds its placeholders as they were put.</summary>
    /// <param name="plan">As it was packed.</param>
    /// <param name="form">Of the tree.</param>
    /// <param name="revision">Of the placeholders and the marker.</param>
    public static TxnPlan Commit(TxnPlan plan, TxnForm form, long revision)
    {
        HashSet<ByteString> held = [.. plan.Holds.Select(key => key.Bytes), form.Marker.Bytes];
        TxnRequest request = plan.Request.Clone();
        foreach (Compare compare in request.Compare.Where(compare => compare.Target is Compare.Types.CompareTarget.Mod))
        {
            // Nothing else had changed in a guarded range when the placeholders were put; now they are the newest in
            // it.
            compare.ModRevision = !compare.RangeEnd.IsEmpty ? revision + 1
                : held.Contains(compare.Key) ? revision
                : compare.ModRevision;
        }

        return plan with
        {
            Request = request,
            MarkerRevision = revision,
            Guards = [.. plan.Guards.Select(guard =>
                guard.IsRange || held.Contains(guard.Key.Bytes) ? guard with { ModRevision = revision } : guard)],
            Holds = [],
        };
    }

    /// <summary>Takes the placeholders away that are still there.</summary>
    public static TxnRequest Release(ImmutableArray<EtcdKey> keys, TxnForm form, long revision)
    {
        var request = new TxnRequest();
        if (form.Fence is { } fence)
        {
            request.Compare.Add(Etcd.Guard.CreateRevision(Etcd.KeyRange.Single(fence.Key.Bytes))
                .EqualTo(fence.CreateRevision));
        }

        request.Success.AddRange(keys.Select(key => Etcd.Op.Txn(new TxnRequest
        {
            Compare = { TxnParts.IsAt(key, revision) },
            Success = { TxnParts.Delete(key) },
        })));
        return request;
    }
}
