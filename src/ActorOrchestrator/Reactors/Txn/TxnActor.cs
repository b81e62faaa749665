using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>Evaluates a tree's patch groups on a snapshot and commits them in order, as guarded etcd transactions, one
/// at a time. <see cref="CommitLoop"/> has the logic, <see cref="TxnProtocol"/> the messages.</summary>
/// <remarks>
/// <para><b>Receives.</b> <c>Commit</c>, <c>Base</c>, <c>Finish</c> and <c>GiveUp</c> from the StateActor; etcd's
/// responses from its <see cref="TxnClient"/>.</para>
/// <para><b>Sends.</b> To the StateActor: <c>Settled</c> with the outcomes, <c>AwaitBase</c> when it needs a newer
/// snapshot, <c>Troubled</c> while commits keep failing, and <c>Closed</c> at the end. To the TreeActor: <c>Fenced</c>,
/// and <c>TreeFailed</c> if etcd denies all writes of a leader.</para>
/// <para><b>Failure.</b> After a conflict it evaluates the groups again on a newer snapshot. It resends a request that
/// was not applied, with backoff. If a response is lost, a second transaction on the marker key finds out whether the
/// first was applied. Once fenced, it abandons its pending groups and commits nothing more. If it throws, the TreeActor
/// stops all four actors and starts new ones after a backoff.</para>
/// </remarks>
internal sealed class TxnActor(TxnSpec spec) : LoopActor(spec)
{
    public static Props Props(TxnSpec spec) =>
        Akka.Actor.Props.Create(() => new TxnActor(spec)).WithDeploy(Deploy.Local);
}
