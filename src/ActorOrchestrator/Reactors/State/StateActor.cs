using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Reactors.State;

/// <summary>Holds a tree's copy of its keys, decides when the reactor ticks, and follows each patch group to its
/// outcome. <see cref="StateLoop"/> has the logic, <see cref="StateProtocol"/> the messages it exchanges with its
/// parent.</summary>
/// <remarks>
/// <para><b>Receives.</b> Lists and changes from the WatcherActors; <c>Ticked</c> and <c>TickFaulted</c> from the
/// ReactorActor; <c>Settled</c>, <c>AwaitBase</c>, <c>Troubled</c> and <c>Closed</c> from the TxnActor; <c>Connect</c>,
/// <c>HandOver</c> and <c>GiveUp</c> from the TreeActor, which also forwards status requests and the application's
/// commands.</para>
/// <para><b>Sends.</b> <c>Tick</c> to the ReactorActor; <c>Commit</c>, <c>Base</c>, <c>Finish</c> and <c>GiveUp</c> to
/// the TxnActor; <c>Applied</c>, <c>Probe</c> and <c>Resync</c> to the WatcherActor; <c>Loaded</c>, <c>LastGroups</c>,
/// <c>Done</c>, <c>ReactorGivenUp</c> and <c>TreeFailed</c> to the TreeActor. Events go straight to the
/// OrchestratorActor, replies straight to the caller.</para>
/// <para><b>Failure.</b> A value that cannot be decoded or a group that keeps failing is quarantined, and the rest goes
/// on. If the actor throws, the TreeActor stops all four actors and starts new ones after a backoff, which list the
/// keys again. Groups that were still pending are reported as <c>Undetermined</c>.</para>
/// </remarks>
internal sealed class StateActor(StateSpec spec) : LoopActor(spec)
{
    public static Props Props(StateSpec spec) =>
        Akka.Actor.Props.Create(() => new StateActor(spec)).WithDeploy(Deploy.Local);
}
