using System.Diagnostics;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Activations;

/// <summary>The actor of a job.</summary>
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

/// <summary>The actor that was started from a <see cref="JobActorSpec"/>.</summary>
internal interface IJobActor : IGuest
{
    /// <summary>Queues a message of the job's mailbox. It stays in that mailbox until the actor begins it.</summary>
    void Offer(JobMessage message);
}
