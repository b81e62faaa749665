using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.Entities.Projections;

/// <summary>Which history etcd has, and how far that has come.</summary>
/// <param name="Epoch">Changes with each restore that is detected.</param>
internal readonly record struct StoreHistory(long Epoch, long Revision)
{
    public static async Task<StoreHistory> ReadAsync(
        OrchestratorSetting setting, EntityKeys keys, CancellationToken cancel)
    {
        // No key is below the mark, so a restore holds nothing, and only begins a new epoch.
        string key = keys.Inbox.RestoreMark;
        var guard = new RestoreGuard(EtcdKey.Of(key), KeyPrefix.Own(key));
        await new RestoreClient(setting.Etcd, guard, setting.Time).CheckAsync(cancel).ConfigureAwait(false);
        RangeResponse read = await setting.Reads.ReadAsync(key).ConfigureAwait(false);
        long epoch = read.Kvs.Count == 0 ? 0 : RestoreMark.Read(read.Kvs[0].Value).EpochOffset;
        return new StoreHistory(epoch, read.Header.Revision);
    }
}
