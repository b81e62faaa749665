using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>Adds changes of inboxes to a transaction. Each guard also reads its key if the transaction fails, so that
/// the next attempt knows what to expect. Pure.</summary>
internal readonly struct InboxTxn(InboxKeys keys, TxnRequest request)
{
    // The checkpoint or the witness, the head, and up to three for the entry that was delivered.
    private const int OwnOperations = 6;
    private const int OperationsPerMessage = 5;

    /// <summary>The entry that stays although its reminder is set again or cancelled; null if none does.</summary>
    public string? Detached { get; init; }

    /// <summary>The most operations that a save can need.</summary>
    public static int OperationsOf(int writes, int messages) =>
        writes + OwnOperations + (OperationsPerMessage * messages);

    /// <summary>Removes an inbox that has outlived its job, unless another has taken its place.</summary>
    /// <param name="tail">As it was read.</param>
    public static TxnRequest RemoveInbox(InboxKeys keys, string path, KeyState tail) => new()
    {
        Compare = { Guard.CreateRevision(KeyRange.Single(tail.Key.Bytes)).EqualTo(tail.CreateRevision) },
        Success = { keys.RangesOf(path).Select(range => Op.Delete(range)) },
    };

    /// <summary>What a failed transaction has read, by key.</summary>
    public static Dictionary<string, KeyValue> Found(TxnResponse failed) => failed.Responses
        .SelectMany(read => read.ResponseRange.Kvs).DistinctBy(kv => kv.Key)
        .ToDictionary(kv => kv.Key.ToStringUtf8(), StringComparer.Ordinal);

    /// <summary>Requires that the job is as it was seen, so its deletion has not begun since, and that its segment is
    /// still open. So all commands of a segment are committed before those of the next one.</summary>
    /// <param name="tail">As it was seen.</param>
    /// <param name="closesSegment">Whether later commits go to the next segment.</param>
    public void RequireTail(InboxTail tail, bool closesSegment)
    {
        if (ReferenceEquals(tail, InboxTail.OfEntities))
        {
            return;
        }

        var spec = KeyRange.Single(tail.SpecKey);
        var key = KeyRange.Single(tail.Key);
        request.Compare.Add(Guard.ModRevision(spec).EqualTo(tail.SpecModified));
        request.Compare.Add(Guard.Version(key).EqualTo(tail.Segment));
        request.Failure.Add(Op.Get(key));
        if (closesSegment)
        {
            request.Success.Add(Op.Put(key.Key, ByteString.Empty));
        }
    }

    /// <summary>Requires that a reminder's name still leads to an entry.</summary>
    /// <param name="path">The job.</param>
    /// <param name="reminder">The name that the application gave it.</param>
    /// <param name="entry">Null if the reminder must not exist.</param>
    public void RequireReminder(string path, string reminder, string? entry)
    {
        string pointer = keys.ReminderPointer(path, reminder);
        request.Compare.Add(entry is null ? Guard.IsAbsent(pointer) : Guard.Value(pointer).EqualTo(entry));
        request.Failure.Add(Op.Get(pointer));
    }

    /// <summary>If the command is for an entity, requires that its inbox is not full.</summary>
    public void RequireRoom(OutgoingMessage command)
    {
        if (keys.FullMarker(command) is { } marker)
        {
            request.Compare.Add(Guard.IsAbsent(marker));
            request.Failure.Add(Op.Get(marker));
        }
    }

    /// <param name="message">A command.</param>
    /// <param name="segment">Guarded by <see cref="RequireTail"/>.</param>
    public void AddCommand(OutgoingMessage message, long segment) =>
        Add(message, InboxKeys.CommandName(message, segment));

    /// <param name="message">A reminder.</param>
    /// <param name="replaced">The entry that has its name so far; null if none has.</param>
    /// <returns>The name of the new entry.</returns>
    public string SetReminder(OutgoingMessage message, string? replaced)
    {
        string name = InboxKeys.ReminderName(message.DueAt, message.Stamp);
        RequireReminder(message.To, message.Reminder!, replaced);
        RemoveNamed(message.To, replaced);
        Add(message, name);
        Point(message.To, message.Reminder!, name);
        return name;
    }

    /// <param name="path">The job.</param>
    /// <param name="reminder">The name that the application gave it.</param>
    /// <param name="entry">The entry that has this name; null if none has.</param>
    public void CancelReminder(string path, string reminder, string? entry)
    {
        RequireReminder(path, reminder, entry);
        if (entry is not null)
        {
            RemoveNamed(path, entry);
            Point(path, reminder, entry: null);
        }
    }

    public void Point(string path, string reminder, string? entry)
    {
        string pointer = keys.ReminderPointer(path, reminder);
        request.Success.Add(entry is null ? Op.Delete(pointer) : Op.Put(pointer, entry));
    }

    public void Remove(string path, string name)
    {
        request.Success.Add(Op.Delete(keys.Entry(path, name)));
        if (keys.WeightMarker(path, name) is { } marker)
        {
            request.Success.Add(Op.Delete(marker));
        }
    }

    /// <summary>Rewrites or renames an entry. It keeps its stamp, and so its weight marker.</summary>
    public void Replace(string path, StoredMessage old, StoredMessage next)
    {
        if (!next.Name.Equals(old.Name, StringComparison.Ordinal))
        {
            request.Success.Add(Op.Delete(keys.Entry(path, old.Name)));
        }

        request.Success.Add(Op.Put(ByteString.CopyFromUtf8(keys.Entry(path, next.Name)), next.Value));
    }

    private void RemoveNamed(string path, string? entry)
    {
        if (entry is not null && !entry.Equals(Detached, StringComparison.Ordinal))
        {
            Remove(path, entry);
        }
    }

    private void Add(OutgoingMessage message, string name)
    {
        request.Success.Add(Op.Put(ByteString.CopyFromUtf8(keys.Entry(message.To, name)), message.Value));
        if (keys.WeightMarker(message.To, name) is { } marker)
        {
            request.Success.Add(Op.Put(marker, ""));
        }
    }
}

/// <summary>Where new entries of a job go.</summary>
/// <param name="SpecKey">Of the job.</param>
/// <param name="SpecCreated">Tells the job from an earlier or later one with the same id.</param>
/// <param name="Key">See <see cref="InboxKeys.Tail"/>.</param>
/// <param name="Segment">The version of that key.</param>
internal sealed record InboxTail(ByteString SpecKey, long SpecCreated, ByteString Key, long Segment)
{
    /// <summary>An entity need not exist, and its partition reads all its commands, so there is nothing to require.
    /// </summary>
    public static InboxTail OfEntities { get; } =
        new(ByteString.Empty, 0, ByteString.Empty, 0) { SpecModified = 0, IsDeleted = false };

    public required long SpecModified { get; init; }

    /// <summary>Whether the job is being deleted, and would never handle a new entry.</summary>
    public required bool IsDeleted { get; init; }

    /// <inheritdoc cref="IInboxLayout.ShouldRun"/>
    public bool ShouldRun { get; init; }
}
