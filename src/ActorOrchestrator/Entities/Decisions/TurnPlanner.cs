using ActorOrchestrator.Activations;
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
        var changes = new TurnChanges(turn) { Commands = turn.Commands };
        ImmutableSortedDictionary<string, ReminderPointer> reminders = turn.Before.Reminders;
        if (turn.Entry.Header!.Reminder is { } delivered)
        {
            reminders = reminders.Remove(delivered);
        }

        foreach ((string name, OutgoingMessage? reminder) in turn.Reminders)
        {
            if (reminders.TryGetValue(name, out ReminderPointer? old))
            {
                Remove(changes, old.Entry);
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
        Acknowledge(changes, turn.Entry, turn.Reply);
        return changes;
    }

    /// <returns>Null if the turn needs the entity's actor.</returns>
    public TurnChanges? TryWithoutActor(Turn turn)
    {
        EntityRecord record = turn.Before;
        switch (turn.Entry.Header!.Type)
        {
            case EntityOrders.Delete:
                turn.Delete();
                turn.Reply = StoredReply.OfOrder(record.State is not null || !record.Reminders.IsEmpty);
                return Succeed(turn);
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
        Acknowledge(changes, turn.Entry, StoredReply.OfOrder(hasChanged));
        return changes;
    }

    public TurnChanges Discard(Turn order, StoredMessage command, string reason)
    {
        TurnChanges changes = Answer(order, hasChanged: true);
        changes.Discarded = command;
        Acknowledge(changes, command, FailureOf(command, new JobException("AO-JOB-0321", reason), isRefusal: true));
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
            RetryAt = Redelivery.Held,
        });
        var changes = new TurnChanges(turn) { Failed = held, KeepsPlace = true };
        changes.Writes[keys.Entry(held.Name)] = held.Value;
        return changes;
    }

    public TurnChanges Fail(Turn turn, Exception fault, DateTimeOffset now)
    {
        var changes = new TurnChanges(turn);
        StoredMessage entry = turn.Entry;
        if (entry.Header is { Callers: not null })
        {
            changes.IsFailedCall = true;
            Acknowledge(changes, entry, FailureOf(entry, fault, isRefusal: turn.HasHandlerThrown));
            return changes;
        }

        string error = ErrorText.Of(fault);
        StoredMessage next = Redelivery.AfterFailure(entry, error, fault is PermanentFailureException, retries, now);
        changes.Failed = next;
        string location = next.Name;
        if (Redelivery.IsDeadLetter(next))
        {
            changes.Writes[keys.Entry(entry.Name)] = null;
            changes.Writes[keys.Entry(next.Name)] = next.Value;
        }
        else if (next.Header!.Reminder is null)
        {
            changes.Writes[keys.Entry(next.Name)] = next.Value;
            changes.KeepsPlace = true;
        }
        else
        {
            // A reminder waits for its retry outside the inbox, because a later command may cancel it.
            Remove(changes, entry.Name);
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

    // A handler that is retried cannot choose another id for its call, so it would get the same failure each time.
    private static ByteString FailureOf(StoredMessage call, Exception fault, bool isRefusal) =>
        StoredReply.OfFailure(fault, isFinal: isRefusal && call.Header?.Callers is []);

    private static void RequireLimits(Turn turn, int reminders)
    {
        const int Max = ChangeEncoder.MaxMessages;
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

    private void Acknowledge(TurnChanges changes, StoredMessage entry, ByteString reply)
    {
        Remove(changes, entry.Name);
        if (entry.Header is { Callers: not null } call)
        {
            changes.Writes[keys.Inbox.Reply(entry.Stamp)] =
                call.Id is null ? reply : StoredReply.WithCommand(reply, call.Type);
        }
    }

    private void Remove(TurnChanges changes, string name)
    {
        bool isWaitingReminder = name.StartsWith(InboxKeys.Reminders, StringComparison.Ordinal);
        changes.Writes[isWaitingReminder ? keys.Reminder(partition, name) : keys.Entry(name)] = null;
        if (keys.Inbox.WeightMarker(keys.Address, name) is { } marker)
        {
            changes.Writes[marker] = null;
        }
    }
}

/// <summary>What is committed for one turn, together or not at all.</summary>
internal sealed class TurnChanges(Turn turn)
{
    public Turn Turn => turn;

    public EntityRecord After { get; set; } = turn.Before;

    /// <summary>By key. Null deletes it.</summary>
    public Dictionary<string, ByteString?> Writes { get; } = new(StringComparer.Ordinal);

    public IReadOnlyList<Envelope> Commands { get; init; } = [];

    /// <summary>The time of the earliest reminder that it stores.</summary>
    public DateTimeOffset? DueAt { get; set; }

    /// <summary>What the entry has become, if it is retried or a dead letter.</summary>
    public StoredMessage? Failed { get; set; }

    public bool IsFailedCall { get; set; }

    /// <summary>The waiting command that an order removes.</summary>
    public StoredMessage? Discarded { get; set; }

    /// <summary>Whether <see cref="Failed"/> stays the entity's first command.</summary>
    public bool KeepsPlace { get; set; }

    /// <summary>Set after a shared commit was refused, to find out whose commands are the cause.</summary>
    public bool CommitsAlone { get; set; }
}
