using Google.Protobuf.Collections;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>What a request may add to the store, as the quota counts it. What adds nothing always passes.
/// </summary>
internal static class QuotaCost
{
    /// <summary>Bytes of a lease.</summary>
    public const long OfLease = 64;

    private const long OfPair = 256;

    /// <summary>Bytes of a put.</summary>
    public static long Of(PutRequest request) => OfPair + request.Key.Length + request.Value.Length;

    /// <summary>Bytes of the more expensive branch; 0 if there is no put in it.</summary>
    public static long Of(TxnRequest request) => Math.Max(Of(request.Success), Of(request.Failure));

    private static long Of(RepeatedField<RequestOp> operations)
    {
        long cost = 0;
        foreach (RequestOp operation in operations.AsSpan())
        {
            cost += operation switch
            {
                { RequestPut: { } put } => Of(put),
                { RequestTxn: { } nested } => Of(nested),
                _ => 0,
            };
        }

        return cost;
    }
}
