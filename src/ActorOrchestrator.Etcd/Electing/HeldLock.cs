using ActorOrchestrator.Etcd.Electing;
using Google.Protobuf;

namespace ActorOrchestrator.Etcd;

/// <summary>An acquired lock.</summary>
/// <remarks>
/// <para>
/// The lock is lost with its session: check <see cref="Held"/> before each action, cancel long-running work with
/// <see cref="Lost"/>, and guard writes with <see cref="FencingToken.Guard"/>.
/// </para>
/// <para>All members are thread-safe. Disposing unlocks.</para>
/// </remarks>
public sealed class HeldLock : IAsyncDisposable
{
    private readonly Candidacy _own;

    internal HeldLock(string name, Candidacy own)
    {
        Name = name;
        _own = own;
    }

    /// <summary>The name of the lock.</summary>
    public string Name { get; }

    /// <summary>The key that holds it: <c>{name}/{lease}</c>.</summary>
    public ByteString Key => _own.Token.Key;

    /// <summary>The fencing token of this acquisition; higher than those of all earlier holders.</summary>
    public FencingToken Token => _own.Token;

    /// <summary>The session that the lock depends on.</summary>
    public EtcdSession Session => _own.Session;

    /// <summary>Whether the lock is held, computed now: it was not unlocked, its key is not known to be deleted, and
    /// the session's local deadline has not passed.</summary>
    public bool Held => _own.Holds;

    /// <summary>
    /// Fires when the lock is no longer held: the session is lost, the key was deleted, or it is unlocked. On unlock,
    /// it fires before the key is deleted.
    /// </summary>
    /// <remarks>Callbacks run on the thread pool and are not awaited.</remarks>
    public CancellationToken Lost => _own.Lost;

    /// <summary>Completes with the reason the lock was released or lost; never fails.</summary>
    public Task<TenureEnd> Ended => _own.Ended;

    /// <summary>
    /// Releases the lock: <see cref="Held"/> becomes false immediately, then the key is deleted. Retries until etcd
    /// answers or the session ends.
    /// </summary>
    /// <param name="cancellationToken">Stops waiting; the unlock continues.</param>
    /// <returns>The reason the lock was released or lost. Repeated calls return the same value.</returns>
    /// <exception cref="EtcdException">etcd refuses to delete the key, which then stays until the session ends. It can
    /// be tried again.</exception>
    public Task<TenureEnd> UnlockAsync(CancellationToken cancellationToken = default) =>
        _own.LeaveAsync(CancellationToken.None).WaitAsync(cancellationToken);

    /// <summary>Unlocks, see <see cref="UnlockAsync"/>.</summary>
    public async ValueTask DisposeAsync() => await UnlockAsync().ConfigureAwait(false);
}
