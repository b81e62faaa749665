using Akka.Actor;

namespace ActorOrchestrator.Messaging;

/// <summary>Gives a leader actor a fixed path on every process, for actor selections.</summary>
/// <remarks>
/// <para><b>Receives.</b> The application's messages.</para>
/// <para><b>Sends.</b> Each of them to the leader actor's reference, which answers the sender.</para>
/// </remarks>
internal sealed class LeaderProxyActor(IActorRef target) : UntypedActor
{
    public static Props Props(IActorRef target) =>
        Akka.Actor.Props.Create(() => new LeaderProxyActor(target)).WithDeploy(Deploy.Local);

    protected override void OnReceive(object message) => target.Forward(message);
}
