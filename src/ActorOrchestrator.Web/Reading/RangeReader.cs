using System.Collections.Concurrent;
using Google.Protobuf;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>Reads the first keys of ranges that open pages ask for again and again. Thread-safe.</summary>
/// <remarks>etcd counts all keys of a range for each request, whatever its limit. Only an earlier end makes a read
/// cheaper, and nothing tells where a page ends before it was read. So the first read of a large range walks all of it,
/// and notes the count and the page's last key. For a while, later reads end at that key. If they still fill the page,
/// it has exactly the first keys of the range, and only its count is old. Otherwise the range is walked again.
/// </remarks>
internal sealed class RangeReader(TimeProvider time)
{
    private static readonly CallOptions Call = new() { Deadline = Limits.ReadWait };

    private readonly ConcurrentDictionary<(ByteString Start, ByteString End, int Limit), Walk> _walks = new();

    /// <summary>Reads keys without their values.</summary>
    /// <param name="revision">0 for the newest.</param>
    public async Task<RangeResponse> FirstAsync(
        IEtcdKv kv, ByteString start, ByteString end, int limit, long revision, CancellationToken stop)
    {
        if (_walks.TryGetValue((start, end, limit), out Walk? last) && time.GetElapsedTime(last.At) < Limits.CountAge)
        {
            RangeResponse same = await ReadUpToAsync(last.PageEnd);
            if (same.Kvs.Count == limit)
            {
                return new RangeResponse { Header = same.Header, Kvs = { same.Kvs }, More = true, Count = last.Count };
            }
        }

        RangeResponse page = await ReadUpToAsync(end);
        if (!page.More || page.Count <= Limits.ExactCount)
        {
            _walks.TryRemove((start, end, limit), out _);
            return page;
        }

        if (_walks.Count >= Limits.CountsKept)
        {
            _walks.Clear();
        }

        var pageEnd = ByteString.CopyFrom([.. page.Kvs[^1].Key, 0]);
        _walks[(start, end, limit)] = new Walk(pageEnd, page.Count, time.GetTimestamp());
        return page;

        ValueTask<RangeResponse> ReadUpToAsync(ByteString before) => kv.RangeAsync(
            new() { Key = start, RangeEnd = before, KeysOnly = true, Limit = limit, Revision = revision }, Call, stop);
    }

    private sealed record Walk(ByteString PageEnd, long Count, long At);
}
