using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Monitoring;

/// <summary>The entries of one inbox, without their messages. Pure.</summary>
internal sealed class IndexedInbox
{
    private readonly Dictionary<string, Entry> _entries = new(StringComparer.Ordinal);

    public int Count => _entries.Count;

    public void Put(StoredMessage message, long createRevision)
    {
        Failure? failure = message.Header is { Attempts: > 0 } header ? new(header.Error, message.ReadyAt) : null;
        DateTimeOffset? time = message.IsReminder ? message.NotBefore : message.Header?.StoredAt;
        _entries[message.Name] = new Entry(createRevision, time, failure);
    }

    public void Remove(string name) => _entries.Remove(name);

    /// <param name="job">Owns the inbox.</param>
    /// <param name="jobRevision">When it was created. Release 0.3.0 has left older entries of a deleted job.</param>
    /// <returns>Null if the job has no entry.</returns>
    public InboxStatus? StatusOf(JobStatus job, long jobRevision)
    {
        (long commands, long reminders, long deadLetters, long weight) = (0, 0, 0, 0);
        DateTimeOffset? oldestCommandAt = null;
        Failure? failure = null;
        string? firstReminder = null;
        foreach ((string name, Entry entry) in _entries)
        {
            if (entry.CreateRevision < jobRevision)
            {
                continue;
            }

            weight += InboxKeys.WeightOf(name);
            if (name.StartsWith(InboxKeys.Commands, StringComparison.Ordinal))
            {
                commands++;
                failure ??= entry.Failure;
                oldestCommandAt = InboxAlerts.Earlier(oldestCommandAt, entry.Time);
            }
            else if (name.StartsWith(InboxKeys.Reminders, StringComparison.Ordinal))
            {
                reminders++;
                if (firstReminder is null || string.CompareOrdinal(name, firstReminder) < 0)
                {
                    firstReminder = name;
                }
            }
            else if (name.StartsWith(InboxKeys.DeadLetters, StringComparison.Ordinal))
            {
                deadLetters++;
            }
        }

        Entry? reminder = firstReminder is null ? null : _entries[firstReminder];
        failure ??= reminder?.Failure;
        return weight == 0 ? null : new InboxStatus(job.Kind, job.Id)
        {
            Commands = commands,
            Reminders = reminders,
            DeadLetters = deadLetters,
            Weight = weight,
            OldestCommandAt = oldestCommandAt,
            NextReminderAt = reminder?.Time,
            LastError = failure?.Error,
            FailingSince = failure?.Since,
        };
    }

    // The time is when a command was stored, or when a reminder is due.
    private sealed record Entry(long CreateRevision, DateTimeOffset? Time, Failure? Failure);

    private sealed record Failure(string? Error, DateTimeOffset Since);
}
