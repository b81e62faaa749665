using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Commits;

/// <summary>Independent transactions that share one request to etcd.</summary>
internal sealed class TxnBatch
{
    // etcd allows 128 operations, and a nested transaction has those that the outer one leaves.
    private const int MaxParts = 100;

    // With one more of the largest parts, it is still below etcd's 1.5 MiB.
    private const int MaxBytes = 768 * 1024;

    private const int MaxOperations = 128;

    private long _bytes;
    private int _longestPart;

    // etcd refuses a request that puts a key twice, or puts one in a range that it deletes.
    private Dictionary<string, InboxUse>? _inboxes;

    // A read stands for the batch's revision, so no later part may add to what it has read.
    private HashSet<string>? _readInboxes;

    private enum InboxUse
    {
        None,
        Added,
        SegmentClosed,
        Purged,
    }

    public List<(TxnRequest Request, Answered Then)> Parts { get; } = [];

    public bool HasRoom => HasRoomAfter(Parts.Count, _bytes) && Fits(_longestPart);

    /// <summary>Whether any part may change a key.</summary>
    public bool HasWrites { get; private set; }

    public static bool HasRoomAfter(int parts, long bytes) => parts < MaxParts && bytes < MaxBytes;

    /// <summary>Whether one more part may have so many operations, beside the other parts and the session's marker.
    /// </summary>
    public bool Fits(int operations) => Parts.Count + 2 + Math.Max(operations, _longestPart) <= MaxOperations;

    public bool MayAddTo(string inbox) =>
        UseOf(inbox) is not InboxUse.Purged && _readInboxes?.Contains(inbox) is not true;

    public void Read(string inbox) => (_readInboxes ??= new(StringComparer.Ordinal)).Add(inbox);

    public bool MayPurge(string inbox) => UseOf(inbox) is InboxUse.None;

    public void AddTo(string inbox) => Use(inbox, InboxUse.Added);

    public void Purge(string inbox) => Use(inbox, InboxUse.Purged);

    /// <returns>False if another part closes it.</returns>
    public bool TryCloseSegment(string inbox) => Use(inbox, InboxUse.SegmentClosed);

    /// <summary>Counts the answer of a part towards the size of the batch.</summary>
    public void ExpectAnswer(int bytes) => _bytes += bytes;

    public void Add(TxnRequest request, Answered then)
    {
        Parts.Add((request, then));
        _bytes += request.CalculateSize();
        _longestPart = Math.Max(_longestPart, Math.Max(request.Success.Count, request.Compare.Count));
        HasWrites = HasWrites || request.Success.Concat(request.Failure).Any(op => op.RequestRange is null);
    }

    private InboxUse UseOf(string inbox) => _inboxes?.GetValueOrDefault(inbox) ?? InboxUse.None;

    private bool Use(string inbox, InboxUse use)
    {
        if (use <= UseOf(inbox))
        {
            return false;
        }

        (_inboxes ??= new(StringComparer.Ordinal))[inbox] = use;
        return true;
    }

    /// <param name="response">Of the last time that it was applied; null if the session has ended first.</param>
    /// <param name="revision">Of the store then.</param>
    public delegate void Answered(TxnResponse? response, long revision);
}
