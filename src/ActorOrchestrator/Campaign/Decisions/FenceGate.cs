using System.Diagnostics.CodeAnalysis;

namespace ActorOrchestrator.Campaign;

/// <summary>What a writer asks before it sends: whether it still may. Actors share it.</summary>
/// <remarks>
/// It exists because a message in a mailbox comes too late to stop the message before it. Reading takes no lock;
/// closing is final. That it is open proves nothing to the store: there the fence of the transaction does (L8).
/// </remarks>
[SuppressMessage(
    "Design", "CA1001", Justification = "The source has no timer, and its token is read after everything has ended.")]
internal sealed class FenceGate
{
    private readonly FenceGate? _below;
    private readonly Func<bool> _holds;
    private readonly CancellationTokenSource _closed = new();
    private readonly CancellationTokenRegistration _onBelowClosed;

    /// <param name="below">Of the session, when this is the gate of a tenure; null for a session's own.</param>
    /// <param name="holds">Computed at each read, such as the local deadline of a lease.</param>
    /// <param name="lost">Fires when <paramref name="holds"/> has become false.</param>
    public FenceGate(FenceGate? below, Func<bool> holds, CancellationToken lost = default)
    {
        (_below, _holds) = (below, holds);
        _onBelowClosed = below?.Closed.UnsafeRegister(_ => Close(), null) ?? default;
        lost.UnsafeRegister(_ => Close(), null);
    }

    public bool IsOpen => !_closed.IsCancellationRequested && (_below is null || _below.IsOpen) && _holds();

    /// <summary><see cref="IsOpen"/> as a function that is made once.</summary>
    public Func<bool> Ask => field ??= () => IsOpen;

    /// <summary>Fires on the thread that closes the gate, which users' listeners must not hold up.</summary>
    public CancellationToken Closed => _closed.Token;

    public void Close()
    {
        _closed.Cancel();
        _onBelowClosed.Unregister();
    }
}
