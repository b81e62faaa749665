using ActorOrchestrator.Etcd;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Entities;

/// <summary>The keys of one kind of entities. <see cref="InboxKeys"/> has those of their commands and replies.
/// </summary>
internal sealed class EntityKeys(InboxKeys inbox, string kind)
{
    public InboxKeys Inbox => inbox;

    public JobAddress Address { get; } = JobAddress.OfEntities(kind);

    /// <summary>Has the format, the hash and the number of partitions.</summary>
    public string Layout => $"{inbox.Entities}kind/{kind}";

    public string Records { get; } = $"{inbox.Entities}state/{kind}/";

    public static string LayoutOf(int partitions) =>
        FormattableString.Invariant($$"""{"version":1,"hash":"{{EntityHash.Name}}","partitions":{{partitions}}}""");

    public string Record(string id) => Records + IdText.Escape(id);

    /// <summary>Where a reminder waits for its time.</summary>
    /// <param name="name">See <see cref="InboxKeys.ReminderName"/>.</param>
    public string Reminder(int partition, string name) =>
        FormattableString.Invariant($"{inbox.Entities}due/{kind}/{partition}/{name}");

    public KeyRange Reminders(int partition, DateTimeOffset from, DateTimeOffset end) => KeyRange.Between(
        Reminder(partition, InboxKeys.ReminderName(from, "")), Reminder(partition, InboxKeys.ReminderName(end, "")));
}
