using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>A command that a partition has read from its inbox, or has got directly from a caller.</summary>
/// <param name="entry">For a direct call, what its caller would store.</param>
internal sealed class EntityCommand(StoredMessage entry)
{
    // A smaller one takes less memory than the rest of its command.
    private const int MinDroppedBody = 256;

    private IdHash? _idHash;
    private IdHash? _stampHash;
    private Fingerprint? _ofBody;

    public StoredMessage Entry { get; set; } = entry;

    /// <summary>As it is stored.</summary>
    public int BodyLength { get; } = entry.Body.Length;

    /// <summary>Whether <see cref="Entry"/> has only the header. It must not be written then.</summary>
    public bool LacksBody { get; private set; }

    /// <summary>Whether it can be read again, and is worth that.</summary>
    public bool CanDropBody => BodyLength >= MinDroppedBody && !LacksBody && Caller is null
        && Entry.Header is not null && !EntityOrders.Overtakes(Entry);

    public bool IsBodyCounted { get; set; }

    /// <summary>Null if the command is in the inbox.</summary>
    public DirectCaller? Caller { get; set; }

    /// <summary>Null if its sender gave no id.</summary>
    public IdHash? IdHash => Entry.Header is { Id: { } id, Entity: { } entity, Reminder: null }
        ? _idHash ??= Ids.IdHash.OfId(entity, id)
        : null;

    /// <summary>Null for an enqueued command without an id, whose key refuses all its copies.</summary>
    public IdHash? StampHash =>
        Entry.Header?.Callers is null && IdHash is null ? null : _stampHash ??= Ids.IdHash.OfStamp(Entry.Stamp);

    /// <summary>What is remembered with its id. A dead letter that is retried and a command of release 0.6.0 have none
    /// in their stamps.</summary>
    public Fingerprint Fingerprint =>
        new Fingerprint(InboxKeys.FingerprintOf(Entry.Name)) is { IsKnown: true } stamped ? stamped : OfType;

    /// <summary>Set if it was enqueued, and a different command has used its id.</summary>
    public bool IsIdTaken { get; set; }

    private Fingerprint OfType => Fingerprint.OfType(Entry.Id, Entry.Header!.Type);

    private Fingerprint OfBody => _ofBody ??= Fingerprint.OfBody(Entry.Id, Entry.Header!.Type, Entry.Body);

    /// <summary>Whether it is the same command as an earlier one with its id, as far as that can be known.</summary>
    public bool Matches(Fingerprint earlier) => !earlier.IsKnown || earlier == (earlier.CoversBody ? OfBody : OfType);

    public bool Repeats(EntityCommand other) =>
        IdHash is { } id ? id == other.IdHash : Entry.Name.Equals(other.Entry.Name, StringComparison.Ordinal);

    public void DropBody()
    {
        _ofBody = IdHash is null ? null : OfBody;
        Entry = new StoredMessage(Entry.Name, ByteString.CopyFrom(Entry.Value.Span[..^BodyLength]));
        LacksBody = true;
    }

    /// <param name="stored">Its header is not used, because an operator may have ended the backoff meanwhile.</param>
    public void RestoreBody(ByteString stored)
    {
        byte[] value = [.. Entry.Value.Span, .. new StoredMessage(Entry.Name, stored).Body];
        Entry = new StoredMessage(Entry.Name, UnsafeByteOperations.UnsafeWrap(value));
        LacksBody = false;
    }
}

/// <summary>Where the answer to a direct call goes.</summary>
/// <param name="Index">Of the call in its group.</param>
internal readonly record struct DirectCaller(ICallGroup Group, int Index)
{
    public void Reply(ByteString reply) => Group.OnReply(Index, reply);
}

/// <summary>Direct calls from one process to one entity. The owner takes all of them in their order, or none.
/// Thread-safe.</summary>
internal interface ICallGroup
{
    string Kind { get; }

    string Entity { get; }

    /// <summary>Of the entity.</summary>
    long Hash { get; }

    IReadOnlyList<StoredMessage> Calls { get; }

    /// <param name="reply">A <see cref="StoredReply"/> that is committed. For another process, it waits until the
    /// replies are sent.</param>
    void OnReply(int index, ByteString reply);

    /// <summary>The caller is to store all calls that have no reply.</summary>
    void OnDeclined(Decline reason);
}

/// <summary>Why direct calls get no reply. The numbers are sent between processes.</summary>
internal enum Decline
{
    /// <summary>The calls have not begun, and never will. The owner may take later ones.</summary>
    Busy = 0,

    /// <summary>The same, but another process runs the partition, or soon will.</summary>
    NotOwner = 1,

    /// <summary>The calls may have been applied.</summary>
    Interrupted = 2,
}
