using ActorOrchestrator.EtcdServer.Mvcc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Tests.Mvcc;

/// <summary>
/// Goal: what is refused for its form, and what a request costs, is what etcd has (T3, T4, Quota).
/// Method: the bounds by hand. Random transactions are compared with real etcd by the interop tests.
/// </summary>
public sealed class RequestCheckTests
{
    [Theory]
    [InlineData(128, 0, true)]
    [InlineData(129, 0, false)]
    [InlineData(64, 64, true)]
    [InlineData(64, 65, false)]
    [InlineData(127, 1, true)]
    [InlineData(128, 1, false)]
    public void T3_a_nested_transaction_gets_what_its_parent_leaves(int operations, int nested, bool isAllowed)
    {
        var inner = new TxnRequest { Failure = { Enumerable.Range(0, nested).Select(Put) } };
        var txn = new TxnRequest { Success = { Enumerable.Range(1000, operations).Select(Put) } };
        if (nested > 0)
        {
            txn.Success[^1] = new RequestOp { RequestTxn = inner };
        }

        EtcdError? refusal = Refusal(() => RequestCheck.Check(txn, operationsMax: 128));

        Assert.Equal(isAllowed ? null : EtcdErrorTexts.TooManyOperations, refusal);
    }

    [Theory]
    [InlineData(Limits.NestedTransactions, true)]
    [InlineData(Limits.NestedTransactions + 1, false)]
    public void A_transaction_whose_answer_clients_could_not_read_is_refused(int levels, bool isAllowed)
    {
        var txn = new TxnRequest { Success = { Put(1) } };
        for (int level = 0; level < levels; level++)
        {
            txn = new TxnRequest { Success = { Nested(txn) } };
        }

        EtcdError? refusal = Refusal(() => RequestCheck.Check(txn, operationsMax: 10_000));

        Assert.Equal(isAllowed ? null : EtcdErrorTexts.TooManyOperations, refusal);
    }

    [Fact]
    public void T4_what_many_nested_transactions_write_is_held_against_each_other()
    {
        var txn = new TxnRequest
        {
            Success = { Enumerable.Range(0, 20).Select(i => Nested(
            [.. Enumerable.Range(0, 20).Select(j => Nested([Delete((i * 20) + j), Put((i * 20) + j + 10_000)]))])) }
        };

        Assert.Null(Refusal(() => RequestCheck.Check(txn, operationsMax: 128)));
        txn.Success.Add(Put(77));
        Assert.Equal(EtcdErrorTexts.DuplicateKey, Refusal(() => RequestCheck.Check(txn, operationsMax: 128)));
    }

    [Fact]
    public void A_transaction_costs_what_its_dearer_branch_puts()
    {
        RequestOp put = Put(1);
        long cost = 256 + put.RequestPut.Key.Length;

        Assert.Equal(cost, QuotaCost.Of(put.RequestPut));
        Assert.Equal(2 * cost, QuotaCost.Of(new TxnRequest { Success = { put }, Failure = { put, Nested([put]) } }));
        Assert.Equal(0, QuotaCost.Of(new TxnRequest { Success = { Delete(1) } }));
    }

    private static EtcdError? Refusal(Action check)
    {
        try
        {
            check();
            return null;
        }
        catch (RefusedException refusal)
        {
            return refusal.Error;
        }
    }

    private static RequestOp Nested(RequestOp[] operations) => Nested(new TxnRequest { Success = { operations } });

    private static RequestOp Nested(TxnRequest txn) => new() { RequestTxn = txn };

    private static RequestOp Put(int key) => new() { RequestPut = new PutRequest { Key = Key(key) } };

    private static RequestOp Delete(int key) =>
        new() { RequestDeleteRange = new DeleteRangeRequest { Key = Key(key) } };

    private static ByteString Key(int key) => ByteString.CopyFromUtf8($"{key:D5}");
}
