namespace ActorOrchestrator;

/// <summary>One entity, which need not exist. It takes only the commands of its kind. Thread-safe.</summary>
/// <remarks>All members throw <see cref="JobException"/> if a request is refused or etcd fails.</remarks>
/// <typeparam name="TState">As in <c>AddEntities</c> or <c>AddEntityClient</c>.</typeparam>
public interface IEntity<TState>
{
    /// <summary>Sends a command, and waits until its handler is committed.</summary>
    /// <param name="command">Up to 64 KiB when it is encoded.</param>
    /// <param name="id">A command with the same id is applied once within the duplicate window, and one of another
    /// type is refused.</param>
    /// <param name="deadline">From this time on, by the clock of the entity's process, the handler does not begin.
    /// </param>
    /// <param name="cancel">Ends only the wait.</param>
    /// <exception cref="JobException">AO-JOB-0323: the handler has thrown. AO-JOB-0326: the deadline has passed. In
    /// both cases nothing has changed. After any failure, repeat the call with the same id.</exception>
    Task<TReply> CallAsync<TReply>(
        IEntityCommand<TState, TReply> command, string? id = null, DateTimeOffset? deadline = null,
        CancellationToken cancel = default);

    /// <inheritdoc cref="CallAsync{TReply}"/>
    Task CallAsync(
        IEntityCommand<TState> command, string? id = null, DateTimeOffset? deadline = null,
        CancellationToken cancel = default);

    /// <inheritdoc cref="IEntities{TState}.EnqueueAsync" path="/summary|/returns"/>
    /// <inheritdoc cref="CallAsync{TReply}" path="/param"/>
    Task<bool> EnqueueAsync(
        IEntityCommand<TState> command, string? id = null, DateTimeOffset? deadline = null,
        CancellationToken cancel = default);

    /// <inheritdoc cref="IEntities{TState}.GetStateAsync"/>
    Task<TState?> GetStateAsync(CancellationToken cancel = default);

    /// <summary>Yields the committed state, or that there is none, and then its changes. A slow reader skips to the
    /// latest. All watchers of a kind in this process share one watch of etcd.</summary>
    /// <remarks>It waits while etcd is unavailable, and ends when the host stops.</remarks>
    IAsyncEnumerable<EntityChange<TState>> WatchAsync(CancellationToken cancel = default);

    /// <inheritdoc cref="IEntities{TState}.DeleteAsync"/>
    Task<bool> DeleteAsync(CancellationToken cancel = default);

    /// <summary>Removes the state, the reminders, the waiting commands, the dead letters and the contents of stored
    /// replies. A running handler is abandoned. If it throws, call it again.</summary>
    /// <remarks>The ids stay, so a repeated call is not applied again. A new command creates the entity anew.</remarks>
    /// <returns>False if the entity had no state and no reminder.</returns>
    Task<bool> EraseAsync(CancellationToken cancel = default);
}
