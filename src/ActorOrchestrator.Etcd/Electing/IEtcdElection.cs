using Google.Protobuf;

namespace ActorOrchestrator.Etcd;

/// <summary>
/// Elections that use the key layout of etcd's own recipe, so that etcdctl and Go clients can take part.
/// </summary>
public interface IEtcdElection
{
    /// <summary>Campaigns, and waits until elected. Cancelling leaves the queue.</summary>
    /// <param name="name">The election: candidates are the keys <c>{name}/{lease}</c>.</param>
    /// <param name="session">Its lease holds the candidate key.</param>
    /// <param name="value">The value that observers see.</param>
    /// <param name="cancellationToken">Cancels the campaign and deletes the candidate key.</param>
    /// <returns>
    /// The leadership. If this session left a candidate key in the queue earlier, that key is reused.
    /// </returns>
    /// <remarks>
    /// On any failure, the candidate key is deleted before the call returns; if that takes more than 5 seconds, the key
    /// is left to expire with the lease. While etcd is unreachable, the call waits for as long as the session lasts.
    /// </remarks>
    /// <exception cref="EtcdException">AO-ETC-0610: the session or the candidate key was lost.</exception>
    /// <exception cref="InvalidOperationException">The session is already a candidate in this election.</exception>
    Task<Leadership> CampaignAsync(
        string name, EtcdSession session, ByteString value, CancellationToken cancellationToken = default);

    /// <summary>The current leader's key-value pair; null if there is no leader.</summary>
    ValueTask<KeyValue?> LeaderAsync(
        string name, CallOptions options = default, CancellationToken cancellationToken = default);

    /// <summary>
    /// Streams every change of the leader or its value, in revision order; never completes by itself.
    /// </summary>
    /// <remarks>
    /// Changes that were compacted away are collapsed into the latest state. Throws only on cancellation, or when etcd
    /// refuses the caller.
    /// </remarks>
    IAsyncEnumerable<LeaderState> ObserveAsync(string name, CancellationToken cancellationToken = default);
}

/// <summary>The leader of an election at one revision.</summary>
/// <param name="Leader">The leader's key-value pair; null if there is no leader.</param>
/// <param name="Revision">
/// The store revision at which this became true, or was read; it increases from state to state.
/// </param>
public sealed record LeaderState(KeyValue? Leader, long Revision);

/// <summary>Locks with the layout of etcd's own recipe.</summary>
public interface IEtcdLock
{
    /// <summary>Waits until the lock is held. Cancelling leaves the queue.</summary>
    /// <param name="name">The name of the lock. Contenders are the keys <c>{name}/{lease}</c>.</param>
    /// <param name="session">Its lease holds the caller's key. Each holder needs its own session.</param>
    /// <param name="cancellationToken">
    /// Stops waiting: the caller's key is deleted, as in <see cref="IEtcdElection.CampaignAsync"/>.
    /// </param>
    /// <exception cref="EtcdException">AO-ETC-0610: the session or the caller's key was lost.</exception>
    /// <exception cref="InvalidOperationException">The session holds the lock or waits for it already.</exception>
    Task<HeldLock> LockAsync(string name, EtcdSession session, CancellationToken cancellationToken = default);

    /// <summary>Takes the lock if it is free.</summary>
    /// <returns>The lock, or its current holder, which may be this same session.</returns>
    /// <exception cref="EtcdException">AO-ETC-0610: the session or the caller's key was lost.</exception>
    Task<TryLockResult> TryLockAsync(string name, EtcdSession session, CancellationToken cancellationToken = default);

    /// <summary>Waits until the lock is held, and stores a value in its key, such as the holder's name.</summary>
    /// <remarks>An implementation that does not override this takes the lock without the value.</remarks>
    /// <inheritdoc cref="LockAsync(string, EtcdSession, CancellationToken)" path="/exception"/>
    Task<HeldLock> LockAsync(
        string name, EtcdSession session, ByteString value, CancellationToken cancellationToken);

    /// <summary>Takes the lock if it is free, and stores a value in its key, such as the holder's name.</summary>
    /// <remarks>An implementation that does not override this takes the lock without the value.</remarks>
    /// <inheritdoc cref="TryLockAsync(string, EtcdSession, CancellationToken)" path="/returns|/exception"/>
    Task<TryLockResult> TryLockAsync(
        string name, EtcdSession session, ByteString value, CancellationToken cancellationToken);
}

/// <summary>Whether a lock was taken at once.</summary>
/// <param name="Lock">The lock; null if it is already held.</param>
/// <param name="Holder">The current holder's key-value pair; null if the lock was acquired.</param>
public sealed record TryLockResult(HeldLock? Lock, KeyValue? Holder);
