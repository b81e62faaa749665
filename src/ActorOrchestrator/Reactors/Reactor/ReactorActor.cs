using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Reactors.Reactor;

/// <summary>Calls the application's <see cref="IReactor"/>. It runs on a pinned dispatcher if the actor system has one
/// configured (see <see cref="ReactorDispatcher"/>), so that a slow tick does not delay the other actors.
/// <see cref="ReactLoop"/> has the logic, <see cref="ReactorProtocol"/> the messages.</summary>
/// <remarks>
/// <para><b>Receives.</b> <c>Tick</c>, with a snapshot, from the StateActor. When the gate closes, it disposes of the
/// reactor at once. A reactor that is an actor is its child, gets <see cref="ReactorTick"/>, and replies.</para>
/// <para><b>Sends.</b> One reply to each tick: <c>Ticked</c> with the reactor's result, or <c>TickFaulted</c>.</para>
/// <para><b>Failure.</b> An exception from the reactor does not stop the actor: it disposes of that instance, replies
/// <c>TickFaulted</c>, and creates a new instance for the next tick. The StateActor backs off, and applies
/// <see cref="AdvancedReactorOptions.ReactorFault"/> after too many faults in a row. If the actor itself throws, the
/// TreeActor stops all four actors and starts new ones after a backoff. If the reactor hangs, the tree's watchdog
/// closes the gate and tells the OrchestratorActor.</para>
/// </remarks>
internal sealed class ReactorActor(ReactorSpec spec) : LoopActor(spec)
{
    public static Props Props(ReactorSpec spec) =>
        Akka.Actor.Props.Create(() => new ReactorActor(spec)).WithDeploy(Deploy.Local);
}
