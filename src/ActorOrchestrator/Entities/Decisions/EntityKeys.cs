using System.Globalization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The keys of one kind of entities. <see cref="EntityInboxKeys"/> has those that all kinds share.
/// </summary>
internal sealed class EntityKeys(EntityInboxKeys inbox, string kind)
{
    public EntityInboxKeys Inbox => inbox;

    public JobAddress Address { get; } = EntityInboxKeys.AddressOf(kind);

    public string Layout => inbox.EntityLayout(kind);

    public string Records { get; } = inbox.EntityRecord(kind, "");

    /// <summary>Has a <see cref="PartitionReport"/> for each partition whose entities are behind.</summary>
    public string Reports => $"{inbox.Entities}report/{kind}/";

    public string AllReminders => $"{inbox.Entities}due/{kind}/";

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
        inbox.Entries(Address, group + EntityInboxKeys.KeyPrefixOf(entity));

    public KeyRange Commands(long hash) =>
        inbox.Entries(Address, InboxKeys.Commands + EntityInboxKeys.KeyPrefixOf(hash));

    /// <summary>The key that refuses the id of a stored command.</summary>
    public string Seen(string entity, string id) =>
        inbox.Seen(Address, InboxKeys.SeenNameAt(entity, IdText.Escape(id)));

    /// <summary>Keeps the ids that the handler of an entry sends. A reminder moves between keys while it is retried,
    /// but its entity's record lists it until its end.</summary>
    public IdHold HoldOf(StoredMessage entry) => entry.Header is { Reminder: { } name, Entity: { } entity }
        ? new IdHold([Record(entity)]) { Member = [name, "id"], Text = entry.Id }
        : inbox.HoldOf(Address, entry);

    public string Ticket(string entity, string ticket) => inbox.Ticket(kind, entity, ticket);

    public KeyRange Tickets(string entity) => KeyRange.Prefix(Ticket(entity, ""));

    /// <summary>Written with each erasure. The embedded etcd then compacts its history.</summary>
    public string ErasureMark(int partition) =>
        FormattableString.Invariant($"{inbox.Entities}erased/{kind}/{partition}");

    public string Record(string id) => Records + IdText.Escape(id);

    /// <summary>The reverse of <see cref="Record"/>.</summary>
    public string IdOf(ByteString record)
    {
        string name = record.ToStringUtf8()[Records.Length..];
        return IdText.Unescape(name) ?? name;
    }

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
