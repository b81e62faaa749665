namespace ActorOrchestrator.Reactors.Watcher;

/// <summary>W13: bounds the batches that the state has not taken yet. Pure.</summary>
/// <remarks>One receipt covers a quarter of the window, so most batches cost no message back.</remarks>
internal sealed class FeedWindow
{
    private const int Parts = 4;

    private readonly Queue<(long Batches, long Bytes)> _receipts = new();
    private (long Batches, long Bytes) _sent;
    private (long Batches, long Bytes) _asked;
    private (long Batches, long Bytes) _taken;

    public bool IsOpen => !Fills(_taken, parts: 1);

    /// <returns>Whether this batch needs a receipt.</returns>
    public bool Send(long bytes)
    {
        _sent = (_sent.Batches + 1, _sent.Bytes + bytes);
        if (!Fills(_asked, Parts))
        {
            return false;
        }

        _receipts.Enqueue(_asked = _sent);
        return true;
    }

    public void OnReceipt() => _taken = _receipts.Dequeue();

    private bool Fills((long Batches, long Bytes) since, int parts) =>
        _sent.Batches - since.Batches >= Limits.FeedWindow / parts
        || _sent.Bytes - since.Bytes >= Limits.FeedWindowBytes / parts;
}
