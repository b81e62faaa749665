using System.Globalization;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The keys of one kind of entities. <see cref="InboxKeys"/> has those of their commands and replies.
/// </summary>
internal sealed class EntityKeys(InboxKeys inbox, string kind)
{
    public InboxKeys Inbox => inbox;

    public JobAddress Address { get; } = JobAddress.OfEntities(kind);

    public string Layout => inbox.EntityLayout(kind);

    public string Records { get; } = inbox.EntityRecord(kind, "");

    /// <summary>Has a <see cref="PartitionReport"/> for each partition whose entities are behind.</summary>
    public string Reports => $"{inbox.Entities}report/{kind}/";

    private string AllReminders => $"{inbox.Entities}due/{kind}/";

    public static string LayoutOf(int partitions) =>
        FormattableString.Invariant($$"""{"version":1,"hash":"{{EntityHash.Name}}","partitions":{{partitions}}}""");

    /// <returns>0 if the layout is absent, damaged or of another format.</returns>
    public static int PartitionsOf(ByteString? layout)
    {
        string text = layout?.ToStringUtf8() ?? "";
        ReadOnlySpan<char> last = text.AsSpan(text.LastIndexOf(':') + 1).TrimEnd('}');
        bool isKnown = int.TryParse(last, NumberStyles.None, CultureInfo.InvariantCulture, out int partitions)
            && text.Equals(LayoutOf(partitions), StringComparison.Ordinal);
        return isKnown ? partitions : 0;
    }

    public string Entry(string name) => inbox.Entry(Address, name);

    /// <param name="group">The commands or the dead letters.</param>
    public KeyRange Entries(string group, string entity) =>
        inbox.Entries(Address, group + InboxKeys.KeyPrefixOf(entity));

    public string Record(string id) => Records + IdText.Escape(id);

    /// <summary>Where a reminder waits for its time.</summary>
    /// <param name="name">See <see cref="InboxKeys.ReminderName"/>.</param>
    public string Reminder(int partition, string name) =>
        FormattableString.Invariant($"{AllReminders}{partition}/{name}");

    /// <param name="stored">A key of <see cref="Reminder"/>.</param>
    public StoredMessage ReminderOf(KeyValue stored) =>
        new(stored.Key.ToStringUtf8()[AllReminders.Length..].Split('/', 2)[^1], stored.Value);

    public KeyRange Reminders(int partition, DateTimeOffset from, DateTimeOffset end) => KeyRange.Between(
        Reminder(partition, InboxKeys.ReminderName(from, "")), Reminder(partition, InboxKeys.ReminderName(end, "")));
}
