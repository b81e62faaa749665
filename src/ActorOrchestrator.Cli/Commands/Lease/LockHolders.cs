using System.Globalization;
using System.Text;
using ActorOrchestrator.Cli.Output;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Commands.Lease;

/// <summary>The locks and elections that leases hold: keys <c>{name}/{lease}</c> that are the oldest of their name.
/// </summary>
/// <param name="Held">In the order of their names.</param>
/// <param name="Gap">Why some may be missing; null if none is.</param>
internal sealed record LockHolders(ImmutableArray<LockHolder> Held, string? Gap)
{
    /// <param name="etcd">The store.</param>
    /// <param name="leases">All of its leases.</param>
    /// <param name="most">How many leases, and how many locks, are looked at.</param>
    /// <param name="stop">Gives up.</param>
    public static async Task<LockHolders> ReadAsync(IEtcdClient etcd, long[] leases, int most, CancellationToken stop)
    {
        const string Cut = "Not all locks are shown. --holders shows them.";
        string? gap = leases.Length > most ? Cut : null;
        List<LockHolder> held = [];
        foreach (long lease in leases.Take(most))
        {
            try
            {
                ByteString[] names = await NamesAsync(etcd, lease, stop);
                gap = names.Length > most - held.Count ? Cut : gap;
                foreach (ByteString name in names.Take(most - held.Count))
                {
                    held.AddRange(await FirstAsync(etcd, name, stop) is { } first && first.Lease == lease
                        ? [new(Escapes.Of(name), Escapes.Of(first.Value), first.CreateRevision, lease)]
                        : []);
                }
            }
            catch (EtcdException denied) when (denied.Status is GrpcStatusCode.PermissionDenied)
            {
                gap = "Locks that this user may not read are left out.";
            }
        }

        return new([.. held.OrderBy(one => one.Name, StringComparer.Ordinal)], gap);
    }

    private static async Task<ByteString[]> NamesAsync(IEtcdClient etcd, long lease, CancellationToken stop)
    {
        byte[] end = Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"/{lease:x}"));
        LeaseTimeToLiveResponse found = await etcd.Lease.TimeToLiveAsync(lease, keys: true, cancellationToken: stop);
        return
        [
            .. from key in found.Keys
               where key.Span.EndsWith(end)
               select ByteString.CopyFrom(key.Span[..^end.Length]),
        ];
    }

    private static async Task<KeyValue?> FirstAsync(IEtcdClient etcd, ByteString name, CancellationToken stop)
    {
        var queue = KeyRange.Prefix(ByteString.CopyFrom([.. name.Span, (byte)'/']));
        var oldest = new RangeRequest
        {
            Key = queue.Key,
            RangeEnd = queue.End,
            SortTarget = RangeRequest.Types.SortTarget.Create,
            SortOrder = RangeRequest.Types.SortOrder.Ascend,
            Limit = 1,
        };
        return (await etcd.Kv.RangeAsync(oldest, cancellationToken: stop)).Kvs.FirstOrDefault();
    }
}

/// <summary>A lock with the value of its key, both escaped for a terminal.</summary>
internal sealed record LockHolder(string Name, string Value, long Token, long Lease);
