using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Inboxes;

/// <summary>The room that a sender needs in one inbox.</summary>
/// <param name="Weight">Of all that it is about to add; 0 if that is reserved already.</param>
/// <param name="Limit">Of the inbox.</param>
internal readonly record struct InboxDemand(JobAddress Path, int Weight, long Limit)
{
    // Lets a handler set its next reminders, but no job use reminders as storage.
    private const int ReserveForReminders = 20;

    /// <summary>A job keeps up if it should run, and none of its commands has waited for this long.</summary>
    public static TimeSpan MaxWait { get; } = TimeSpan.FromSeconds(30);

    /// <summary>How many of the new entries are reminders.</summary>
    public int Reminders { get; init; }

    /// <summary>The share of etcd's quota from which it is refused; null if there is none.</summary>
    public double? MaxStoreShare { get; init; }

    /// <summary>Whether the limit of all inboxes does not apply, so that other jobs cannot block this one.</summary>
    /// <param name="reminders">How many the inbox has.</param>
    public bool IsExempt(bool keepsUp, long reminders) =>
        keepsUp && (Reminders == 0 || reminders + Reminders <= ReserveForReminders);
}
