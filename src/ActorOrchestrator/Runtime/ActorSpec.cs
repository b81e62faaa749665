using System.Diagnostics;
using ActorOrchestrator.Activations;
using Akka.Actor;

namespace ActorOrchestrator.Runtime;

/// <summary>An actor that is none of ours, and has no loop. Where there is no actor system, it fails at its start.
/// </summary>
internal abstract record GuestSpec : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new NoActorSystem();

    private sealed class NoActorSystem : Loop
    {
        public override void Begin() => throw new NotSupportedException(
            "An application's actor can only run in an actor system. Test it with TestHosts.");

        public override bool Handle(object message, IPeer sender) => false;
    }
}

/// <summary>An actor whose Props the application has made.</summary>
internal sealed record ActorSpec(Props Props) : GuestSpec;

/// <summary>The actor of a reactor.</summary>
internal sealed record ReactorActorSpec(Props Props) : GuestSpec;

/// <summary>The actor of a job, or a leader's actor.</summary>
/// <param name="Kind">Has its type or its Props, and its options.</param>
/// <param name="Job">Makes its job. It runs users' codecs, so it is not called by a loop.</param>
/// <param name="Mailbox">Has the messages that it is offered.</param>
/// <param name="Activities">For the spans of those messages.</param>
internal sealed record JobActorSpec(JobKind Kind, Func<IJob> Job, JobMailbox Mailbox, ActivitySource Activities)
    : GuestSpec
{
    /// <summary>Called on any thread with an exception after which the actor continues.</summary>
    public required Action<Exception> OnResumed { get; init; }
}
