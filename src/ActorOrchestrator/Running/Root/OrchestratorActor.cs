using ActorOrchestrator.Running.Actors;
using Akka.Actor;

namespace ActorOrchestrator.Running.Root;

/// <summary>The root: session, campaign, and which trees run. <see cref="OrchestratorLoop"/> decides.</summary>
internal sealed class OrchestratorActor(OrchestratorSpec spec) : LoopActor(spec)
{
    public static Props Props(OrchestratorSpec spec) => Akka.Actor.Props.Create(() => new OrchestratorActor(spec));
}
