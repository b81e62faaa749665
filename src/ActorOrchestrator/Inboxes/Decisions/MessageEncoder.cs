using System.Diagnostics;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>Makes the stored form of durable messages, and stamps them in the order of the calls. Thread-safe.
/// </summary>
/// <param name="sender">Random, so that two processes do not make the same stamp.</param>
internal sealed class MessageEncoder(int sender)
{
    public const int MaxBytes = 64 * 1024;

    private readonly Lock _lock = new();
    private long _lastTicks;

    /// <param name="message">Addressed to the path of a job.</param>
    /// <param name="id">Null if the sender gave none.</param>
    /// <param name="now">The sender's time.</param>
    /// <param name="span">The sender's trace; null if it has none.</param>
    /// <param name="callers">See <see cref="MessageHeader.Callers"/>.</param>
    /// <exception cref="JobException">It exceeds a limit.</exception>
    public OutgoingMessage Command(
        Envelope message, string? id, DateTimeOffset now, Activity? span, IReadOnlyList<string>? callers = null)
    {
        if (id is not null)
        {
            JobAddress.RequireName(id, "id of a command");
        }

        message = Envelopes.Traced(message, span);
        return Encode(message, new MessageHeader(MessageHeader.Format, message.Type, now)
        {
            Id = id,
            Entity = message.Entity,
            Callers = callers,
            WantsReplyType = callers is not null,
            KeepsOrder = message.KeepsOrder,
            Trace = message.Trace,
            TraceState = message.TraceState,
        });
    }

    /// <summary>A reminder has no trace: one that sets itself again would make a trace that never ends.</summary>
    /// <exception cref="JobException">It exceeds a limit.</exception>
    public OutgoingMessage Reminder(Envelope message, string name, DateTimeOffset dueAt, DateTimeOffset now)
    {
        JobAddress.RequireName(name, "name of a reminder");
        return Encode(message, new MessageHeader(MessageHeader.Format, message.Type, now)
        {
            Entity = message.Entity,
            Reminder = name,
            DueAt = dueAt,
        });
    }

    /// <summary>A dead letter as the newest entry. A reminder stays one, so that it can still be cancelled. An entry
    /// that cannot be read keeps its bytes.</summary>
    public OutgoingMessage Revived(JobAddress path, StoredMessage dead, DateTimeOffset now)
    {
        int weight = InboxKeys.WeightOf(dead.Name);
        string stamp = NextStamp(now, weight);
        if (dead.Header is not { } header)
        {
            return new OutgoingMessage(path, stamp, dead.Value, weight);
        }

        header = header with { Id = header.Id ?? dead.Stamp, StoredAt = now, Attempts = 0, Error = null };
        ByteString value = StoredMessage.Encode(header with { IsSaved = false }, dead.Body);
        return new OutgoingMessage(path, stamp, value, weight)
        {
            // The reminder of an entity is a command once it is due.
            Entity = header.Entity,
            Hash = HashOf(header),
            Reminder = header.IsDetached || path.IsEntities ? null : header.Reminder,
            DueAt = header.DueAt ?? default,
        };
    }

    private static long? HashOf(MessageHeader header) => header.Entity is { } id ? EntityHash.Of(id) : null;

    private OutgoingMessage Encode(Envelope message, MessageHeader header)
    {
        int bytes = message.Body.Length;
        if (bytes > MaxBytes)
        {
            throw new JobException(
                "AO-JOB-0302",
                $"{message.Type} has {bytes} bytes. Allowed for a durable command or a reminder: up to {MaxBytes}. "
                + "Store the data elsewhere, and send where it is.");
        }

        int weight = bytes <= 1024 ? 1 : InboxKeys.LargeWeights.First(large => bytes <= large * 1024);
        return new OutgoingMessage(
            message.To, NextStamp(header.StoredAt, weight), StoredMessage.Encode(header, message.Body), weight)
        {
            Id = header.Id,
            Entity = header.Entity,
            Hash = HashOf(header),
            IsExempt = message.IsExempt,
            IsCall = header.Callers is not null,
            Reminder = header.Reminder,
            DueAt = header.DueAt ?? default,
        };
    }

    // Commands of one commit are delivered in the order of their stamps, so these grow even if the clock does not.
    private string NextStamp(DateTimeOffset now, int weight)
    {
        long ticks;
        lock (_lock)
        {
            ticks = _lastTicks = Math.Max(_lastTicks + 1, now.UtcTicks);
        }

        return InboxKeys.Stamp(ticks, sender, weight);
    }
}
