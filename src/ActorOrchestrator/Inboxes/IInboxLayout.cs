using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Inboxes;

/// <summary>Tells senders and operators where inboxes are, and which keys describe their receivers.</summary>
internal interface IInboxLayout
{
    InboxKeys Inbox { get; }

    /// <summary>Put by each request that creates an inbox, so that etcd enforces its quota.</summary>
    EtcdKey PutMarker { get; }

    /// <summary>The key that exists as long as the receiver does. An inbox that is older belongs to an earlier one.
    /// </summary>
    EtcdKey ReceiverKey(JobAddress address);

    /// <summary>The key that fences the commits of the receiver's owner.</summary>
    EtcdKey ClaimKey(JobAddress address);

    bool IsBeingDeleted(KeyState receiver);

    /// <summary>False if the receiver is paused or has ended, so that its commands would pile up.</summary>
    bool ShouldRun(KeyState receiver);

    /// <summary>Adds reads to the end of a transaction.</summary>
    /// <returns>Finds in the answer what the receiver has reported of a long delivery.</returns>
    Func<TxnResponse, RunningDelivery?> ReadRunningDelivery(JobAddress address, TxnRequest request);
}
