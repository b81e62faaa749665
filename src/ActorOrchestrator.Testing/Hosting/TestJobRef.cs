using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Activations.Actors;
using Akka.Actor;
using Envelope = ActorOrchestrator.Activations.Envelope;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>The reference that a test has to the actor of its job. It puts messages into the job's mailbox, stays the
/// same when the actor is restarted, and terminates when the job ends.</summary>
[SuppressMessage("Design", "MA0097", Justification = "Akka compares references by its own methods.")]
internal sealed class TestJobRef(IActorRef anchor, TestJobOwner owner) : ForwardingRef(anchor)
{
    protected override void TellInternal(object message, IActorRef sender)
    {
        if (message is StopJob or PoisonPill)
        {
            owner.Stop(message);
            return;
        }

        bool hasSender = !sender.IsNobody() && !sender.Equals(Provider.DeadLetters);
        var envelope = new Envelope(owner.Address, message.GetType().Name, [], Ask: 0)
        {
            Trace = Activity.Current?.Id,
            TraceState = Activity.Current?.TraceStateString,
        };
        owner.Send(new JobMessage(message, envelope, from: 0)
        {
            Sender = hasSender ? new SenderRef(sender, this) : null,
            Reply = hasSender ? Fail : null,
        });

        // The actor's own replies go through Sender.
        void Fail(object failure) => sender.Tell(new Status.Failure(((MessageFailure)failure).ToException()), this);
    }

    /// <summary>Makes replies come from the reference that the test knows.</summary>
    private sealed class SenderRef(IActorRef target, IActorRef job) : ForwardingRef(target)
    {
        protected override void TellInternal(object message, IActorRef sender) => base.TellInternal(message, job);
    }
}
