using ActorOrchestrator.Deciding.Campaign;
using ActorOrchestrator.Deciding.State;
using ActorOrchestrator.Running.Context;
using ActorOrchestrator.Running.Loops;

namespace ActorOrchestrator.Running.State;

/// <summary>What the state of a tree is made of.</summary>
/// <param name="Tree">Its tree.</param>
/// <param name="Form">How keys become snapshots.</param>
/// <param name="Permit">Without it there are no ticks and no effects.</param>
/// <param name="StoreRevision">The newest revision that the client has heard of.</param>
/// <param name="Root">Receives the events.</param>
internal record StateSpec(
    TreeContext Tree, SnapshotForm Form, WritePermit Permit, Func<long> StoreRevision, IPeer Root) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new StateLoop(carrier, this);
}
