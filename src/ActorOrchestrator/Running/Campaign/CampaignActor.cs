using ActorOrchestrator.Running.Actors;
using Akka.Actor;

namespace ActorOrchestrator.Running.Campaign;

/// <summary>Stands in the election under one session, and leads. <see cref="CampaignLoop"/> decides.</summary>
internal sealed class CampaignActor(CampaignSpec spec) : LoopActor(spec)
{
    public static Props Props(CampaignSpec spec) => Akka.Actor.Props.Create(() => new CampaignActor(spec));
}
