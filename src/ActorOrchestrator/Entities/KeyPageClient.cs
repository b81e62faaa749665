using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Reads the pages of a large range at a cost in proportion to their keys. Thread-safe.</summary>
/// <remarks>etcd walks all keys of a range, whatever its limit. So a read covers only the keys that begin like the last
/// one, and each further read lets them share one byte less, until the page is full.</remarks>
internal sealed class KeyPageClient(IEtcdClient etcd)
{
    // How many bytes the keys of the last page had in common. It only saves reads.
    private int _sharedBytes = int.MaxValue;

    /// <param name="after">The last key of the previous page; null for the first page, which walks all the range.
    /// </param>
    /// <returns>Fewer than the limit only at the end of the range.</returns>
    /// <exception cref="EtcdException">They could not be read.</exception>
    public async Task<List<KeyValue>> ReadAsync(
        KeyRange range, ByteString? after, int limit, bool keysOnly, CancellationToken cancel)
    {
        List<KeyValue> page = [];
        ByteString from = after is null ? range.Key : ByteString.CopyFrom([.. after.Span, 0]);
        int shared = Math.Min(_sharedBytes, after?.Length ?? 0);
        for (; page.Count < limit && IsBefore(from, range.End); shared--)
        {
            ByteString end = shared > 0 ? KeyRange.Prefix(ByteString.CopyFrom(after!.Span[..shared])).End : range.End;
            end = IsBefore(end, range.End) ? end : range.End;
            var read = new RangeRequest { Key = from, RangeEnd = end, Limit = limit - page.Count, KeysOnly = keysOnly };
            page.AddRange((await etcd.Kv.RangeAsync(read, default, cancel).ConfigureAwait(false)).Kvs);
            from = end;
        }

        if (page is [var first, .., var last])
        {
            _sharedBytes = last.Key.Span.CommonPrefixLength(first.Key.Span);
        }

        return page;
    }

    private static bool IsBefore(ByteString key, ByteString other) => key.Span.SequenceCompareTo(other.Span) < 0;
}
