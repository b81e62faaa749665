using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Keys;

/// <summary>The parts that transactions are made of. Pure.</summary>
internal static class TxnParts
{
    /// <summary>The key has not changed. A mod revision also tells a key that was deleted and created again.</summary>
    public static Compare IsAt(EtcdKey key, long modRevision) =>
        Guard.ModRevision(KeyRange.Single(key.Bytes)).EqualTo(modRevision);

    public static RequestOp Read(EtcdKey key, bool withValue = false) =>
        Op.Get(new RangeRequest { Key = key.Bytes, KeysOnly = !withValue });

    /// <summary>The answer to a <see cref="Read"/>; null if the key is absent.</summary>
    public static KeyState? StateOf(ResponseOp read) => read.ResponseRange.Kvs is [var kv] ? KeyState.Of(kv) : null;

    public static RequestOp Count(KeyRange range) =>
        Op.Get(new RangeRequest { Key = range.Key, RangeEnd = range.End, CountOnly = true });

    public static RequestOp Put(EtcdKey key, ByteString value, long lease) => Op.Put(key.Bytes, value, lease);

    /// <summary>Puts a key without naming the lease that it has already. For a login other than root, etcd checks the
    /// permission for every key of a lease that a put names, and a session's lease can have thousands.</summary>
    /// <param name="hasLease">Whether the transaction's guards ensure that the key exists under this lease.</param>
    public static RequestOp Put(EtcdKey key, ByteString value, long lease, bool hasLease) => hasLease && lease != 0
        ? Op.Put(new PutRequest { Key = key.Bytes, Value = value, IgnoreLease = true })
        : Put(key, value, lease);

    public static RequestOp Delete(EtcdKey key) => Op.Delete(KeyRange.Single(key.Bytes));

    /// <summary>The key of a range that was written last.</summary>
    public static RequestOp Newest(KeyRange range) => Op.Get(new RangeRequest
    {
        Key = range.Key,
        RangeEnd = range.End,
        KeysOnly = true,
        Limit = 1,
        SortTarget = RangeRequest.Types.SortTarget.Mod,
        SortOrder = RangeRequest.Types.SortOrder.Descend,
    });

    /// <summary>All keys below a prefix without the reserved ones, and the epochs, which tell of deletes.</summary>
    public static ImmutableArray<KeyRange> Around(KeyPrefix prefix, ReservedKeys reserved)
    {
        var own = KeyRange.Prefix(reserved.Root);
        return prefix.Contains(new EtcdKey(own.Key)) && !prefix.Range.Key.Equals(own.Key)
            ? [KeyRange.Between(prefix.Range.Key, own.Key), Between(own.End, prefix.Range.End), reserved.EpochRange]
            : [prefix.Range, reserved.EpochRange];
    }

    /// <summary>What a part adds to the size of the request: a tag, its length, itself.</summary>
    public static long SizeOf(IMessage part) => 1 + CodedOutputStream.ComputeMessageSize(part);

    // etcd writes "no end" as one zero byte.
    private static KeyRange Between(ByteString first, ByteString end) =>
        end.Length == 1 && end[0] == 0 ? KeyRange.From(first) : KeyRange.Between(first, end);
}
