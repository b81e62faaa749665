using Google.Protobuf;
using Google.Protobuf.Collections;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>What a branch of a transaction may write: no key twice (T4).</summary>
/// <remarks>
/// <para>The order is etcd's, and it shows: deletes of the branch itself, then nested transactions one by one, then its
/// puts; each put is held against what came before. Deletes are in nobody's way but a put's.</para>
/// </remarks>
internal sealed class WrittenKeys
{
    private readonly HashSet<ByteString> _put = new(KeyEquality.Instance);
    private readonly KeyUnion _deleted = new();

    /// <summary>Checks a branch.</summary>
    /// <exception cref="RefusedException">A key is given twice.</exception>
    public static void Check(RepeatedField<RequestOp> operations)
    {
        // Most transactions write one key.
        if (operations.Count > 1 || (operations.Count == 1 && operations[0].RequestTxn is not null))
        {
            Of(operations);
        }
    }

    private static WrittenKeys Of(RepeatedField<RequestOp> operations)
    {
        var written = new WrittenKeys();
        written.Add(operations.AsSpan());
        return written;
    }

    private void Add(ReadOnlySpan<RequestOp> branch)
    {
        foreach (RequestOp operation in branch)
        {
            if (operation.RequestDeleteRange is { } delete)
            {
                _deleted.Add(delete.Key, delete.RangeEnd);
            }
        }

        foreach (RequestOp operation in branch)
        {
            if (operation.RequestTxn is { } nested)
            {
                Add(nested);
            }
        }

        foreach (RequestOp operation in branch)
        {
            if (operation.RequestPut is { } put)
            {
                AddPut(put.Key);
            }
        }
    }

    private void Add(TxnRequest nested)
    {
        // Usually only one branch writes, and then it needs no sets of its own.
        if (RequestCheck.HasOnlyRanges(nested.Failure, isSerializable: false))
        {
            Add(nested.Success.AsSpan());
            return;
        }

        WrittenKeys success = Of(nested.Success);
        WrittenKeys failure = Of(nested.Failure);

        // Only one of them happens, so both may put a key.
        success._put.UnionWith(failure._put);
        foreach (ByteString key in success._put)
        {
            AddPut(key);
        }

        _deleted.Add(success._deleted);
        _deleted.Add(failure._deleted);
    }

    private void AddPut(ByteString key)
    {
        if (_deleted.Contains(key) || !_put.Add(key))
        {
            throw new RefusedException(EtcdErrorTexts.DuplicateKey);
        }
    }
}
