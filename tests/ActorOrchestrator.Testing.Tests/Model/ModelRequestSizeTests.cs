using ActorOrchestrator.Testing.Model;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Tests.Model;

/// <summary>
/// Goal: the size of a request is counted on its proposal, as etcd counts it: etcd.md F3.
/// Method: both sides of each limit, on the wire.
/// </summary>
public sealed class ModelRequestSizeTests
{
    private readonly Wire _wire = Start(new ModelEtcdOptions());

    // 24 bytes less than the limit: the envelope, the key, and tags and lengths; measured at etcd 3.4.23.
    [Fact]
    public void The_size_of_the_proposal_is_limited() => AssertLargest(_wire, 1_572_840);

    // Envelope 13, tag and length of the put 2, tags and lengths of key and value 2 each, key 1.
    [Fact]
    public void The_limit_is_an_option_and_inclusive() =>
        AssertLargest(Start(new ModelEtcdOptions { MaxRequestBytes = 100 }), 80);

    [Fact]
    public void The_name_of_the_caller_counts()
    {
        _wire.Call(EtcdMethods.UserAdd, new AuthUserAddRequest { Name = "root", Password = "r" });
        _wire.Call(EtcdMethods.UserGrantRole, new AuthUserGrantRoleRequest { User = "root", Role = "root" });
        _wire.Call(EtcdMethods.AuthEnable, new AuthEnableRequest());
        _wire.Token = _wire.Call(EtcdMethods.Authenticate, new() { Name = "root", Password = "r" }).Token;

        // Tag, length and four letters of the name; tag and one byte of the revision.
        AssertLargest(_wire, 1_572_840 - 8);
    }

    [Fact]
    public void Deletes_and_transactions_that_write_are_proposed_and_reads_are_not()
    {
        var large = ByteString.CopyFrom(new byte[1_572_900]);
        var read = new TxnRequest { Success = { new RequestOp { RequestRange = new() { Key = large } } } };
        EtcdError tooLarge = EtcdErrorTexts.RequestTooLarge;

        _wire.Refused(EtcdMethods.DeleteRange, new() { Key = large }, tooLarge);
        _wire.Refused(
            EtcdMethods.Txn, new() { Failure = { new RequestOp { RequestPut = new() { Key = large } } } }, tooLarge);
        _wire.Refused(EtcdMethods.Txn, new() { Success = { new RequestOp { RequestTxn = read } } }, tooLarge);
        Assert.Equal(0, _wire.Call(EtcdMethods.Range, new() { Key = large }).Count);
        Assert.True(_wire.Call(EtcdMethods.Txn, read).Succeeded);
    }

    // As in etcd, the id of a request begins with the low bits of its member's. These make it nine bytes long.
    private static Wire Start(ModelEtcdOptions options) => new(Enumerable.Range(1, 100)
        .Select(seed => new ModelEtcd(options with { Seed = seed }))
        .First(etcd => (ushort)etcd.Members[0].Id is >= 0x100 and < 0x8000));

    private static void AssertLargest(Wire wire, int valueBytes)
    {
        wire.Refused(EtcdMethods.Put, Put(valueBytes + 1), EtcdErrorTexts.RequestTooLarge);
        Assert.Equal(2, wire.Call(EtcdMethods.Put, Put(valueBytes)).Header.Revision);
    }

    private static PutRequest Put(int valueBytes) =>
        new() { Key = Wire.Bytes("k"), Value = ByteString.CopyFrom(new byte[valueBytes]) };
}
