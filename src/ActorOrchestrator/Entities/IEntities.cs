using Akka.Actor;

namespace ActorOrchestrator;

/// <summary>Calls and reads the entities of one kind, from any process. Thread-safe.</summary>
/// <remarks>If several kinds have the same state, name one: <c>[FromKeyedServices("accounts")]</c>. All members throw
/// <see cref="JobException"/> if a request is refused or etcd fails.</remarks>
/// <typeparam name="TState">As in <c>AddEntities</c> or <c>AddEntityClient</c>.</typeparam>
public interface IEntities<TState>
{
    /// <summary>One entity, for which the compiler checks commands and replies.</summary>
    /// <param name="entityId">1 to 256 characters. The entity need not exist.</param>
    IEntity<TState> this[string entityId] { get; }

    /// <summary>Sends a command of any type, and waits until its handler is committed.</summary>
    /// <param name="entityId">1 to 256 characters. The entity need not exist.</param>
    /// <param name="command">Up to 64 KiB when it is encoded.</param>
    /// <param name="id">A call with the same id is applied once within the duplicate window. It gets the first call's
    /// reply while that is kept, and afterwards <see cref="JobException.AlreadyAppliedCode"/> if it needs one. A
    /// command of another type is refused. A failure does not use up the id.</param>
    /// <param name="cancel">Ends only the wait.</param>
    /// <exception cref="JobException">AO-JOB-0323: the handler has thrown, and nothing has changed. After any failure,
    /// repeat the call with the same id.</exception>
    Task<TReply> CallAsync<TReply>(
        string entityId, object command, string? id = null, CancellationToken cancel = default);

    /// <inheritdoc cref="CallAsync{TReply}"/>
    Task CallAsync(string entityId, object command, string? id = null, CancellationToken cancel = default);

    /// <summary>Stores a command without waiting for its handler, which is retried if it throws.</summary>
    /// <returns>False if a command with the id was enqueued while replies are kept. The entity ignores the other
    /// repetitions within the duplicate window.</returns>
    Task<bool> EnqueueAsync(string entityId, object command, string? id = null, CancellationToken cancel = default);

    /// <summary>Removes the state and the reminders after the commands that are waiting, without running the actor. It
    /// works while inboxes or etcd are full. Dead letters stay.</summary>
    /// <returns>False if the entity had neither.</returns>
    Task<bool> DeleteAsync(string entityId, CancellationToken cancel = default);

    /// <summary>A reference for <c>Tell</c> and <c>Ask</c>, which stays valid when the entity is passivated or moves.
    /// </summary>
    /// <remarks>A message with a sender is a call without an id. The sender gets the reply, <c>Done</c> for none, or a
    /// <c>Status.Failure</c>. Any other message is enqueued, and a refusal is only logged.</remarks>
    IActorRef RefOf(string entityId);

    /// <summary>Reads the committed state without activating the entity. Commands may still wait for it.</summary>
    /// <returns>The default value if the entity has no state.</returns>
    Task<TState?> GetStateAsync(string entityId, CancellationToken cancel = default);

    /// <summary>Reads a page of the ids that have a state or a reminder, without activating them.</summary>
    /// <param name="limit">1 to 10,000. A shorter page is the last one.</param>
    /// <param name="after">The last id of the previous page.</param>
    /// <param name="cancel">Stops waiting.</param>
    Task<ImmutableArray<string>> ListPageAsync(int limit, string? after = null, CancellationToken cancel = default);

    /// <summary>Reads the states of one moment as a stream, without activating the entities.</summary>
    /// <exception cref="JobException">AO-JOB-0348: etcd has compacted its history before the last one was read. For
    /// slow work on each entity, use <see cref="ListPageAsync"/>.</exception>
    IAsyncEnumerable<EntityChange<TState>> ReadAllAsync(CancellationToken cancel = default);

    /// <summary>Stores all states in the version that this program writes, without running their actors. When it
    /// returns, none is left in another version. Call it after all hosts run this program.</summary>
    /// <returns>How many were rewritten.</returns>
    /// <exception cref="InvalidOperationException">The state is not <see cref="IVersioned"/>.</exception>
    /// <exception cref="JobException">Some could not be rewritten. Another call continues with those.</exception>
    Task<long> RewriteAllAsync(CancellationToken cancel = default);

    /// <summary>Makes a projection apply all states again, and then sweep. It does not wait for that.</summary>
    /// <param name="name">As in <c>AddProjection</c>.</param>
    /// <param name="cancel">Stops waiting; the outcome is then unknown.</param>
    Task RebuildProjectionAsync(string name, CancellationToken cancel = default);

    /// <summary>Reads an entity's waiting commands, reminders and dead letters, without activating it.</summary>
    Task<InboxStatus> GetInboxAsync(string entityId, CancellationToken cancel = default);

    /// <summary>Reads a page of the dead letters of the kind. Those of one entity are together, oldest first.
    /// </summary>
    /// <param name="limit">1 to 100. A shorter page is the last one.</param>
    /// <param name="after">The last <see cref="InboxEntry.Key"/> of the previous page.</param>
    /// <param name="cancel">Stops waiting.</param>
    Task<ImmutableArray<InboxEntry>> ListDeadLettersAsync(
        int limit, string? after = null, CancellationToken cancel = default);

    /// <summary>Enqueues the dead letter with a key again, or all of them.</summary>
    /// <returns>How many.</returns>
    Task<int> RetryDeadLettersAsync(string? key = null, CancellationToken cancel = default);

    /// <summary>Deletes the dead letter or the waiting command with a key, or else all dead letters.</summary>
    /// <returns>How many.</returns>
    Task<int> DiscardDeadLettersAsync(string? key = null, CancellationToken cancel = default);
}
