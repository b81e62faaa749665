using System.Globalization;
using System.Text;
using Google.Protobuf;
using static ActorOrchestrator.Etcd.Protocol.RangeRequest.Types;

namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>The keys and requests of etcd's recipe for elections and locks: the oldest key leads (Q1, Q2).</summary>
/// <remarks>Client, server and model must agree on them, because their candidates share one queue.</remarks>
internal static class QueueRecipe
{
    private const byte Slash = (byte)'/';

    /// <summary>A candidate's key: <c>{name}/{lease id in lower-case hexadecimal, without padding}</c>.</summary>
    public static ByteString KeyOf(ByteString name, long lease) => ByteString.CopyFrom(
        [.. name.Span, Slash, .. Encoding.ASCII.GetBytes(lease.ToString("x", CultureInfo.InvariantCulture))]);

    /// <summary>The range of all candidates: the prefix <c>{name}/</c>.</summary>
    public static (ByteString Key, ByteString End) RangeOf(ByteString name) =>
        (ByteString.CopyFrom([.. name.Span, Slash]), ByteString.CopyFrom([.. name.Span, Slash + 1]));

    /// <summary>Reads the oldest candidate.</summary>
    public static RangeRequest First((ByteString Key, ByteString End) candidates) => new()
    {
        Key = candidates.Key,
        RangeEnd = candidates.End,
        SortTarget = SortTarget.Create,
        SortOrder = SortOrder.Ascend,
        Limit = 1,
    };

    /// <summary>Q2: reads the last candidate that was created before a revision.</summary>
    public static RangeRequest Predecessor((ByteString Key, ByteString End) candidates, long revision)
    {
        RangeRequest request = First(candidates);
        request.SortOrder = SortOrder.Descend;
        request.MaxCreateRevision = revision - 1;
        return request;
    }

    /// <summary>Q1: creates the key, or reads it if it already exists.</summary>
    public static TxnRequest Enter(ByteString key, ByteString value, long lease)
    {
        TxnRequest request = Proclaim(0, key, value, lease);
        request.Failure.Add(new RequestOp { RequestRange = new RangeRequest { Key = key } });
        return request;
    }

    /// <summary>Q5: sets value and lease, if the key still has this create revision.</summary>
    public static TxnRequest Proclaim(long revision, ByteString key, ByteString value, long lease) => IfCreatedAt(
        revision, key, new RequestOp { RequestPut = new PutRequest { Key = key, Value = value, Lease = lease } });

    /// <summary>Q5: deletes the key, if it still has this create revision.</summary>
    public static TxnRequest Resign(long revision, ByteString key) => IfCreatedAt(revision, key, Delete(key));

    /// <summary>Runs operations if the key has this create revision; 0 means that it is absent.</summary>
    public static TxnRequest IfCreatedAt(long revision, ByteString key, params IEnumerable<RequestOp> operations) =>
        new() { Compare = { CreatedAt(revision, key) }, Success = { operations } };

    /// <summary>The condition that the key has this create revision.</summary>
    public static Compare CreatedAt(long revision, ByteString key) => new()
    {
        Key = key,
        Target = Compare.Types.CompareTarget.Create,
        Result = Compare.Types.CompareResult.Equal,
        CreateRevision = revision,
    };

    /// <summary>Deletes a key, as an operation of a transaction.</summary>
    public static RequestOp Delete(ByteString key) =>
        new() { RequestDeleteRange = new DeleteRangeRequest { Key = key } };
}
