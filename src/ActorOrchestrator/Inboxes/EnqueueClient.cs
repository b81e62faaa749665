using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>Stores the durable messages that come from outside of jobs, by group commit, each with its own guards
/// and its own result. Thread-safe.</summary>
/// <remarks>Each message puts a key for its id, whose value has its stamp. That key refuses a repeated id, and tells a
/// request that is sent again after a lost answer that it was applied. <see cref="IdExpiryClient"/> deletes it.
/// </remarks>
internal sealed class EnqueueClient(
    ICommitStore store, IDestination destination, StoreSpace space, TimeProvider time,
    TaskCreationOptions continuations)
{
    private const long MaxWaitingBytes = 64 * 1024 * 1024;

    private long _requests;

    public InboxKeys Keys => destination.Keys;

    private GroupCommitter<Part> Committer => field ?? LazyInitializer.EnsureInitialized(
        ref field!, () => new GroupCommitter<Part>(AttemptAsync) { CheckRoom = CheckRoom });

    public static EnqueueClient ForJobs(
        ICommitStore store, IInboxLayout layout, TimeProvider time, OrchestratorOptions limits,
        TaskCreationOptions continuations)
    {
        var space = new StoreSpace(store, layout.Inbox, time, limits.Advanced.AssumedQuotaBytes);
        var gate = new InboxGate(store, layout, space, time, limits.Advanced.TotalInboxLimit, continuations);
        return new EnqueueClient(store, gate, space, time, continuations);
    }

    /// <summary>A sender to other inboxes in the same store.</summary>
    public EnqueueClient For(Func<ICommitStore, StoreSpace, IDestination> other) =>
        new(store, other(store, space), space, time, continuations);

    /// <param name="message">A command or a reminder.</param>
    /// <param name="options">Of the job's kind.</param>
    /// <param name="revived">The dead letter that it replaces, as it was read; null for a new message.</param>
    /// <param name="cancel">Stops waiting.</param>
    /// <returns>False if its id was repeated, or the dead letter is gone or was replaced.</returns>
    /// <exception cref="JobException">It was refused, or etcd has failed.</exception>
    public Task<bool> SendAsync(
        OutgoingMessage message, JobOptions options, KeyValue? revived, CancellationToken cancel)
    {
        string? retriedId = revived is null ? null : StoredMessage.Of(Keys, revived).Id;
        string seenName = retriedId is null
            ? InboxKeys.SeenName(message.Id, message.Stamp)
            : InboxKeys.SeenNameOfRetry(retriedId, message.Stamp);
        seenName = InboxKeys.SeenNameAt(message.Entity, seenName);
        var part = new Part(message, options, revived, new TaskCompletionSource<bool>(continuations), cancel)
        {
            SeenName = seenName,
            SeenKey = Keys.Seen(message.To, seenName),
            HasId = message.IsCall || (message.Id ?? retriedId) is not null,
            PointerKey = message.Reminder is { } name ? Keys.ReminderPointer(message.To, name) : null,
        };
        Exception? refusal = Committer.Add(part);
        return refusal is null ? part.Done.Task.WaitAsync(cancel) : Task.FromException<bool>(refusal);
    }

    private static JobException? CheckRoom(int count, long bytes)
    {
        if (count < Limits.PendingGroups && bytes < MaxWaitingBytes)
        {
            return null;
        }

        return new JobException(
            "AO-JOB-0330", $"{count} commands with {bytes / 1024} KiB wait in this process to be stored.");
    }

    private async Task AttemptAsync(List<Part> parts)
    {
        await PrepareAsync(parts).ConfigureAwait(false);
        parts.RemoveAll(part => part.IsSettled);
        parts.ForEach(part => part.IsInFlight = true);
        await CommitAsync(parts).ConfigureAwait(false);
        parts.ForEach(part => part.IsInFlight = false);
    }

    private async Task PrepareAsync(List<Part> parts)
    {
        IGrouping<JobAddress, Part>[] inboxes = [.. parts.GroupBy(part => part.Message.To)];
        InboxDemand[] demands = Array.ConvertAll(inboxes, same => same.First().Demand with
        {
            Weight = same.Sum(part => part.Unreserved),
            Reminders = same.Count(part => part.Message.Reminder is not null),
            Messages = [.. same.Where(part => part.Unreserved > 0).Select(part => part.Message)],
        });
        IInboxTarget[] targets = await destination.PrepareAsync(demands).ConfigureAwait(false);
        foreach ((IGrouping<JobAddress, Part> same, IInboxTarget target) in inboxes.Zip(targets))
        {
            foreach (Part part in same)
            {
                Reserve(part, target);
            }
        }
    }

    private static void Reserve(Part part, IInboxTarget target)
    {
        part.Target = target;
        if (target.FindAbsence(isOwn: false) is { } absence)
        {
            part.Done.TrySetException(absence);
            return;
        }

        part.Refusal = target.TryReserve(part.Demand);
        if (part.Refusal is null)
        {
            part.Unreserved = 0;
        }
        else if (part.Message is { Id: null, Reminder: null })
        {
            part.Done.TrySetException(part.Refusal);
        }
    }

    private async Task CommitAsync(List<Part> parts)
    {
        var batch = new TxnBatch();
        var request = new TxnRequest();
        foreach (Part part in parts)
        {
            request.Success.Add(Op.Txn(part.OnlyLooks ? LookFor(part) : RequestOf(part, batch)));
        }

        DateTimeOffset now = time.GetUtcNow();
        List<RememberedId> ids = [.. parts.Where(part => !part.OnlyLooks).Select(part => part.RememberedFrom(now))];
        if (ids.Count > 0)
        {
            // This also makes etcd enforce its quota, for which it looks at the puts at the top of a request.
            string name = FormattableString.Invariant($"{parts[0].Message.Stamp}-{++_requests:x}");
            request.Success.Add(RememberedId.PutRecord(Keys, name, ids));
        }

        if (parts.Count > 0)
        {
            TxnResponse answer = await store.TxnAsync(request).ConfigureAwait(false);
            for (int i = 0; i < parts.Count; i++)
            {
                Settle(parts[i], answer.Responses[i].ResponseTxn);
            }
        }
    }

    // A full inbox must not refuse what adds nothing: a repeated id, or a reminder that replaces another.
    private static TxnRequest LookFor(Part part) => new() { Success = { Op.Get(part.PointerKey ?? part.SeenKey) } };

    private TxnRequest RequestOf(Part part, TxnBatch batch)
    {
        OutgoingMessage message = part.Message;
        var seen = KeyRange.Single(part.SeenKey);
        Compare isFree = part.ReplacedEntry is { } failed
            ? Guard.Value(part.SeenKey).EqualTo(failed)
            : Guard.CreateRevision(seen).EqualTo(0);
        var request = new TxnRequest
        {
            Compare = { isFree },
            Success = { Op.Put(seen.Key, ByteString.CopyFromUtf8(part.Entry ?? message.Stamp)) },
        };
        if (part.ReadsGuards)
        {
            request.Failure.Add(Op.Get(seen));
        }

        part.OnApplied = part.Target!.Require(request, [message], batch, part.ReadsGuards);
        var txn = new InboxTxn(Keys, request);
        if (message.Reminder is null)
        {
            txn.Add(message, part.EntryName);
        }
        else
        {
            txn.SetReminder(message, part.Replaced);
        }

        if (part.Revived is { } dead)
        {
            request.Compare.Add(Guard.ModRevision(KeyRange.Single(dead.Key)).EqualTo(dead.ModRevision));
            request.Failure.Add(Op.Get(new RangeRequest { Key = dead.Key, KeysOnly = true }));
            txn.Remove(message.To, Keys.Parse(dead.Key.ToStringUtf8())!.Value.Name);
        }

        return request;
    }

    private void Settle(Part part, TxnResponse response)
    {
        if (response.Succeeded && !part.OnlyLooks)
        {
            part.OnApplied?.Invoke();
            part.Done.TrySetResult(true);
            return;
        }

        Dictionary<string, KeyValue> found = InboxTxn.Found(response);
        if (!part.ReadsGuards && !part.OnlyLooks)
        {
            part.ReadsGuards = true;
            part.Target!.Learn(found);
        }
        else if (FindRepetition(part, found) is { } isOwnEntry)
        {
            part.Done.TrySetResult(isOwnEntry);
        }
        else if (part.OnlyLooks)
        {
            SettleWithoutRoom(part, found);
        }
        else if (part.Target!.FindRefusal([part.Message], found) is { } refusal)
        {
            part.Done.TrySetException(refusal);
        }
        else if (IsDeadLetterGone(part, found))
        {
            part.Done.TrySetResult(false);
        }
        else
        {
            PrepareNextAttempt(part, found);
        }
    }

    /// <returns>Null if the id is free. Otherwise whether an earlier attempt of this part has taken it.</returns>
    private static bool? FindRepetition(Part part, Dictionary<string, KeyValue> found)
    {
        string? holder = found.GetValueOrDefault(part.SeenKey)?.Value.ToStringUtf8();
        if (holder is null)
        {
            part.ReplacedEntry = null;
            return null;
        }

        bool isReleased = holder.Equals(part.ReplacedEntry, StringComparison.Ordinal);
        bool isSameReceiver = part.OnlyLooks || part.Target!.HasSameReceiver(found);
        return isSameReceiver && !isReleased ? holder.EndsWith(part.Message.Stamp, StringComparison.Ordinal) : null;
    }

    // A reminder that replaces one of at least its weight needs no room.
    private static void SettleWithoutRoom(Part part, Dictionary<string, KeyValue> found)
    {
        part.Replaced = part.FindReminder(found);
        if (part.Replaced is null || InboxKeys.WeightOf(part.Replaced) < part.Message.Weight)
        {
            part.Done.TrySetException(part.Refusal!);
        }
        else
        {
            part.Unreserved = 0;
        }
    }

    private static void PrepareNextAttempt(Part part, Dictionary<string, KeyValue> found)
    {
        string? reminder = part.FindReminder(found);
        bool hasReminderChanged = !string.Equals(reminder, part.Replaced, StringComparison.Ordinal);
        part.Replaced = reminder;
        if (!part.Target!.Learn(found) && !hasReminderChanged)
        {
            part.Target.Forget();
        }
    }

    private bool IsDeadLetterGone(Part part, Dictionary<string, KeyValue> found)
    {
        if (part.Revived is not { } dead)
        {
            return false;
        }

        // Release 0.4.0 replaces a reminder without removing its dead letter.
        bool isReplaced = part.FindReminder(found) is { } named
            && !named.Equals(StoredMessage.Of(Keys, dead).Name, StringComparison.Ordinal);
        return isReplaced || found.GetValueOrDefault(dead.Key.ToStringUtf8())?.ModRevision != dead.ModRevision;
    }

    private sealed record Part(
        OutgoingMessage Message, JobOptions Options, KeyValue? Revived, TaskCompletionSource<bool> Done,
        CancellationToken Cancel) : IGroupPart
    {
        public required string SeenName { get; init; }

        public required string SeenKey { get; init; }

        public required bool HasId { get; init; }

        /// <summary>The entry for which its id is kept; null if it has no id.</summary>
        public string? Entry => HasId ? EntryName : null;

        public string EntryName =>
            Message.Reminder is null ? Target!.NameOf(Message) : InboxKeys.ReminderName(Message.DueAt, Message.Stamp);

        /// <summary>The key that has the reminder's name; null for a command.</summary>
        public required string? PointerKey { get; init; }

        /// <summary>The value that the key of its id must have; null if that must not exist.</summary>
        public string? ReplacedEntry { get; set; } = Message.ReplacedEntry;

        public string ContestedKey => PointerKey ?? Revived?.Key.ToStringUtf8() ?? SeenKey;

        public int PayloadBytes => Message.Value.Length;

        // It has up to 16 keys, in which a character can take three bytes.
        public int RequestBytes => PayloadBytes + (16 * 3 * (SeenKey.Length + (Message.Reminder?.Length ?? 0)));

        public bool IsSettled => Done.Task.IsCompleted;

        public bool IsInFlight { get; set; }

        /// <summary>The weight for which it still needs room. A dead letter has its room.</summary>
        public int Unreserved { get; set; } = Message.IsExempt ? 0 : Message.Weight;

        public IInboxTarget? Target { get; set; }

        public Action? OnApplied { get; set; }

        /// <summary>Whether a failure shows which guard has failed. etcd's work grows with the branch that is not taken
        /// too, so the first attempt of a command shows only the usual cause: a closed segment.</summary>
        public bool ReadsGuards { get; set; } = Revived is not null || Message.Reminder is not null;

        /// <summary>The entry of the reminder with its name, as far as it is known.</summary>
        public string? Replaced { get; set; }

        /// <summary>Why there is no room for it; null if there is.</summary>
        public JobException? Refusal { get; set; }

        public InboxDemand Demand => new(Message.To, Unreserved, Options.InboxLimit, DemandSource.Outside)
        {
            Reminders = Message.Reminder is null ? 0 : 1,
            Messages = Unreserved > 0 ? [Message] : [],
        };

        public bool OnlyLooks => Refusal is not null;

        public string? FindReminder(Dictionary<string, KeyValue> found) =>
            PointerKey is null ? null : found.GetValueOrDefault(PointerKey)?.Value.ToStringUtf8();

        public RememberedId RememberedFrom(DateTimeOffset now)
        {
            // Whatever its window, the key must outlast the repetitions of one request.
            TimeSpan window = Message.Id is null ? TimeSpan.Zero : Message.KeyWindow ?? Options.DuplicateWindow;
            long end = (now + window).ToUnixTimeSeconds() + RememberedId.SlackSeconds;
            return new RememberedId(Message.To, SeenName, Entry, end)
            {
                Hold = Message.Hold,
            };
        }

        public void Fail(Exception failure)
        {
            if (failure is JobException { Code: ReleaseClient.RefusedCode })
            {
                // The request has not left this process.
                Done.TrySetException(failure);
                return;
            }

            // etcd may apply the request that fills it, and still answer that it is full.
            bool isFull = !IsInFlight && failure is EtcdException refused && refused.Is(EtcdErrorTexts.NoSpace);
            string code = isFull ? "AO-JOB-0330" : "AO-JOB-0305";
            bool wasSent = IsInFlight && failure is not EtcdException { Sent: SendState.NotSent };
            string text = !IsInFlight && failure is EtcdException other ? other.AsNotSent().Message : failure.Message;
            Done.TrySetException(new JobException(code, text, isOutcomeUnknown: wasSent, failure));
        }
    }
}
