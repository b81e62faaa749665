using ActorOrchestrator.Activations;

namespace ActorOrchestrator.Inboxes;

/// <summary>Decides what becomes of an entry that was delivered and is not acknowledged. Pure.</summary>
internal static class Redelivery
{
    public const string Interrupted = "The job stopped before the acknowledgement.";

    private const int MaxErrorLength = 500;
    private const string AlreadySaved = "Its handler had already saved, so a retry could apply it twice.";
    private const string Overtaken = "Later changes pass it, so it is retried only by its key.";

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
        StoredMessage entry, string error, bool isPermanent, JobOptions options, DateTimeOffset now)
    {
        string deadName = InboxKeys.DeadLetterName(entry.Key);
        if (entry.Header is not { } before)
        {
            return new StoredMessage(deadName, entry.Value);
        }

        bool isLimited = !before.KeepsOrder || options.HasOwnMaxDeliveries;
        bool isDead = isPermanent || before.IsSaved || (isLimited && before.Attempts + 1 >= options.MaxDeliveries);
        if (before.IsSaved)
        {
            error = $"{AlreadySaved} {error}";
        }
        else if (isDead && before.KeepsOrder)
        {
            error = $"{Overtaken} {error}";
        }

        MessageHeader header = before with
        {
            Attempts = before.Attempts + 1,
            Error = ExceptionChain.Truncate(error, MaxErrorLength),
            RetryAt = null,
        };
        if (isDead)
        {
            return new StoredMessage(deadName, StoredMessage.Encode(header, entry.Body));
        }

        TimeSpan delay = Backoff.Doubled(options.RedeliveryDelay, options.MaxRedeliveryDelay, before.Attempts);
        return entry.With(header with { RetryAt = now + delay });
    }

    /// <returns>Null if the entry does not wait for a retry.</returns>
    public static StoredMessage? WithoutBackoff(StoredMessage entry) =>
        entry.Header is { RetryAt: not null } header ? entry.With(header with { RetryAt = null }) : null;

    /// <summary>Whether <see cref="WithoutBackoff"/> has made it. An entry's owner writes all other versions.</summary>
    public static bool HasLostBackoff(StoredMessage entry) =>
        entry.Header is { Attempts: > 0, RetryAt: null, IsSaved: false };
}
