using ActorOrchestrator.Deciding.Jobs;

namespace ActorOrchestrator.Deciding.Durable;

/// <summary>Decides what becomes of an entry whose delivery has failed. Pure.</summary>
internal static class Redelivery
{
    private const int MaxErrorLength = 500;

    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(1);

    public static bool IsDeadLetter(StoredMessage entry) =>
        entry.Name.StartsWith(InboxKeys.DeadLetters, StringComparison.Ordinal);

    /// <summary>A command keeps its place, so that later ones cannot overtake it. A reminder moves to the time of its
    /// retry, so that it does not hold up others.</summary>
    public static StoredMessage After(
        StoredMessage entry, string error, bool mayBeApplied, JobOptions options, DateTimeOffset now)
    {
        string deadName = InboxKeys.DeadLetterName(entry.Stamp);
        if (entry.Header is not { } before)
        {
            return new StoredMessage(deadName, entry.Value);
        }

        MessageHeader header = before with
        {
            Attempts = before.Attempts + 1,
            Error = ExceptionChain.Truncate(error, MaxErrorLength),
            RetryAt = null,
        };
        if (mayBeApplied || header.Attempts >= options.MaxDeliveries)
        {
            return new StoredMessage(deadName, StoredMessage.Encode(header, entry.Body));
        }

        TimeSpan first = options.RedeliveryDelay;
        DateTimeOffset retryAt = now + Backoff.Doubled(first, first > MaxDelay ? first : MaxDelay, before.Attempts);
        return new StoredMessage(
            entry.IsReminder ? InboxKeys.ReminderName(retryAt, entry.Stamp) : entry.Name,
            StoredMessage.Encode(header with { RetryAt = retryAt }, entry.Body));
    }
}
