using System.Globalization;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace Benchmarks.Core;

/// <summary>The peer of the commits: compare and swap, one transaction after the other.</summary>
internal sealed class RawWriter(IEtcdClient etcd)
{
    private static readonly ByteString Key = ByteString.CopyFromUtf8("/raw/n/0");
    private static readonly ByteString Fence = ByteString.CopyFromUtf8("/raw/__ao__/owner/1234567890abcdef");
    private static readonly ByteString Marker = ByteString.CopyFromUtf8("/raw/__ao__/commit/member/reactor");

    private readonly Dictionary<ByteString, long> _revisions = [];
    private long _count;

    /// <summary>One key.</summary>
    public async Task PlainAsync(int times)
    {
        for (int i = 0; i < times; i++)
        {
            await CommitAsync(Txn.When(IsAt(Key)).Then(Put(Key)).Build(), Key).ConfigureAwait(false);
        }
    }

    /// <summary>One key as a leader writes it: with fence and marker, and with reads that would explain a conflict.
    /// </summary>
    public async Task FullAsync(int times)
    {
        if (!_revisions.ContainsKey(Fence))
        {
            await CommitAsync(Txn.When().Then(Put(Fence)).Build(), Fence).ConfigureAwait(false);
        }

        long tenure = _revisions[Fence];
        for (int i = 0; i < times; i++)
        {
            TxnRequest request = Txn
                .When(Guard.CreateRevision(KeyRange.Single(Fence)).EqualTo(tenure), IsAt(Marker), IsAt(Key))
                .Then(Op.Put(Marker, ByteString.CopyFromUtf8($"0123456789abcdef.1.{i}")), Put(Key))
                .Else(Read(Fence), Op.Get(KeyRange.Single(Marker)), Read(Key))
                .Build();
            await CommitAsync(request, Marker, Key).ConfigureAwait(false);
        }
    }

    /// <summary>The same, and each waits until a watch has delivered it, as a reactor's next tick must.</summary>
    public async Task WatchedAsync(int times)
    {
        await using IEtcdWatcher watcher = etcd.Watch.Open(new WatchSpec(KeyRange.Prefix("/raw/")));
        await using IAsyncEnumerator<WatchBatch> batches = watcher.ReadAllAsync().GetAsyncEnumerator();
        await watcher.Created.ConfigureAwait(false);
        for (int i = 0; i < times; i++)
        {
            await FullAsync(1).ConfigureAwait(false);
            await batches.MoveNextAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Many keys at once.</summary>
    public async Task WideAsync(int times, int keys)
    {
        ByteString[] all = [.. Enumerable.Range(0, keys).Select(i => Store.Key("/raw/w/", i))];
        for (int i = 0; i < times; i++)
        {
            var request = new TxnRequest();
            request.Compare.AddRange(all.Select(IsAt));
            request.Success.AddRange(all.Select(Put));
            await CommitAsync(request, all).ConfigureAwait(false);
        }
    }

    private Compare IsAt(ByteString key) =>
        Guard.ModRevision(KeyRange.Single(key)).EqualTo(_revisions.GetValueOrDefault(key));

    private RequestOp Put(ByteString key) =>
        Op.Put(key, ByteString.CopyFromUtf8((++_count).ToString(CultureInfo.InvariantCulture)));

    private static RequestOp Read(ByteString key) => Op.Get(new RangeRequest { Key = key, KeysOnly = true });

    private async Task CommitAsync(TxnRequest request, params ByteString[] written)
    {
        TxnResponse answer = await etcd.Kv.TxnAsync(request).ConfigureAwait(false);
        if (!answer.Succeeded)
        {
            throw new InvalidOperationException("Another process writes the keys of the peer.");
        }

        foreach (ByteString key in written)
        {
            _revisions[key] = answer.Header.Revision;
        }
    }
}
