using Google.Protobuf;
using static ActorOrchestrator.Etcd.Protocol.RangeRequest.Types;

namespace ActorOrchestrator.Testing.Model.Serving;

/// <summary>etcd 3.7 reads keys without values from its index, which has no leases, unless it sorts them by value.
/// </summary>
internal static class KeysOnly
{
    /// <summary>A copy of the answer to a range or a transaction, as etcd 3.7 gives it.</summary>
    public static IMessage WithoutLeases(IMessage request, IMessage response)
    {
        IMessage copy = response.Descriptor.Parser.ParseFrom(response.ToByteString());
        Omit(request, copy is RangeStreamResponse chunk ? chunk.RangeResponse : copy);
        return copy;
    }

    private static void Omit(IMessage? request, IMessage? response)
    {
        switch (request, response)
        {
            case (RangeRequest { KeysOnly: true, SortTarget: not SortTarget.Value }, RangeResponse found):
                foreach (KeyValue pair in found.Kvs)
                {
                    pair.Lease = 0;
                }

                break;
            case (TxnRequest txn, TxnResponse done):
                foreach ((RequestOp asked, ResponseOp answer) in
                    (done.Succeeded ? txn.Success : txn.Failure).Zip(done.Responses))
                {
                    Omit(asked.RequestRange, answer.ResponseRange);
                    Omit(asked.RequestTxn, answer.ResponseTxn);
                }

                break;
        }
    }
}
