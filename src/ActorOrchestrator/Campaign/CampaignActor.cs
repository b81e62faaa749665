using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Campaign;

/// <summary>Campaigns in the etcd election with the member's session, observes who leads, and holds the leadership once
/// it has won. <see cref="CampaignLoop"/> has the logic, <see cref="CampaignProtocol"/> the messages.</summary>
/// <remarks>
/// <para><b>Receives.</b> <c>GiveBack</c> and <c>Rejoin</c> from the OrchestratorActor; the results of campaigning,
/// observing and resigning from its <see cref="CampaignClient"/>.</para>
/// <para><b>Sends.</b> Everything goes to the OrchestratorActor: <c>LeaderSeen</c>; <c>Leading</c>, with the fencing
/// token; <c>GivenBack</c> after resigning; <c>Retired</c> if another client has deleted the leader key, or if etcd
/// refuses the resignation.</para>
/// <para><b>Failure.</b> After a failed campaign or a deleted key it campaigns again, at a limited rate. When the
/// session is lost, the OrchestratorActor stops it and starts a new one with the next session. If it throws, its
/// leadership ends at once, and the OrchestratorActor replaces the session as if it had been lost.</para>
/// </remarks>
internal sealed class CampaignActor(CampaignSpec spec) : LoopActor(spec)
{
    public static Props Props(CampaignSpec spec) =>
        Akka.Actor.Props.Create(() => new CampaignActor(spec)).WithDeploy(Deploy.Local);
}
