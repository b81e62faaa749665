using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Reactors.Tree;

/// <summary>Supervises the four actors that serve one reactor: WatcherActor, StateActor, ReactorActor and TxnActor.
/// A second WatcherActor follows the members if they lie outside the reactor's prefix.
/// <see cref="TreeLoop"/> has the logic, <see cref="TreeProtocol"/> the messages.</summary>
/// <remarks>
/// <para><b>Receives.</b> <c>Finish</c>, <c>Stop</c>, status requests and the application's commands from the
/// OrchestratorActor; <c>Loaded</c>, <c>LastGroups</c>, <c>Done</c>, <c>ReactorGivenUp</c>, <c>Fenced</c> and
/// <c>TreeFailed</c> from its children.</para>
/// <para><b>Sends.</b> <c>Start</c> to the WatcherActor; <c>Connect</c>, <c>HandOver</c> and <c>GiveUp</c> to the
/// StateActor, to which it also forwards requests and commands; <c>TreeReady</c>, <c>TreeFinished</c>,
/// <c>TreeFailed</c>, <c>Fenced</c> and an event for each restart to the OrchestratorActor.</para>
/// <para><b>Failure.</b> Its strategy is all-for-one, because each child's state depends on that of the others: when
/// one throws, it stops all four and, unless the tree is finishing, starts new ones after a backoff. It reports
/// <c>TreeFailed</c> instead after <see cref="Limits.Rebuilds"/> restarts within <see cref="Limits.RebuildWindow"/>, or
/// if the watcher has found a different store. If the TreeActor itself throws, the OrchestratorActor starts a new one
/// after <see cref="Limits.RebuildLast"/>.</para>
/// </remarks>
internal sealed class TreeActor(TreeSpec spec) : LoopActor(spec)
{
    public static Props Props(TreeSpec spec) =>
        Akka.Actor.Props.Create(() => new TreeActor(spec)).WithDeploy(Deploy.Local);
}
