namespace ActorOrchestrator.Etcd;

/// <summary>Keys and transactions.</summary>
/// <remarks>
/// Requests and responses are etcd's own messages, with every field. A response belongs to the caller. A request must
/// not be changed before its call has ended, since it may be sent again.
/// </remarks>
public interface IEtcdKv
{
    /// <summary>Reads keys. The client retries it automatically if an attempt is lost.</summary>
    /// <exception cref="EtcdException">
    /// AO-ETC-0520: the revision is compacted. AO-ETC-0521: the revision is in the future.
    /// </exception>
    ValueTask<RangeResponse> RangeAsync(
        RangeRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>Writes a key.</summary>
    /// <exception cref="EtcdException">
    /// With class Ambiguous if the response was lost; the request is not retried.
    /// </exception>
    ValueTask<PutResponse> PutAsync(
        PutRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>Deletes keys; deleting nothing is not an error.</summary>
    /// <exception cref="EtcdException">
    /// With class Ambiguous if the response was lost; the request is not retried.
    /// </exception>
    ValueTask<DeleteRangeResponse> DeleteRangeAsync(
        DeleteRangeRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>
    /// Evaluates the comparisons, then runs one of two lists of operations. A failed comparison is a normal response,
    /// not an error.
    /// </summary>
    /// <exception cref="EtcdException">
    /// With class Ambiguous if the response was lost; the request is not retried.
    /// </exception>
    ValueTask<TxnResponse> TxnAsync(
        TxnRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>Drops the history before a revision.</summary>
    ValueTask<CompactionResponse> CompactAsync(
        CompactionRequest request, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>Reads a range in pages, all at the revision of the first one.</summary>
    /// <exception cref="EtcdException">
    /// AO-ETC-0520: that revision was compacted during the read; start again.
    /// </exception>
    IAsyncEnumerable<RangePage> RangePagesAsync(
        KeyRange range, PagingOptions? paging = null, CancellationToken cancellationToken = default);
}

/// <summary>How a range is cut into pages.</summary>
public sealed record PagingOptions
{
    private readonly int? _pageSize;

    /// <summary>The number of keys per page. A page that is lost or exceeds 32 MiB is read again with fewer.
    /// </summary>
    /// <remarks>
    /// If it is not set, pages follow the size of the values. The first has 16 keys, or 1,000 without values, and later
    /// ones aim at 1 to 2 MiB. While more than 32,768 keys are left, they aim at up to 16 MiB: etcd walks all the rest
    /// of the range for each page, so small pages would be slow.
    /// </remarks>
    /// <value>1 to 10,000. It reads as 1,000 if it is not set.</value>
    public int PageSize { get => _pageSize ?? 1_000; init => _pageSize = value; }

    /// <summary>The revision to read at; 0 uses the store's current revision when the first page is read.</summary>
    public long Revision { get; init; }

    /// <summary>Leaves the values out.</summary>
    public bool KeysOnly { get; init; }

    /// <summary>Options of each of the calls.</summary>
    public CallOptions Call { get; init; }

    /// <summary>Whether each page after the first is read at the revision that is current then.</summary>
    internal bool ReadsEachPageAtLatest { get; init; }

    internal bool IsPageSizeFixed => _pageSize is not null;
}

/// <summary>Part of a range.</summary>
/// <param name="Revision">The revision of all pages.</param>
/// <param name="Kvs">In the order of keys.</param>
/// <param name="More">Whether a page follows.</param>
/// <param name="Header">The header of this page's response.</param>
public sealed record RangePage(long Revision, IReadOnlyList<KeyValue> Kvs, bool More, ResponseHeader Header);
