using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Etcd.Electing;

/// <summary><see cref="QueueRecipe"/> in the client's types, and the requests that only a client sends.</summary>
internal static class QueueRequests
{
    /// <summary>All candidates: <c>{name}/</c>.</summary>
    public static KeyRange Candidates(string name) => KeyRange.Prefix(name + "/");

    /// <summary>A candidate: <c>{name}/{lease id in lower-case hexadecimal, without padding}</c>.</summary>
    public static ByteString Candidate(string name, long leaseId) =>
        QueueRecipe.KeyOf(ByteString.CopyFromUtf8(name), leaseId);

    /// <summary>Q1: takes the place at the end, or finds the place that the lease has already.</summary>
    public static TxnRequest Enter(ByteString key, ByteString value, long leaseId) =>
        QueueRecipe.Enter(key, value, leaseId);

    /// <summary>Q2, Q3: proves the own key, and reads who is directly before it and who is first.</summary>
    public static TxnRequest Look(FencingToken own, KeyRange candidates, ByteString? alsoRead = null)
    {
        RangeRequest predecessor = QueueRecipe.Predecessor((candidates.Key, candidates.End), own.CreateRevision);
        TxnRequest look = QueueRecipe.IfCreatedAt(
            own.CreateRevision,
            own.Key,
            new RequestOp { RequestRange = predecessor },
            new RequestOp { RequestRange = First(candidates) });
        if (alsoRead is not null)
        {
            look.Success.Add(new RequestOp { RequestRange = new RangeRequest { Key = alsoRead } });
        }

        return look;
    }

    /// <summary>Who was created first.</summary>
    public static RangeRequest First(KeyRange candidates) => QueueRecipe.First((candidates.Key, candidates.End));

    /// <summary>Q5: changes the value, if the key is still the same.</summary>
    public static TxnRequest Proclaim(FencingToken own, ByteString value) =>
        QueueRecipe.Proclaim(own.CreateRevision, own.Key, value, own.LeaseId);

    /// <summary>Q5: deletes the key, if it is still the same.</summary>
    /// <param name="own">The key.</param>
    /// <param name="also">What else is done then.</param>
    public static TxnRequest Resign(FencingToken own, params IReadOnlyList<RequestOp> also) =>
        QueueRecipe.IfCreatedAt(own.CreateRevision, own.Key, [QueueRecipe.Delete(own.Key), .. also]);

    /// <summary>Deletes the key of a lease when it is not known whether, and when, it was created.</summary>
    public static TxnRequest Withdraw(ByteString key, long leaseId) => new()
    {
        Compare =
        {
            new Compare
            {
                Key = key,
                Target = Compare.Types.CompareTarget.Lease,
                Result = Compare.Types.CompareResult.Equal,
                Lease = leaseId,
            },
        },
        Success = { QueueRecipe.Delete(key) },
    };
}
