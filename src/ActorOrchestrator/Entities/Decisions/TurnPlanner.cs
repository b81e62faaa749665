using ActorOrchestrator.Activations;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Turns the end of a handler into writes. Pure.</summary>
internal sealed class TurnPlanner(EntityKeys keys, int partition, JobOptions retries)
{
    // With the largest state and reply, a turn then still fits beside the other parts of a request.
    private const int MaxMessageBytes = 192 * 1024;

    /// <exception cref="JobException">The turn exceeds a limit.</exception>
    public TurnChanges Succeed(Turn turn)
    {
        var changes = new TurnChanges(turn);
        if (turn.Commands.Count > 0)
        {
            changes.Commands = [.. turn.Commands.Select((command, number) => WithTicket(turn, command, number))];
        }

        if (turn.Entry.Header!.OnFailure is { Ticket: { } unused } notice)
        {
            changes.Writes[keys.Inbox.Ticket(notice.Kind, notice.Entity, unused)] = null;
        }

        ImmutableSortedDictionary<string, ReminderPointer> reminders = turn.Before.Reminders;
        if (turn.Entry.Header!.Reminder is { } delivered)
        {
            reminders = reminders.Remove(delivered);
        }

        foreach ((string name, OutgoingMessage? reminder) in turn.Reminders)
        {
            if (reminders.TryGetValue(name, out ReminderPointer? old))
            {
                Remove(changes.Writes, old.Entry);
                reminders = reminders.Remove(name);
            }

            if (reminder is not null)
            {
                string entry = Schedule(changes, reminder.DueAt, reminder.Stamp, reminder.Value);
                reminders = reminders.Add(name, new ReminderPointer(reminder.Stamp, entry));
            }
        }

        RequireLimits(turn, reminders.Count);
        Store(changes, new EntityRecord(turn.State, reminders));
        Acknowledge(changes, turn.Command, turn.Reply);
        return changes;
    }

    /// <returns>Null if the turn needs the entity's actor.</returns>
    public TurnChanges? TryWithoutActor(Turn turn)
    {
        EntityRecord record = turn.Before;
        switch (turn.Entry.Header!.Type)
        {
            case EntityOrders.Delete:
                return Delete(turn);
            case EntityOrders.Erase:
                TurnChanges erasure = Delete(turn);
                erasure.ErasedKeys = keys.Tickets(turn.Entity);
                erasure.Writes[keys.ErasureMark(partition)] = ByteString.Empty;
                return erasure;
            case EntityOrders.CancelReminder:
                string wanted = EntityOrders.ArgumentOf(turn.Entry);
                foreach ((string name, ReminderPointer reminder) in record.Reminders)
                {
                    if (wanted.Equals(reminder.Id, StringComparison.Ordinal)
                        || wanted.Equals(EntityOrders.ByName(name), StringComparison.Ordinal))
                    {
                        turn.Reminders[name] = null;
                    }
                }

                turn.Reply = StoredReply.OfOrder(turn.Reminders.Count > 0);
                return Succeed(turn);
            default:
                return record.HasCancelled(turn.Entry) ? Answer(turn, hasChanged: false) : null;
        }
    }

    /// <summary>Ends a turn that leaves the entity's key alone.</summary>
    public TurnChanges Answer(Turn turn, bool hasChanged)
    {
        var changes = new TurnChanges(turn);
        Acknowledge(changes, turn.Command, StoredReply.OfOrder(hasChanged));
        return changes;
    }

    /// <summary>Removes a stored command whose id was handled.</summary>
    /// <param name="reply">As the first call has got it.</param>
    public Dictionary<string, ByteString?> AnswerRepetition(StoredMessage entry, ByteString reply)
    {
        Dictionary<string, ByteString?> writes = new(StringComparer.Ordinal);
        RemoveAndReply(writes, entry, reply);
        return writes;
    }

    public TurnChanges Discard(Turn order, EntityCommand command, string reason)
    {
        TurnChanges changes = Answer(order, hasChanged: true);
        changes.Discarded = command;
        ByteString failure = StoredReply.OfFailure(new JobException("AO-JOB-0321", reason));
        Withdraw(changes, command, failure);
        return changes;
    }

    public TurnChanges Expire(Turn turn)
    {
        string last = turn.Entry.Header!.Error is { } error ? $" Its last attempt has failed: {error}" : "";
        return GiveUp(turn, $"Its deadline has passed.{last}", StoredReply.DeadlinePassed);
    }

    public TurnChanges WithdrawForErasure(Turn turn)
    {
        const string Reason = "Its entity was erased.";
        TurnChanges changes = GiveUp(turn, Reason, StoredReply.OfFailure(new JobException("AO-JOB-0326", Reason)));

        // A notice arrives long after the erasure, and its body must leave the history too.
        changes.Writes[keys.ErasureMark(partition)] = ByteString.Empty;
        return changes;
    }

    /// <summary>Holds a command that crashes processes, and so its entity, until an operator retries or discards it.
    /// The entity's state may be the cause, which its next command would meet too.</summary>
    public TurnChanges Quarantine(Turn turn)
    {
        MessageHeader header = turn.Entry.Header!;
        StoredMessage held = turn.Entry.With(header with
        {
            Attempts = header.Attempts + 1,
            Error = "It is quarantined, because two processes in a row have crashed while its handler ran alone. "
                + "Retry or discard it with ao inbox.",
            StackTrace = null,
            RetryAt = Redelivery.Held,
        });
        var changes = new TurnChanges(turn) { Failed = held, KeepsPlace = true };
        changes.Writes[keys.Entry(held.Name)] = held.Value;
        return changes;
    }

    public TurnChanges Fail(Turn turn, Exception fault, DateTimeOffset now, string? stackTrace)
    {
        var changes = new TurnChanges(turn);
        StoredMessage entry = turn.Entry;
        if (entry.Header is { Callers: not null })
        {
            changes.IsFailedCall = true;
            Acknowledge(changes, turn.Command, StoredReply.OfFailure(fault));
            return changes;
        }

        string error = ErrorText.Of(fault);

        // A retry would exceed the limit again, and the command that makes room would wait behind it.
        bool isPermanent = fault is PermanentFailureException
            || (fault is JobException { Code: JobException.LimitExceededCode } && !turn.HasHandlerThrown);
        StoredMessage next = Redelivery.AfterFailure(entry, error, isPermanent, retries, now, stackTrace);
        if (Redelivery.IsDeadLetter(next) && entry.Header?.OnFailure is not null)
        {
            // Its sender compensates for it, so no operator may retry it afterwards.
            return GiveUp(turn, next.Header!.Error!, StoredReply.OfFailure(fault));
        }

        changes.Failed = next;
        string location = next.Name;
        if (Redelivery.IsDeadLetter(next))
        {
            changes.Writes[keys.Entry(entry.Name)] = null;
            changes.Writes[keys.Entry(next.Name)] = next.Value;
            if (turn.Command.IsIdTaken)
            {
                // With the key, it would keep out the repetitions of the command that has the id.
                FreeId(changes, entry);
            }
        }
        else if (next.Header!.Reminder is null)
        {
            changes.Writes[keys.Entry(next.Name)] = next.Value;
            changes.KeepsPlace = true;
        }
        else
        {
            // A reminder waits for its retry outside the inbox, because a later command may cancel it.
            Remove(changes.Writes, entry.Name);
            location = Schedule(changes, next.NotBefore, next.Stamp, next.Value);
        }

        EntityRecord record = turn.Before;
        if (entry.Header?.Reminder is { } name && record.Reminders.TryGetValue(name, out ReminderPointer? pointer))
        {
            ReminderPointer moved = pointer with { Entry = location };
            Store(changes, record with { Reminders = record.Reminders.SetItem(name, moved) });
        }

        return changes;
    }

    private static void RequireLimits(Turn turn, int reminders)
    {
        const int Max = ChangeEncoder.MaxMessages;
        turn.Commands.ForEach(MessageEncoder.RequireSize);
        int count = turn.Commands.Count + turn.Reminders.Count;
        long bytes = turn.Commands.Sum(command => (long)command.Body.Length)
            + turn.Reminders.Values.Sum(reminder => (long?)reminder?.Value.Length ?? 0);
        if (count > Max || bytes > MaxMessageBytes || reminders > Max)
        {
            throw new JobException(
                "AO-JOB-0302",
                $"The handler has sent, set or cancelled {count} commands and reminders with {bytes} bytes, and leaves "
                + $"{reminders} reminders. Allowed: {Max} with {MaxMessageBytes} bytes, and {Max} reminders.");
        }
    }

    private TurnChanges Delete(Turn turn)
    {
        turn.Delete();
        turn.Reply = StoredReply.OfOrder(turn.Before.State is not null || !turn.Before.Reminders.IsEmpty);
        return Succeed(turn);
    }

    // The sender may be erased while its command waits, and the notice would then create it again. A missing state
    // does not show that: a sender that was deleted, or never had a state, must still get its notice.
    private Envelope WithTicket(Turn turn, Envelope command, int number)
    {
        if (command is not { OnFailure: { } notice, Entity: not null })
        {
            return command;
        }

        string ticket = FormattableString.Invariant($"{turn.Entry.Stamp}-{number}");
        string key = keys.Ticket(turn.Entity, ticket);
        return command with { OnFailure = notice with { Ticket = ticket }, TicketKey = key };
    }

    private TurnChanges GiveUp(Turn turn, string reason, ByteString failure)
    {
        var changes = new TurnChanges(turn) { GivenUp = reason, IsFailedCall = turn.Entry.Header!.Callers is not null };
        Withdraw(changes, turn.Command, failure);
        return changes;
    }

    private void Withdraw(TurnChanges changes, EntityCommand command, ByteString failure)
    {
        Acknowledge(changes, command, failure);
        FreeId(changes, command.Entry);
        if (command.Entry.Header is { OnFailure: { } notice } header)
        {
            var told = new Envelope(EntityInboxKeys.AddressOf(notice.Kind), notice.Type, notice.Body, Ask: 0)
            {
                Entity = notice.Entity,
                Ticket = notice.Ticket,
                IsExempt = true,
                NeedsNoRoom = true,
                Trace = header.Trace,
                TraceState = header.TraceState,
            };
            changes.Commands = [told];
        }
    }

    private void FreeId(TurnChanges changes, StoredMessage entry)
    {
        if (keys.Inbox.IdKeyToFree(keys.Address, entry) is { } key)
        {
            changes.Writes[key] = null;
        }
    }

    private string Schedule(TurnChanges changes, DateTimeOffset dueAt, string stamp, ByteString value)
    {
        string name = InboxKeys.ReminderName(dueAt, stamp);
        changes.Writes[keys.Reminder(partition, name)] = value;
        changes.DueAt = changes.DueAt < dueAt ? changes.DueAt : dueAt;
        return name;
    }

    private void Store(TurnChanges changes, EntityRecord record)
    {
        changes.After = record;
        if (record != changes.Turn.Before)
        {
            changes.Writes[keys.Record(changes.Turn.Entity)] = record.Encode();
        }
    }

    private void Acknowledge(TurnChanges changes, EntityCommand command, ByteString result)
    {
        MessageHeader header = command.Entry.Header!;
        bool hasReplyWithId = header is { Callers: not null, Id: not null };
        ByteString reply = hasReplyWithId ? StoredReply.WithCommand(result, header.Type) : result;
        if (command.Caller is { } caller)
        {
            changes.DirectReply = (caller, reply);
        }
        else
        {
            RemoveAndReply(changes.Writes, command.Entry, reply);
        }

        if (!EntityOrders.Overtakes(command.Entry))
        {
            Remember(changes, command, reply);
        }
    }

    private static void Remember(TurnChanges changes, EntityCommand command, ByteString reply)
    {
        MessageHeader header = command.Entry.Header!;
        uint tag = HandledId.TagOf(InboxKeys.NumberOf(command.Entry.Name));
        changes.HandledSentAt = header.StoredAt;

        // A command that has failed has changed nothing, so it does not use up its id.
        if (command.IdHash is { } id && !StoredReply.IsFailure(reply))
        {
            ByteString kept = header.Callers is null ? ByteString.Empty : reply;
            changes.Retention = IdRetention.OfId(header);
            changes.Handled =
                new HandledId(id, tag, kept, changes.Retention.OutlastsReply) { Fingerprint = command.Fingerprint };
        }
        else if (command.StampHash is { } stamp)
        {
            changes.Retention = IdRetention.OfAttempt;
            changes.Handled = new HandledId(stamp, tag, reply, IdRetention.OfAttempt.OutlastsReply);
        }
    }

    private void RemoveAndReply(Dictionary<string, ByteString?> writes, StoredMessage entry, ByteString reply)
    {
        Remove(writes, entry.Name);
        if (entry.Header is { Ticket: { } ticket, Entity: { } entity })
        {
            writes[keys.Ticket(entity, ticket)] = null;
        }

        if (entry.Header!.Callers is not null)
        {
            writes[keys.Inbox.Reply(entry.Stamp)] = reply;
        }
    }

    private void Remove(Dictionary<string, ByteString?> writes, string name)
    {
        bool isWaitingReminder = name.StartsWith(InboxKeys.Reminders, StringComparison.Ordinal);
        writes[isWaitingReminder ? keys.Reminder(partition, name) : keys.Entry(name)] = null;
        if (keys.Inbox.WeightMarker(keys.Address, name) is { } marker)
        {
            writes[marker] = null;
        }
    }
}
