using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Inboxes;

/// <summary>A family of inboxes, as their senders see it. Thread-safe.</summary>
internal interface IDestination
{
    InboxKeys Keys { get; }

    /// <summary>Finds inboxes, and learns how full they are. It asks etcd only if what it remembers has run out.
    /// </summary>
    /// <param name="demands">One for each inbox.</param>
    /// <returns>One for each demand.</returns>
    /// <exception cref="Etcd.EtcdException">They could not be read.</exception>
    Task<IInboxTarget[]> PrepareAsync(IReadOnlyList<InboxDemand> demands);
}

/// <summary>One inbox as a sender has found it, for one attempt to store messages.</summary>
internal interface IInboxTarget
{
    JobAddress Path { get; }

    InboxKeys Keys { get; }

    /// <param name="isOwn">Whether the sender is the receiver.</param>
    /// <returns>Null if it has a receiver.</returns>
    JobException? FindAbsence(bool isOwn);

    /// <returns>Null if the weight is reserved, and otherwise why it is not.</returns>
    JobException? TryReserve(InboxDemand demand);

    /// <summary>The name of the command's entry.</summary>
    string NameOf(OutgoingMessage command);

    /// <summary>Adds the guards under which it takes these messages.</summary>
    /// <param name="batch">That the transaction goes into.</param>
    /// <param name="readsGuards">Whether a failure must show which guard has failed, and not only the usual one.
    /// </param>
    /// <returns>Null, or what to call when the transaction was applied.</returns>
    Action? Require(TxnRequest request, IEnumerable<OutgoingMessage> messages, TxnBatch batch, bool readsGuards);

    /// <param name="found">What a failed transaction has read, by key.</param>
    /// <returns>Null if another attempt may succeed.</returns>
    JobException? FindRefusal(IEnumerable<OutgoingMessage> messages, Dictionary<string, KeyValue> found);

    /// <summary>Whether the receiver is still the one that was found, and not a later one with its address.</summary>
    bool HasSameReceiver(Dictionary<string, KeyValue> found);

    /// <summary>Prepares the next attempt with what a failed transaction has read.</summary>
    /// <returns>Whether that explains the failure.</returns>
    bool Learn(Dictionary<string, KeyValue> found);

    /// <summary>A failure has no explanation, so the next attempt must read the inbox again.</summary>
    void Forget();
}
