using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Campaign;

/// <summary>Holds one etcd session: a lease that is kept alive, and the member key attached to it. Unfenced reactors
/// share a second SessionActor, which has no member key. <see cref="SessionLoop"/> has the logic,
/// <see cref="CampaignProtocol"/> the messages.</summary>
/// <remarks>
/// <para><b>Receives.</b> <c>CloseSession</c> from the OrchestratorActor; <c>Opened</c>, <c>Ended</c> and
/// <c>SessionClosed</c> from its <see cref="SessionClient"/>.</para>
/// <para><b>Sends.</b> Everything goes to the OrchestratorActor: <c>SessionStarted</c>, with the gate that trees check
/// before each write; <c>SessionLost</c>; <c>SessionClosed</c>.</para>
/// <para><b>Failure.</b> It retries with backoff until the session is open. The session is lost when its lease is gone,
/// its local deadline passes without a keep-alive response, or its member key is deleted. When that happens, or when
/// the actor throws, it closes the gate and tries to revoke the lease. It never opens a second session: the
/// OrchestratorActor stops whatever depended on the session and starts a new SessionActor.</para>
/// </remarks>
internal sealed class SessionActor(SessionSpec spec) : LoopActor(spec)
{
    public static Props Props(SessionSpec spec) =>
        Akka.Actor.Props.Create(() => new SessionActor(spec)).WithDeploy(Deploy.Local);
}
