using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>The members that should be there. A member's own key ends with its session however that ends, so each
/// member keeps a copy here, and takes it away when it drains. A copy without the original is a lost member.</summary>
/// <remarks>A copy has a lease of a day, so names that never return do not pile up.</remarks>
internal sealed class Roster(IEtcdClient etcd, KeyPrefix root, string reservedPath)
{
    /// <summary>A crash loop with generated names would add thousands in a day.</summary>
    private const int MaxLost = 100;

    private static readonly TimeSpan Kept = TimeSpan.FromDays(1);
    private static readonly CallOptions Call = new() { Deadline = Limits.StatusWait };

    private readonly string _path = $"{new ReservedKeys(root, reservedPath).Root}roster/";

    /// <summary>Reads all copies, for a transaction that also reads the members' keys.</summary>
    public RequestOp Read()
    {
        var range = KeyRange.Prefix(_path);
        return Op.Get(new RangeRequest { Key = range.Key, RangeEnd = range.End, Limit = Limits.Members + MaxLost });
    }

    /// <summary>The copies that have no original.</summary>
    public static IEnumerable<KeyValue> Lost(RangeResponse copies, RangeResponse members) =>
        copies.Kvs.ExceptBy(members.Kvs.Select(Id), Id, StringComparer.Ordinal);

    /// <summary>Enters a member, or keeps it for another day.</summary>
    /// <returns>False if it has no key to copy.</returns>
    public async Task<bool> EnterAsync(Subject subject, string member, CancellationToken stop)
    {
        TxnResponse read = await Txn.Of(Read(), Op.Get(subject.Members)).CommitAsync(etcd.Kv, Call, stop);
        (RangeResponse copies, RangeResponse members) =
            (read.Responses[0].ResponseRange, read.Responses[1].ResponseRange);
        string id = IdText.Escape(member);
        if (members.Kvs.FirstOrDefault(one => Id(one).Equals(id, StringComparison.Ordinal)) is not { } own)
        {
            return false;
        }

        LeaseGrantResponse lease = await etcd.Lease.GrantAsync(
            new LeaseGrantRequest { TTL = (long)Kept.TotalSeconds }, Call, stop);
        PutResponse put = await etcd.Kv.PutAsync(
            new PutRequest
            {
                Key = ByteString.CopyFromUtf8(_path + id),
                Value = own.Value,
                Lease = lease.ID,
                PrevKv = true,
            },
            Call, stop);
        IEnumerable<KeyValue> old = Lost(copies, members).OrderBy(one => one.ModRevision).SkipLast(MaxLost);
        foreach (KeyValue copy in put.PrevKv is null ? old : old.Append(put.PrevKv))
        {
            await RevokeAsync(copy, stop);
        }

        return true;
    }

    /// <returns>False if it was not there.</returns>
    public async Task<bool> RemoveAsync(string member, CancellationToken stop)
    {
        KeyValue? copy = await etcd.Kv.GetAsync(_path + IdText.Escape(member), Call, stop);
        if (copy is not null)
        {
            await RevokeAsync(copy, stop);
        }

        return copy is not null;
    }

    private static string Id(KeyValue pair) => pair.Key.ToStringUtf8().Split('/')[^1];

    private async Task RevokeAsync(KeyValue copy, CancellationToken stop)
    {
        try
        {
            await etcd.Lease.RevokeAsync(copy.Lease, Call, stop);
        }
        catch (EtcdException gone) when (gone.Status is GrpcStatusCode.NotFound)
        {
            // It has expired, or an import has left the key without one.
            await Txn.When(Guard.ModRevision(copy.Key.ToStringUtf8()).EqualTo(copy.ModRevision))
                .Then(Op.Delete(copy.Key.ToStringUtf8())).CommitAsync(etcd.Kv, Call, stop);
        }
    }
}
