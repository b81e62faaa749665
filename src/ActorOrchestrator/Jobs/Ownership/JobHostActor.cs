using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>The owner of the actors of jobs. <see cref="JobHostLoop"/> has the logic,
/// <see cref="JobHostProtocol"/> the messages.</summary>
/// <remarks>
/// <para><b>Receives.</b> <c>Standing</c> and <c>Send</c> from the OrchestratorActor; assignments, offers and letters
/// from three MirrorActors; saves and replies from jobs; the ends of their actors from the GuestSupervisorActor.</para>
/// <para><b>Sends.</b> <see cref="StopJob"/>, <see cref="JobChanged"/> and the application's messages to its actors;
/// <c>HandedOver</c>, <c>Restored</c>, <c>Deputize</c> and <c>Resign</c> to the OrchestratorActor.</para>
/// <para><b>Failure.</b> A job's actor that throws is replaced. If this actor throws, the actors of its jobs stop after
/// their running handlers, and the OrchestratorActor ends the session and starts another host.</para>
/// </remarks>
internal sealed class JobHostActor(JobHostSpec spec) : LoopActor(spec)
{
    public static Props Props(JobHostSpec spec) =>
        Akka.Actor.Props.Create(() => new JobHostActor(spec)).WithDeploy(Deploy.Local);
}
