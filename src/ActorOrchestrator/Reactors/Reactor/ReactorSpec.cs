using ActorOrchestrator.Campaign;
using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Reactor;

/// <summary>What the loop around a user's reactor is made of.</summary>
/// <param name="Tree">Its tree.</param>
/// <param name="NewReactor">Makes a reactor; each tree begins with a new one.</param>
/// <param name="Gate">The reactor ends when it closes.</param>
/// <param name="NewSignal">Makes the source of <see cref="TickContext.Lost"/>.</param>
/// <param name="MemberId">Of this process.</param>
internal sealed record ReactorSpec(
    TreeContext Tree, Func<ReactorInstance> NewReactor, FenceGate Gate, Func<LossSignal> NewSignal, string MemberId)
    : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new ReactLoop(carrier, this);
}
