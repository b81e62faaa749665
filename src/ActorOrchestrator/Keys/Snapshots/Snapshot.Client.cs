using System.Runtime.CompilerServices;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator;

/// <content>Snapshots for programs that look once, and run no reactor.</content>
public sealed partial class Snapshot
{
    /// <summary>Reads all keys of a prefix as they are now.</summary>
    /// <param name="etcd">The store.</param>
    /// <param name="prefix">The key prefix: that of the reactor that owns the keys.</param>
    /// <param name="cancellationToken">Cancels the read.</param>
    /// <returns>
    /// A snapshot as a reactor gets it, but without views and changes. The orchestrator's own keys are omitted; its
    /// members are included if they are stored at the default location.
    /// </returns>
    /// <exception cref="EtcdException">The store refused, or was not reached.</exception>
    public static Task<Snapshot> ReadAsync(
        IEtcdClient etcd, KeyPrefix prefix, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(etcd);
        ArgumentNullException.ThrowIfNull(prefix);
        return ReadAgainAsync(etcd, prefix, earlier: null, cancellationToken);
    }

    /// <summary>The same for those who poll: what an earlier snapshot has decoded is not decoded again.</summary>
    internal static Task<Snapshot> ReadAgainAsync(
        IEtcdClient etcd, KeyPrefix prefix, Snapshot? earlier, CancellationToken stop)
    {
        var own = new ReservedKeys(prefix, ReservedKeys.DefaultPath);
        return ReadAsync(etcd, prefix, own, MemberInfoCodec.Instance, earlier, stop);
    }

    internal static async Task<Snapshot> ReadAsync(
        IEtcdClient etcd, KeyPrefix prefix, ReservedKeys own, ICodec<MemberInfo> codec, Snapshot? earlier,
        CancellationToken stop)
    {
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                return await ReadOnceAsync(etcd, prefix, own, codec, earlier, stop).ConfigureAwait(false);
            }
            catch (EtcdException compacted)
                when (compacted.Class is ErrorClass.Gone && attempt < Limits.ListAttempts)
            {
                // The revision of the first page is gone: the keys are read anew at the present one (W3).
            }
        }
    }

    /// <summary>The snapshot after a transaction on it, for a writer that is alone and has no watch.</summary>
    internal Snapshot After(IEnumerable<RequestOp> writes, long revision, ReservedKeys own)
    {
        (KeyMap keys, KeyMap reserved) = (Keys, Reserved);
        foreach (RequestOp write in writes)
        {
            var key = new EtcdKey(write.RequestPut?.Key ?? write.RequestDeleteRange.Key);
            KeyState? old = keys.Find(key) ?? reserved.Find(key);
            (keys, reserved) = (keys.Remove(key), reserved.Remove(key));
            if (write.RequestPut is { } put)
            {
                long lease = put.IgnoreLease ? old!.LeaseId : put.Lease;
                var state = new KeyState(
                    key, put.Value, old?.CreateRevision ?? revision, revision, (old?.Version ?? 0) + 1, lease);
                (keys, reserved) = own.Has(key) ? (keys, reserved.Set(state)) : (keys.Set(state), reserved);
            }
        }

        return new Snapshot(Prefix, revision, keys, reserved, ChangeSet.None, [], Members, Quarantine);
    }

    /// <summary>All keys at one revision, but those of jobs: no snapshot shows them, and their checkpoints and mail
    /// can be far larger than all the rest.</summary>
    private static async IAsyncEnumerable<RangePage> PagesAsync(
        IEtcdClient etcd, KeyPrefix prefix, ReservedKeys own, [EnumeratorCancellation] CancellationToken stop)
    {
        var jobs = KeyRange.Prefix(own.Root + "jobs/");
        KeyRange[] ranges = own.Root.StartsWith(prefix.Text, StringComparison.Ordinal)
            ? [KeyRange.Between(prefix.Range.Key, jobs.Key), KeyRange.Between(jobs.End, prefix.Range.End)]
            : [prefix.Range];
        long revision = 0;
        foreach (KeyRange range in ranges)
        {
            await foreach (RangePage page in
                etcd.Kv.RangePagesAsync(range, new() { Revision = revision }, stop).ConfigureAwait(false))
            {
                revision = page.Revision;
                yield return page;
            }
        }
    }

    private static async Task<Snapshot> ReadOnceAsync(
        IEtcdClient etcd, KeyPrefix prefix, ReservedKeys own, ICodec<MemberInfo> codec, Snapshot? earlier,
        CancellationToken stop)
    {
        var keys = new List<KeyState>();
        var members = new MemberBook(codec, TimeSpan.Zero);
        var membersAt = KeyPrefix.Own(own.Members);
        KeyMap reserved = KeyMap.Empty;
        long revision = 0;
        await foreach (RangePage page in PagesAsync(etcd, prefix, own, stop).ConfigureAwait(false))
        {
            revision = page.Revision;
            foreach (KeyState state in page.Kvs.Select(KeyState.Of))
            {
                // A hold keeps an absent key occupied: users see it as absent.
                if (!own.Has(state.Key) && !state.IsHold)
                {
                    keys.Add(earlier?.Find(state.Key) is { } known && known.IsSameAs(state) ? known : state);
                    continue;
                }

                reserved = reserved.Set(state);
                if (membersAt.Contains(state.Key))
                {
                    members.Apply(state.Key, state, TimeSpan.Zero);
                }
            }
        }

        return new Snapshot(
            prefix, revision, KeyMap.FromOrdered(keys), reserved, ChangeSet.None, [], members.Members,
            ImmutableDictionary<EtcdKey, QuarantinedKey>.Empty);
    }
}
