using ActorOrchestrator.Activations;

namespace ActorOrchestrator.Inboxes;

/// <summary>Decides what becomes of an entry that was delivered and is not acknowledged. Pure.</summary>
internal static class Redelivery
{
    public const string Interrupted = "The job stopped before the acknowledgement.";

    private const int MaxErrorLength = 1_000;
    private const string AlreadySaved = "Its handler had already saved, so a retry could apply it twice.";
    private const string NeedsOperator = "It waits until you run ao inbox discard or ao inbox retry with its key.";
    private const string Overtaken = "Later changes pass it, so it is retried only by its key.";

    /// <summary>The <see cref="MessageHeader.RetryAt"/> of an entry that waits for an operator.</summary>
    public static DateTimeOffset Held => DateTimeOffset.MaxValue;

    public static bool IsDeadLetter(StoredMessage entry) =>
        entry.Name.StartsWith(InboxKeys.DeadLetters, StringComparison.Ordinal);

    /// <summary>The mark commits with the save, so it also holds after a crash.</summary>
    public static StoredMessage AfterSave(StoredMessage entry, bool hasCheckpoint, InboxChanges changes)
    {
        MessageHeader header = entry.Header!;
        bool detaches = entry.IsReminder && header.Reminder is { } name && changes.ChangesReminder(name);

        // Setting or cancelling other reminders again does no harm.
        bool hasEffects = hasCheckpoint || detaches || changes.Messages.Any(message => message.Reminder is null);
        MessageHeader marked =
            header with { IsSaved = true, IsDetached = header.IsDetached || detaches, RetryAt = null };
        return hasEffects && marked != header ? entry.With(marked) : entry;
    }

    /// <summary>An entry that is retried keeps its name, and so its place in the order.</summary>
    public static StoredMessage AfterFailure(
        StoredMessage entry, string error, bool isPermanent, JobOptions options, DateTimeOffset now,
        string? stackTrace = null)
    {
        string deadName = InboxKeys.DeadLetterName(entry.Key);
        if (entry.Header is not { } before)
        {
            return new StoredMessage(deadName, entry.Value);
        }

        // A new owner does not wait for the backoff. Its attempt must not use up a limit that was chosen to last.
        bool isLimited = options.MaxDeliveries < int.MaxValue;
        int attempts = isLimited && before.RetryAt > now ? before.Attempts : before.Attempts + 1;
        bool isDead = isPermanent || (isLimited && (before.IsSaved || attempts >= options.MaxDeliveries));
        if (before.IsSaved)
        {
            error = isDead ? $"{AlreadySaved} {error}" : $"{AlreadySaved} {NeedsOperator} {error}";
        }
        else if (isDead && before.KeepsOrder)
        {
            error = $"{Overtaken} {error}";
        }

        MessageHeader header = before with
        {
            Attempts = attempts,
            Error = ErrorText.Shorten(error, MaxErrorLength),
            StackTrace = stackTrace,
            RetryAt = null,
        };
        if (isDead)
        {
            return new StoredMessage(deadName, StoredMessage.Encode(header, entry.Body));
        }

        TimeSpan delay = Backoff.Doubled(options.RedeliveryDelay, options.MaxRedeliveryDelay, attempts - 1);
        return entry.With(header with { RetryAt = before.IsSaved ? Held : now + delay });
    }

    /// <summary>Until when an owner waits before it delivers an entry again. The backoff of a former owner does not
    /// count, because a deploy may have fixed the cause.</summary>
    /// <returns>Null if it does not wait.</returns>
    public static DateTimeOffset? RetryAt(StoredMessage entry, bool hasFailedHere) =>
        entry.Header?.RetryAt is { } time && (hasFailedHere || time == Held) ? time : null;

    /// <returns>Null if the entry does not wait for a retry.</returns>
    public static StoredMessage? WithoutBackoff(StoredMessage entry) =>
        entry.Header is { RetryAt: not null, IsSaved: false } header
            ? entry.With(header with { RetryAt = null })
            : null;

    /// <summary>An operator accepts that a message whose handler has saved is applied again.</summary>
    /// <returns>Null if the entry does not wait for that.</returns>
    public static StoredMessage? WithoutSavedMark(StoredMessage entry) =>
        entry.Header is { RetryAt: not null, IsSaved: true } header
            ? entry.With(header with { RetryAt = null, IsSaved = false })
            : null;

    /// <summary>Whether an operator has ended its wait. An entry's owner writes all other versions.</summary>
    public static bool HasLostBackoff(StoredMessage entry) =>
        entry.Header is { Attempts: > 0, RetryAt: null, IsSaved: false };
}
