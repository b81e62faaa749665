using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using Google.Protobuf;

namespace ActorOrchestrator.Messaging;

/// <summary>Moves accepted messages between a job's mailbox and the value that its next owner reads.</summary>
internal sealed class Backlogs(
    LoopContext loop, ActivationTable activations, IOwnerDirectory owners, MessageReceiver receiver)
{
    /// <summary>Empties the mailbox of an activation without an instance.</summary>
    /// <param name="activation">Of the job.</param>
    /// <param name="whyOff">Why the job will not run soon; null if it will.</param>
    /// <returns>The value to store and the number of its messages; null if there are none.</returns>
    public (ByteString Value, int Count)? Pack(Activation activation, string? whyOff)
    {
        if (activation.Mailbox.IsEmpty)
        {
            return null;
        }

        // A sender that would wait in vain for its reply is better told that it can send the message again.
        ILookup<bool, JobMessage> byRefusal = activation.Mailbox.TakeAll().ToLookup(message =>
            message.Reply is not null
            && (whyOff is not null || (activations.IsDraining && message.From == owners.LocalLease)));
        activation.Discard([.. byRefusal[true]], whyOff ?? "this process is stopping");

        JobMessage[] kept = [.. byRefusal[false]];
        (ByteString value, int count) = Backlog.Write(kept);
        activation.Discard(kept[count..], $"its actor had stashed more than the {Backlog.MaxBytes} bytes that fit");
        return count == 0 ? null : (value, count);
    }

    /// <summary>The request that was to store messages has failed, or its answer was lost.</summary>
    public void OnUnconfirmed(Activation activation, int count) => loop.Telemetry.MessagesDropped(
        "AO-JOB-0322", count, activation.Address, "etcd has not confirmed that they are stored for the next owner");

    /// <summary>Adds stored messages to the mailbox. Their key must have been deleted before.</summary>
    public void Unpack(Activation activation, ByteString value)
    {
        if (Backlog.Read(value) is not { } backlog)
        {
            loop.Telemetry.Troubled(
                "AO-JOB-0303",
                $"the stored messages of {activation.Address} are dropped, because they cannot be read.");
            return;
        }

        List<JobMessage> unreadable = [];
        foreach (BacklogEntry entry in backlog.Messages)
        {
            JobMessage message = receiver.Decode(entry.Message with { To = activation.Address }, entry.From);
            if (message.Payload is JobException || !activation.Kind.IsActor)
            {
                unreadable.Add(message);
            }
            else
            {
                activation.Accept(message);
            }
        }

        activation.Discard(unreadable, "the job has moved to a process that cannot read it");
    }
}
