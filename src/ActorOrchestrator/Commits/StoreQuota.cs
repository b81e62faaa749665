using System.Globalization;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Commits;

/// <summary>The quota that senders, health checks, alerts and compaction go by: the one that etcd reports, or else this
/// process's <c>AssumedQuotaBytes</c>, or else the leader's. Tools have no such option, so the leader stores its own.
/// </summary>
/// <param name="key">Has the leader's option as a decimal number, unless that is the default.</param>
/// <param name="ownBytes">This process's option.</param>
internal sealed class StoreQuota(ICommitStore store, string key, long ownBytes)
{
    /// <exception cref="EtcdException">The leader's option could not be read.</exception>
    public async ValueTask<StoreUsage> UsageOfAsync(StatusResponse status)
    {
        bool isKnown = status.DbSizeQuota != 0 || ownBytes != StoreUsage.DefaultQuota;
        return StoreUsage.Of(status, isKnown ? ownBytes : await ReadAsync().ConfigureAwait(false));
    }

    /// <exception cref="EtcdException">It could not be stored.</exception>
    public async Task PublishAsync()
    {
        if (await ReadAsync().ConfigureAwait(false) != ownBytes)
        {
            RequestOp change = ownBytes == StoreUsage.DefaultQuota
                ? Op.Delete(key)
                : Op.Put(key, ownBytes.ToString(CultureInfo.InvariantCulture));
            await store.TxnAsync(new TxnRequest { Success = { change } }).ConfigureAwait(false);
        }
    }

    // Serializable, because the size of the store is also wanted while etcd has no quorum.
    private async Task<long> ReadAsync()
    {
        var range = new RangeRequest { Key = ByteString.CopyFromUtf8(key), Serializable = true };
        TxnResponse read = await store.TxnAsync(new TxnRequest { Success = { Op.Get(range) } }).ConfigureAwait(false);
        return read.Responses[0].ResponseRange.Kvs is [var stored]
            && long.TryParse(stored.Value.Span, CultureInfo.InvariantCulture, out long bytes)
            ? bytes
            : StoreUsage.DefaultQuota;
    }
}
