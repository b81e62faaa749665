namespace ActorOrchestrator.Deciding.Campaign;

/// <summary>What a writer asks before it sends: whether it still may. The only object that actors share.</summary>
/// <remarks>
/// It exists because a message in a mailbox comes too late to stop the message before it. Reading takes no lock;
/// closing is final. That it is open proves nothing to the store: there the fence of the transaction does (L8).
/// </remarks>
/// <param name="below">Of the session, when this is the gate of a tenure; null for a session's own.</param>
/// <param name="holds">Computed at each read, such as the local deadline of a lease.</param>
internal sealed class FenceGate(FenceGate? below, Func<bool> holds)
{
    private volatile bool _isClosed;

    public bool IsOpen => !_isClosed && (below is null || below.IsOpen) && holds();

    /// <summary><see cref="IsOpen"/> as a function that is made once.</summary>
    public Func<bool> Ask => field ??= () => IsOpen;

    public void Close() => _isClosed = true;
}
