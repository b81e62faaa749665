using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Activations.Actors;
using ActorOrchestrator.Jobs;
using Akka.Actor;
using Envelope = ActorOrchestrator.Jobs.Envelope;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>The reference that a test has to the actor of its job. It puts messages into the job's mailbox, stays the
/// same when the actor is restarted, and terminates when the job ends.</summary>
[SuppressMessage("Design", "MA0097", Justification = "Akka compares references by its own methods.")]
internal sealed class TestJobRef(IActorRef loop, string id) : ForwardingRef(loop)
{
    public void Command(IInnerMessage command) => base.TellInternal(command, ActorRefs.Nobody);

    protected override void TellInternal(object message, IActorRef sender)
    {
        if (message is StopJob or PoisonPill)
        {
            Command(new TestJobLoop.Stop(message));
            return;
        }

        bool hasSender = !sender.IsNobody() && !sender.Equals(Provider.DeadLetters);
        var envelope = new Envelope(id, message.GetType().Name, [], Ask: 0)
        {
            Trace = Activity.Current?.Id,
            TraceState = Activity.Current?.TraceStateString,
        };
        Command(new TestJobLoop.Send(new JobMessage(message, envelope, from: 0)
        {
            Sender = hasSender ? new SenderRef(sender, this) : null,
            Reply = hasSender ? Fail : null,
        }));

        // The actor's own replies go through Sender.
        void Fail(object failure) => sender.Tell(new Status.Failure(((MessageFailure)failure).ToException()), this);
    }

    /// <summary>Makes replies come from the reference that the test knows.</summary>
    private sealed class SenderRef(IActorRef target, IActorRef job) : ForwardingRef(target)
    {
        protected override void TellInternal(object message, IActorRef sender) => base.TellInternal(message, job);
    }
}
