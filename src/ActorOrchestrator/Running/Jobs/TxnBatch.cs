using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Running.Jobs;

/// <summary>Independent transactions that share one request to etcd.</summary>
internal sealed class TxnBatch
{
    // etcd allows 128 operations, and a nested transaction has those that the outer one leaves.
    private const int MaxParts = 100;

    // With one more of the largest parts, it is still below etcd's 1.5 MiB.
    private const int MaxBytes = 768 * 1024;

    private long _bytes;

    public List<(TxnRequest Request, Answered Then)> Parts { get; } = [];

    public bool HasRoom => HasRoomAfter(Parts.Count, _bytes);

    public static bool HasRoomAfter(int parts, long bytes) => parts < MaxParts && bytes < MaxBytes;

    public void Add(TxnRequest request, Answered then)
    {
        Parts.Add((request, then));
        _bytes += request.CalculateSize();
    }

    /// <param name="response">Of the last time that it was applied; null if the session has ended first.</param>
    /// <param name="revision">Of the store then.</param>
    public delegate void Answered(TxnResponse? response, long revision);
}
