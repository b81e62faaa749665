using ActorOrchestrator.Running.Context;
using ActorOrchestrator.Running.Loops;

namespace ActorOrchestrator.Running.Reactor;

/// <summary>What the loop around a user's reactor is made of.</summary>
/// <param name="Tree">Its tree.</param>
/// <param name="NewReactor">Makes a reactor; each tree begins with a new one.</param>
internal sealed record ReactorSpec(TreeContext Tree, Func<IReactor> NewReactor) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new ReactLoop(carrier, Tree, NewReactor);
}
