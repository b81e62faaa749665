using ActorOrchestrator.Campaign;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>What the commit loop of a tree is made of.</summary>
/// <param name="Tree">Its tree.</param>
/// <param name="Permit">What lets it write.</param>
/// <param name="Etcd">The store.</param>
/// <param name="Timeout">After it the answer to a transaction counts as lost.</param>
/// <param name="TreeId">Which tree of this reactor it is in this process; part of its transactions' ids.</param>
/// <param name="State">Gets the outcomes.</param>
internal sealed record TxnSpec(
    TreeContext Tree, WritePermit Permit, IEtcdClient Etcd, TimeSpan Timeout, string TreeId, IPeer State) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new CommitLoop(carrier, this);
}
