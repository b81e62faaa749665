using ActorOrchestrator.Running.Actors;
using Akka.Actor;
using Akka.Event;

namespace ActorOrchestrator.Running.Jobs;

/// <summary>The parent of the actors of jobs, and of the leader's actors. <see cref="JobHostLoop"/> has the logic,
/// <see cref="JobHostProtocol"/> the messages.</summary>
/// <remarks>
/// <para><b>Receives.</b> <c>Standing</c> and <c>Send</c> from the OrchestratorActor; assignments and letters from two
/// MirrorActors; saves and replies from jobs.</para>
/// <para><b>Sends.</b> <see cref="StopJob"/>, <see cref="JobChanged"/> and the application's messages to its actors;
/// <c>HandedOver</c> and <c>Restored</c> to the OrchestratorActor.</para>
/// <para><b>Failure.</b> A child that throws is stopped, and a new one starts after a pause. If the actor itself
/// throws, the OrchestratorActor ends the session and starts another host.</para>
/// </remarks>
internal sealed class JobHostActor(JobHostSpec spec) : LoopActor(spec)
{
    public static Props Props(JobHostSpec spec) => Akka.Actor.Props.Create(() => new JobHostActor(spec));

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe<UnhandledMessage>(Self);
        base.PreStart();
    }

    protected override void OnReceive(object message)
    {
        if (message is not UnhandledMessage unhandled)
        {
            base.OnReceive(message);
        }
        else if (unhandled.Message is StopJob && unhandled.Recipient.Path.Parent.Equals(Self.Path))
        {
            // It has nothing to finish.
            unhandled.Recipient.Tell(PoisonPill.Instance);
        }
    }
}
