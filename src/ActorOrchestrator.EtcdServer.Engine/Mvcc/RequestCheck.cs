using Google.Protobuf;
using Google.Protobuf.Collections;
using static ActorOrchestrator.Etcd.Protocol.RangeRequest.Types;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>What is refused for its form, before it is proposed: no state is asked.</summary>
internal static class RequestCheck
{
    /// <summary>Refuses a range without a key, or with an order that does not exist.</summary>
    /// <exception cref="RefusedException">No store could serve it.</exception>
    public static void Check(RangeRequest request)
    {
        CheckKey(request.Key);
        if (request.SortOrder is < SortOrder.None or > SortOrder.Descend
            || request.SortTarget is < SortTarget.Key or > SortTarget.Value)
        {
            throw new RefusedException(EtcdErrorTexts.InvalidSortOption);
        }
    }

    /// <summary>Refuses also what etcd does not stream.</summary>
    /// <exception cref="RefusedException">No store could serve it.</exception>
    public static void CheckStreamed(RangeRequest request)
    {
        Check(request);
        if (request.SortOrder is SortOrder.Descend || request.SortTarget is not SortTarget.Key)
        {
            throw new RefusedException(
                EtcdErrorTexts.Unimplemented with { Text = "RangeStream does not support custom sort orders" });
        }

        if (RangeReader.HasFilter(request))
        {
            throw new RefusedException(
                EtcdErrorTexts.Unimplemented with { Text = "RangeStream does not support revision filters" });
        }
    }

    /// <summary>Refuses a put without a key, or with what it says to keep.</summary>
    /// <exception cref="RefusedException">No store could serve it.</exception>
    public static void Check(PutRequest request)
    {
        CheckKey(request.Key);
        if (request.IgnoreValue && !request.Value.IsEmpty)
        {
            throw new RefusedException(EtcdErrorTexts.ValueProvided);
        }

        if (request.IgnoreLease && request.Lease != 0)
        {
            throw new RefusedException(EtcdErrorTexts.LeaseProvided);
        }
    }

    /// <summary>Refuses a delete without a key.</summary>
    /// <exception cref="RefusedException">No store could serve it.</exception>
    public static void Check(DeleteRangeRequest request) => CheckKey(request.Key);

    /// <summary>Refuses a transaction with too many operations, a bad one, or two writes of a key (T3, T4); and one so
    /// deep that few could read its answer, or its entry.</summary>
    /// <param name="request">The transaction.</param>
    /// <param name="operationsMax">For each list, inclusive; what the longest leaves of it is for nested transactions.
    /// </param>
    /// <exception cref="RefusedException">No store could serve it.</exception>
    public static void Check(TxnRequest request, int operationsMax)
    {
        CheckOperations(request, operationsMax, Limits.NestedTransactions);
        WrittenKeys.Check(request.Success);
        WrittenKeys.Check(request.Failure);
    }

    /// <summary>Whether a transaction has only ranges, in both branches, and so needs no proposal (T6).</summary>
    public static bool IsReadOnly(TxnRequest request) =>
        HasOnlyRanges(request.Success, isSerializable: false) && HasOnlyRanges(request.Failure, isSerializable: false);

    /// <summary>Whether a read-only transaction may be answered from what a member has (T6).</summary>
    public static bool IsSerializable(TxnRequest request) =>
        HasOnlyRanges(request.Success, isSerializable: true) && HasOnlyRanges(request.Failure, isSerializable: true);

    /// <summary>Whether a branch only reads.</summary>
    public static bool HasOnlyRanges(RepeatedField<RequestOp> operations, bool isSerializable)
    {
        foreach (RequestOp operation in operations.AsSpan())
        {
            if (operation.RequestRange is not { } range || (isSerializable && !range.Serializable))
            {
                return false;
            }
        }

        return true;
    }

    private static void CheckOperations(TxnRequest request, int most, int levels)
    {
        int longest = Math.Max(request.Compare.Count, Math.Max(request.Success.Count, request.Failure.Count));
        if (longest > most || levels < 0)
        {
            throw new RefusedException(EtcdErrorTexts.TooManyOperations);
        }

        foreach (Compare compare in request.Compare.AsSpan())
        {
            CheckKey(compare.Key);
        }

        CheckEach(request.Success, most - longest, levels - 1);
        CheckEach(request.Failure, most - longest, levels - 1);
    }

    private static void CheckEach(RepeatedField<RequestOp> operations, int mostNested, int levels)
    {
        foreach (RequestOp operation in operations.AsSpan())
        {
            switch (operation.RequestCase)
            {
                case RequestOp.RequestOneofCase.RequestRange:
                    Check(operation.RequestRange);
                    break;
                case RequestOp.RequestOneofCase.RequestPut:
                    Check(operation.RequestPut);
                    break;
                case RequestOp.RequestOneofCase.RequestDeleteRange:
                    Check(operation.RequestDeleteRange);
                    break;
                case RequestOp.RequestOneofCase.RequestTxn:
                    CheckOperations(operation.RequestTxn, mostNested, levels);
                    break;
                default:
                    // etcd's word for an operation without content.
                    throw new RefusedException(EtcdErrorTexts.KeyNotFound);
            }
        }
    }

    private static void CheckKey(ByteString key)
    {
        if (key.IsEmpty)
        {
            throw new RefusedException(EtcdErrorTexts.KeyNotProvided);
        }
    }
}
