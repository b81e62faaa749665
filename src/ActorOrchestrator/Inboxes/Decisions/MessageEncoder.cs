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

    /// <exception cref="JobException">It is too large.</exception>
    public static void RequireSize(Envelope message)
    {
        if (message.Body.Length > MaxBytes && !message.IsState)
        {
            throw new JobException(
                "AO-JOB-0302",
                $"{message.Type} has {message.Body.Length} bytes. Allowed for a durable command or a reminder: up to "
                    + $"{MaxBytes}. Store the data elsewhere, and send where it is.");
        }
    }

    /// <param name="message">Addressed to the path of a job.</param>
    /// <param name="id">Null if the sender gave none.</param>
    /// <param name="now">The sender's time.</param>
    /// <param name="span">The sender's trace; null if it has none.</param>
    /// <param name="callers">See <see cref="MessageHeader.Callers"/>.</param>
    /// <param name="hold">See <see cref="MessageHeader.Hold"/>.</param>
    /// <exception cref="JobException">It exceeds a limit.</exception>
    public OutgoingMessage Command(
        Envelope message, string? id, DateTimeOffset now, Activity? span, IReadOnlyList<string>? callers = null,
        IdHold? hold = null)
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
            NeedsReply = message.NeedsReply,
            KeepsOrder = message.KeepsOrder,
            WindowSeconds = id is null ? null : (int?)message.DuplicateWindow?.TotalSeconds,
            Hold = hold,
            Deadline = message.Deadline,
            OnFailure = message.OnFailure,
            Ticket = message.Ticket,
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
            return new OutgoingMessage(path, stamp, dead.Value, weight) { IsExempt = true };
        }

        header = header with { Id = header.Id ?? dead.Stamp, StoredAt = now, Attempts = 0, Error = null };
        ByteString value = StoredMessage.Encode(header with { IsSaved = false, StackTrace = null }, dead.Body);
        return new OutgoingMessage(path, stamp, value, weight)
        {
            // In a shared inbox, a reminder is a command once it is due.
            Entity = header.Entity,
            Reminder = header.IsDetached || header.Entity is not null ? null : header.Reminder,
            IsExempt = true,
            DueAt = header.DueAt ?? default,
        };
    }

    private OutgoingMessage Encode(Envelope message, MessageHeader header)
    {
        RequireSize(message);
        int bytes = Math.Min(MaxBytes, message.Body.Length + (message.OnFailure?.Body.Length ?? 0));
        int weight = bytes <= 1024 ? 1 : InboxKeys.LargeWeights.First(large => bytes <= large * 1024);
        string stamp = NextStamp(header.StoredAt, weight, message.Fingerprint);
        return new OutgoingMessage(message.To, stamp, StoredMessage.Encode(header, message.Body), weight)
        {
            Id = header.Id,
            Entity = header.Entity,
            IsExempt = message.IsExempt,
            NeedsNoRoom = message.NeedsNoRoom,
            TicketKey = message.TicketKey,
            IsCall = header.Callers is not null,
            Reminder = header.Reminder,
            DueAt = header.DueAt ?? default,
        };
    }

    // Commands of one commit are delivered in the order of their stamps, so these grow even if the clock does not.
    private string NextStamp(DateTimeOffset now, int weight, ushort fingerprint = 0)
    {
        long ticks;
        lock (_lock)
        {
            ticks = _lastTicks = Math.Max(_lastTicks + 1, now.UtcTicks);
        }

        return InboxKeys.Stamp(ticks, sender, weight, fingerprint);
    }
}
