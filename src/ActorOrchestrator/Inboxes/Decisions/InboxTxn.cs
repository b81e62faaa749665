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

    public void Add(OutgoingMessage message, string name)
    {
        request.Success.Add(Op.Put(ByteString.CopyFromUtf8(keys.Entry(message.To, name)), message.Value));
        if (keys.WeightMarker(message.To, name) is { } marker)
        {
            request.Success.Add(Op.Put(marker, ""));
        }

        if (message.TicketKey is { } ticket)
        {
            request.Success.Add(Op.Put(ticket, ""));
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
}

/// <summary>Where new entries of a job go.</summary>
/// <param name="SpecKey">Of the job.</param>
/// <param name="SpecCreated">Tells the job from an earlier or later one with the same id.</param>
/// <param name="Key">See <see cref="InboxKeys.Tail"/>.</param>
/// <param name="Segment">The version of that key.</param>
internal sealed record InboxTail(ByteString SpecKey, long SpecCreated, ByteString Key, long Segment)
{
    public required long SpecModified { get; init; }

    /// <summary>Whether the job is being deleted, and would never handle a new entry.</summary>
    public required bool IsDeleted { get; init; }

    /// <inheritdoc cref="IInboxLayout.ShouldRun"/>
    public bool ShouldRun { get; init; }
}
