using ActorOrchestrator.Campaign;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.State;

/// <summary>What the state of a tree is made of.</summary>
/// <param name="Tree">Its tree.</param>
/// <param name="Form">How keys become snapshots.</param>
/// <param name="Permit">Without it there are no ticks and no effects.</param>
/// <param name="StoreRevision">The newest revision that the client has heard of.</param>
/// <param name="Root">Receives the events.</param>
internal record StateSpec(
    TreeContext Tree, SnapshotForm Form, WritePermit Permit, Func<long> StoreRevision, IPeer Root) : LoopSpec
{
    /// <summary>Whether events have a listener now. If not, a commit need not wake the root.</summary>
    public Func<bool> HasListeners { get; init; } = static () => true;

    public override Loop Make(ICarrier carrier) => new StateLoop(carrier, this);
}
