using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>The top-level actor of an orchestrator. It starts the sessions, the campaign, the application's own actors,
/// the host of jobs, the mirrors of watches, and a tree for each reactor that should run in this process.
/// <see cref="OrchestratorLoop"/> has the logic, <see cref="OrchestratorProtocol"/> the application's
/// messages.</summary>
/// <remarks>
/// <para><b>Receives.</b> The application's commands; <c>SessionStarted</c>, <c>SessionLost</c> and
/// <c>SessionClosed</c> from a SessionActor; <c>LeaderSeen</c>, <c>Leading</c>, <c>GivenBack</c> and <c>Retired</c>
/// from the CampaignActor; <c>TreeReady</c>, <c>TreeFinished</c>, <c>TreeFailed</c>, <c>Fenced</c>, statuses and events
/// from the trees; <c>TreeHung</c> from their watchdogs; <c>HandedOver</c> from the JobHostActor.</para>
/// <para><b>Sends.</b> <c>CloseSession</c> to the member's SessionActor; <c>GiveBack</c> and <c>Rejoin</c> to the
/// CampaignActor; <c>Finish</c>, <c>Stop</c>, status requests and their reactors' commands to the trees; replies to
/// callers; snapshots and events to subscribers, and events to the application's actors; <c>Standing</c> and messages
/// for jobs to the JobHostActor.</para>
/// <para><b>Failure.</b> Its strategy is one-for-one: a child that throws is stopped, and <see cref="Supervisor"/>
/// decides what follows. A lost session stops the campaign and the trees that depended on it, and a new session is
/// opened. A tree that gives up is started again later, stays off, makes the leader resign, or ends the session,
/// depending on the cause and the reactor's scope. The actor itself is supervised by the user guardian, which by
/// default restarts it: all its children stop, and it begins again with a new session.</para>
/// </remarks>
internal sealed class OrchestratorActor(OrchestratorSpec spec) : LoopActor(spec)
{
    public static Props Props(OrchestratorSpec spec) =>
        Akka.Actor.Props.Create(() => new OrchestratorActor(spec)).WithDeploy(Deploy.Local);
}
