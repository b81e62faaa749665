using System.Globalization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Entities;

/// <summary>The keys of the commands and replies of all entities. Those of a kind share an inbox, in which an entity's
/// hash takes the place of a job's segment. So each partition is a range of keys, which only its owner watches.
/// </summary>
/// <param name="root">The prefix of all keys of jobs.</param>
internal sealed class EntityInboxKeys(string root) : InboxKeys(root, Folder)
{
    private const string Folder = "entity/";

    // No escaped id of a job looks like this.
    private const string AllEntities = "/%*";

    /// <summary>Has all keys of entities but those that refuse the id of a stored command.</summary>
    public string Entities { get; } = root + Folder;

    /// <summary>Tells projections that etcd was restored.</summary>
    public string RestoreMark => $"{Entities}restore";

    public static JobAddress AddressOf(string kind) => JobAddress.FromPath(kind + AllEntities);

    /// <summary>How the keys of an entity's commands and dead letters begin.</summary>
    public static string KeyPrefixOf(string entity) => KeyPrefixOf(EntityHash.Of(entity));

    public static string KeyPrefixOf(long hash) => $"{Hex(hash)}/";

    /// <summary>An entry that cannot be read has no entity, and goes to the first partition.</summary>
    public static long HashOf(OutgoingMessage message) => message.Entity is { } id ? EntityHash.Of(id) : 0;

    /// <param name="read">Of the key <see cref="InboxLimit"/>.</param>
    public static int LimitOf(RangeResponse read) =>
        read.Kvs is [var stored] && int.TryParse(stored.Value.Span, CultureInfo.InvariantCulture, out int limit)
            ? limit
            : Limits.EntityInbox;

    public override bool Has(JobAddress path) => path.Path.EndsWith(AllEntities, StringComparison.Ordinal);

    public override string DeadLetterOf(string entry) => DeadLetterName(WithoutGroup(entry));

    public override string ReplyOf(string entry) => Reply(StampOf(entry));

    // The key of a call stays, because it leads to the failure.
    public override string? IdKeyToFree(string path, StoredMessage entry) =>
        entry.Header is { Id: { } id, Entity: { } entity, Callers: null, Reminder: null }
            ? Seen(path, SeenNameAt(entity, IdText.Escape(id)))
            : null;

    /// <summary>The prefix of the replies to all calls of the process that has made a stamp.</summary>
    public string RepliesTo(string stamp) => $"{Entities}reply/{(stamp.Length >= 24 ? stamp[16..24] : "")}/";

    /// <summary>Brings the reply of a stored call to its caller.</summary>
    public string Reply(string stamp) => RepliesTo(stamp) + stamp;

    /// <summary>Has the format, the hash and the number of partitions of a kind.</summary>
    public string EntityLayout(string kind) => $"{Entities}kind/{kind}";

    /// <summary>Written by a sender that finds no layout, so that commands without a host are noticed.</summary>
    public string UnhostedMarker(string kind) => $"{EntityLayout(kind)}/unhosted";

    /// <summary>Tells senders the option of the hosts. It is absent while that has always been the default.</summary>
    public string InboxLimit(string kind) => $"{Entities}limit/{kind}";

    /// <summary>Exists while the entity has a state or a reminder.</summary>
    public string EntityRecord(string kind, string id) => $"{Entities}state/{kind}/{IdText.Escape(id)}";

    /// <summary>Exists while the entity may get an <c>onFailure</c>. See <see cref="FailureNotice.Ticket"/>.</summary>
    public string Ticket(string kind, string id, string ticket) =>
        $"{Entities}ticket/{kind}/{IdText.Escape(id)}/{ticket}";

    /// <summary>Has the numbering of a projection's revisions.</summary>
    public string Projection(string name) => $"{Entities}projection/{name}";

    /// <summary>Exists while the inbox of one entity is full. Its partition writes it.</summary>
    public string FullMarker(string kind, long hash) => $"{Entities}full/{kind}/{Hex(hash)}";
}
