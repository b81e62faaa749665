using ActorOrchestrator.Etcd.Electing;
using Google.Protobuf;

namespace ActorOrchestrator.Etcd;

/// <summary>A tenure: from winning an election to resigning it, losing the session or losing the key.</summary>
/// <remarks>
/// <para>
/// A leader should check <see cref="IsLeader"/> before each action, cancel long-running work with <see cref="Lost"/>,
/// and put <see cref="FencingToken.Guard"/> into every transaction: only etcd itself can tell at the instant of the
/// commit.
/// </para>
/// <para>All members are thread-safe. Disposing resigns.</para>
/// </remarks>
public sealed class Leadership : IAsyncDisposable
{
    private readonly Candidacy _own;

    internal Leadership(string name, Candidacy own)
    {
        Name = name;
        _own = own;
    }

    /// <summary>The name of the election.</summary>
    public string Name { get; }

    /// <summary>The candidate key: <c>{name}/{lease}</c>.</summary>
    public ByteString Key => _own.Token.Key;

    /// <summary>
    /// The fencing token of this tenure; unchanged by <see cref="ProclaimAsync"/>, and higher than those of all earlier
    /// leaders.
    /// </summary>
    public FencingToken Token => _own.Token;

    /// <summary>The session that the tenure depends on.</summary>
    public EtcdSession Session => _own.Session;

    /// <summary>Whether it leads, computed now: it has not resigned, its key is not known to be deleted, and the
    /// session's local deadline has not passed.</summary>
    /// <remarks>If an operator deletes the key, this becomes false a moment later, when the watch reports it.</remarks>
    public bool IsLeader => _own.Holds;

    /// <summary>
    /// Fires when the tenure is over: the session is lost, the key was deleted, or the leader resigns. On resignation,
    /// it fires before the key is deleted.
    /// </summary>
    /// <remarks>Callbacks are not awaited, and run as those of <see cref="EtcdSession.Lost"/> do.</remarks>
    public CancellationToken Lost => _own.Lost;

    /// <summary>Completes with how the tenure ended; never fails.</summary>
    public Task<TenureEnd> Ended => _own.Ended;

    /// <summary>The key of <see cref="ElectionClient.Reading"/>; null without one.</summary>
    internal RangeResponse? ReadAtWin { get; init; }

    /// <summary>Changes the value that observers see. Retries until etcd answers or the tenure is over.</summary>
    /// <param name="value">The new value.</param>
    /// <param name="cancellationToken">Stops waiting; the value may have been changed.</param>
    /// <exception cref="EtcdException">AO-ETC-0610: the caller is no longer the leader.</exception>
    public Task ProclaimAsync(ByteString value, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(value);
        return _own.ProclaimAsync(value, cancellationToken);
    }

    /// <summary>
    /// Resigns: <see cref="IsLeader"/> becomes false immediately, then the key is deleted. Retries until etcd answers
    /// or the session is over, since a lost answer is not success.
    /// </summary>
    /// <param name="cancellationToken">Stops waiting; the resignation continues.</param>
    /// <returns>How the tenure ended. Repeated calls return the same value.</returns>
    /// <exception cref="EtcdException">etcd refuses to delete the key, which then stays until the session ends. It can
    /// be tried again.</exception>
    public Task<TenureEnd> ResignAsync(CancellationToken cancellationToken = default) =>
        ResignAsync([], cancellationToken);

    /// <summary>
    /// Resigns, and runs additional operations in the same transaction, so that a successor can tell a resignation from
    /// a key that was deleted by others.
    /// </summary>
    /// <param name="also">Executed only if this resignation deletes the key; omitted if the store is full.</param>
    /// <param name="cancellationToken">Stops waiting; the resignation continues.</param>
    /// <inheritdoc cref="ResignAsync(CancellationToken)" path="/returns"/>
    /// <inheritdoc cref="ResignAsync(CancellationToken)" path="/exception"/>
    public Task<TenureEnd> ResignAsync(IReadOnlyList<RequestOp> also, CancellationToken cancellationToken = default) =>
        _own.LeaveAsync(CancellationToken.None, also).WaitAsync(cancellationToken);

    /// <summary>Resigns, see <see cref="ResignAsync(CancellationToken)"/>.</summary>
    public async ValueTask DisposeAsync() => await ResignAsync().ConfigureAwait(false);
}
