using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Hosting;

/// <summary>Keeps an orchestrator from starting on a store that lacks the data which it has in a folder of its host.
/// It writes nothing to that store.</summary>
internal sealed class FormerStoreClient(OrchestratorSetting setting, FormerStore former)
{
    private const string Compacted = "AO-ETC-0520";
    private const string FutureRevision = "AO-ETC-0521";

    // Replicas that host the store start one after the other, and the first one has no quorum yet.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    private readonly OrchestratorKeys _keys = new(setting);

    /// <summary>Throws the refusal of the first folder whose data would be left behind.</summary>
    public static async Task RequireMovedAsync(OrchestratorSetting setting, CancellationToken cancel)
    {
        foreach (FormerStore former in setting.Services?.GetService<FormerStores>()?.All ?? [])
        {
            if (await new FormerStoreClient(setting, former).WaitForReasonAsync(cancel).ConfigureAwait(false)
                is { } reason)
            {
                throw former.Refuse(reason);
            }
        }
    }

    private async Task<string?> WaitForReasonAsync(CancellationToken cancel)
    {
        TimeSpan deadline = setting.Now + Patience;
        while (true)
        {
            try
            {
                return await FindReasonAsync(cancel).ConfigureAwait(false);
            }
            catch (EtcdException failure) when (failure.Class is ErrorClass.Permanent || setting.Now >= deadline)
            {
                throw former.Refuse(
                    $"The configured store cannot be compared with it: {failure.Message} Start again when that store "
                    + "answers.",
                    failure);
            }
            catch (EtcdException)
            {
                await Task.Delay(Pause, setting.Time, cancel).ConfigureAwait(false);
            }
        }
    }

    /// <returns>Null if the orchestrator may start.</returns>
    private async Task<string?> FindReasonAsync(CancellationToken cancel)
    {
        if (former.Keys is null)
        {
            var request = new RangeRequest { Key = setting.Reserved.SchemaVersion.Bytes, CountOnly = true };
            RangeResponse answer =
                await setting.Etcd.Kv.RangeAsync(request, cancellationToken: cancel).ConfigureAwait(false);
            return answer.Header.ClusterId == former.ClusterId
                ? null
                : "A process runs on it, and is not the configured store. Stop that process first.";
        }

        var own = former.Keys.Values.Where(_keys.Contains).ToDictionary(stored => stored.Key);
        if (!own.Values.Any(_keys.IsData))
        {
            return null;
        }

        if (await ContinuesAsync(own, cancel).ConfigureAwait(false))
        {
            former.MarkAsMoved();
            return null;
        }

        return $"It has data of the orchestrator \"{setting.Name}\" that the configured store lacks.";
    }

    private async Task<bool> ContinuesAsync(Dictionary<ByteString, KeyValue> own, CancellationToken cancel)
    {
        try
        {
            return (await CompareAsync(own, former.Revision, cancel).ConfigureAwait(false)).HasAllKeys;
        }
        catch (EtcdException younger) when (younger.Code is FutureRevision)
        {
            return false;
        }
        catch (EtcdException compacted) when (compacted.Code is Compacted)
        {
            return (await CompareAsync(own, revision: 0, cancel).ConfigureAwait(false)).HasInheritedKeys;
        }
    }

    private async Task<StoreLineage> CompareAsync(
        Dictionary<ByteString, KeyValue> own, long revision, CancellationToken cancel)
    {
        var lineage = new StoreLineage(own, former.Revision);
        var paging = new PagingOptions { Revision = revision };
        foreach (KeyPrefix prefix in _keys.Prefixes)
        {
            await foreach (RangePage page in
                setting.Etcd.Kv.RangePagesAsync(prefix.Range, paging, cancel).ConfigureAwait(false))
            {
                foreach (KeyValue stored in page.Kvs)
                {
                    lineage.Add(stored);
                }
            }
        }

        return lineage;
    }
}
