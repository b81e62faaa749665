using System.Runtime.CompilerServices;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.States;

/// <summary>Reads all states of a kind, in the order of their keys. Thread-safe.</summary>
/// <remarks>They are those of one revision, unless etcd compacts it meanwhile. A slow reader then continues with the
/// current revision, because it could never finish if it had to begin again.</remarks>
internal sealed class StateScanClient(IEtcdClient etcd, EntityKeys keys)
{
    /// <exception cref="JobException">etcd has failed, or a key is damaged.</exception>
    public async IAsyncEnumerable<IEnumerable<StoredState>> ReadPagesAsync(
        [EnumeratorCancellation] CancellationToken cancel)
    {
        var rest = KeyRange.Prefix(keys.Records);
        for (bool hasMore = true; hasMore;)
        {
            IAsyncEnumerator<RangePage> pages = etcd.Kv.RangePagesAsync(rest, null, cancel).GetAsyncEnumerator(cancel);
            await using (pages.ConfigureAwait(false))
            {
                while (await JobClient.Guarded(mayWrite: false, () => TryReadAsync(pages)).ConfigureAwait(false))
                {
                    IReadOnlyList<KeyValue> records = pages.Current.Kvs;
                    hasMore = pages.Current.More;
                    if (hasMore)
                    {
                        rest = KeyRange.Between(ByteString.CopyFrom([.. records[^1].Key.Span, 0]), rest.End);
                    }

                    yield return records.Select(StateOf).Where(one => one.State is not null);
                }
            }
        }
    }

    private static async Task<bool> TryReadAsync(IAsyncEnumerator<RangePage> pages)
    {
        try
        {
            return await pages.MoveNextAsync().ConfigureAwait(false);
        }
        catch (EtcdException late) when (late.Is(EtcdErrorTexts.Compacted))
        {
            return false;
        }
    }

    private StoredState StateOf(KeyValue record) =>
        new(keys.IdOf(record.Key), EntityRecord.StateOf(record), record.ModRevision);
}
