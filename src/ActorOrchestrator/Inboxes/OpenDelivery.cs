using ActorOrchestrator.Activations;

namespace ActorOrchestrator.Inboxes;

/// <summary>An entry from the start of an attempt until its outcome is committed.</summary>
internal sealed class OpenDelivery(StoredMessage entry, DeliveryTicket ticket, DateTimeOffset since)
{
    public DeliveryTicket Ticket => ticket;

    public DateTimeOffset Since => since;

    /// <summary>As it was last read or written.</summary>
    public StoredMessage Entry { get; set; } = entry;

    /// <summary>The name that the application gave the reminder; null for a command.</summary>
    public string? Reminder => Entry.IsReminder ? ticket.ReminderName : null;

    /// <summary>Whether the entry is a reminder that is guarded by its name.</summary>
    public bool IsNamed => Reminder is not null && !Entry.Header!.IsDetached;

    /// <summary>The entry that has the reminder's name, unless other code than this delivery's has changed it.
    /// </summary>
    public string? ExpectedEntry { get; set; } = entry.Name;
}
