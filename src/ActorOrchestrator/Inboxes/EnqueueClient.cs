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
    ICommitStore store, IInboxLayout layout, TimeProvider time, OrchestratorOptions limits,
    TaskCreationOptions continuations)
{
    private const long MaxWaitingBytes = 64 * 1024 * 1024;
    private const double MaxShareForExistingEntities = 0.9;

    private readonly InboxGate _gate = new(store, layout, time, limits.Advanced.TotalInboxLimit, continuations);
    private long _requests;

    private GroupCommitter<Part> Committer => field ?? LazyInitializer.EnsureInitialized(
        ref field!, () => new GroupCommitter<Part>(AttemptAsync) { CheckRoom = CheckRoom });

    /// <param name="message">A command or a reminder.</param>
    /// <param name="options">Of the job's kind.</param>
    /// <param name="revived">The dead letter that it replaces, as it was read; null for a new message.</param>
    /// <param name="cancel">Stops waiting.</param>
    /// <returns>False if its id was repeated, or the dead letter is gone or was replaced.</returns>
    /// <exception cref="JobException">It was refused, or etcd has failed.</exception>
    public Task<bool> SendAsync(
        OutgoingMessage message, JobOptions options, KeyValue? revived, CancellationToken cancel)
    {
        string? retriedId = revived is null ? null : StoredMessage.Of(layout.Inbox, revived).Header?.Id;
        string seenName = retriedId is null
            ? InboxKeys.SeenName(message.Id, message.Stamp)
            : InboxKeys.SeenNameOfRetry(retriedId, message.Stamp);
        seenName = InboxKeys.SeenNameAt(message.Entity, seenName);
        var part = new Part(message, options, revived, new TaskCompletionSource<bool>(continuations), cancel)
        {
            SeenName = seenName,
            SeenKey = layout.Inbox.Seen(message.To, seenName),
            HasId = message.Reminder is null && (message.IsCall || (message.Id ?? retriedId) is not null),
            PointerKey = message.Reminder is { } name ? layout.Inbox.ReminderPointer(message.To, name) : null,
            FullKey = revived is null ? layout.Inbox.FullMarker(message) : null,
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
        List<InboxDemand> demands = [];
        foreach (IGrouping<JobAddress, Part> same in parts.GroupBy(part => part.Message.To))
        {
            var demand = new InboxDemand(same.Key, same.Sum(part => part.Unreserved), same.First().Options.InboxLimit)
            {
                Reminders = same.Count(part => part.Message.Reminder is not null),
            };
            demands.Add(demand);
        }

        Dictionary<JobAddress, InboxTail?> tails = await _gate.PrepareAsync(demands).ConfigureAwait(false);
        await _gate.CheckSpaceAsync(limits.Advanced.AssumedQuotaBytes).ConfigureAwait(false);
        foreach (Part part in parts)
        {
            JobAddress path = part.Message.To;
            part.Tail = tails[path];
            if (part.Tail is null or { IsDeleted: true })
            {
                part.Done.TrySetException(part.Tail is null ? InboxGate.NoSuchJob(path) : InboxGate.BeingDeleted(path));
                continue;
            }

            part.Refusal = InboxGate.FindOversized(path, part.Unreserved, part.Options.InboxLimit);
            part.Refusal ??= _gate.TryReserve(new InboxDemand(path, part.Unreserved, part.Options.InboxLimit)
            {
                Reminders = part.Message.Reminder is null ? 0 : 1,
                MaxStoreShare = path.IsEntities ? MaxShareForExistingEntities : StoreUsage.NearlyFullShare,
            });
            if (part.FullKey is not null && _gate.IsStoreNearlyFull)
            {
                part.RequiredRecord = layout.Inbox.EntityRecord(path.Kind, part.Message.Entity!);
            }

            if (part.Refusal is not null && part.Message is { Id: null, Reminder: null })
            {
                part.Done.TrySetException(part.Refusal);
            }
            else if (part.Refusal is null)
            {
                part.Unreserved = 0;
            }
        }
    }

    private async Task CommitAsync(List<Part> parts)
    {
        var request = new TxnRequest();
        HashSet<string> closed = new(StringComparer.Ordinal);
        foreach (Part part in parts)
        {
            JobAddress path = part.Message.To;
            part.ClosesSegment = !part.OnlyLooks && _gate.IsSegmentFull(path) && closed.Add(path);
            request.Success.Add(Op.Txn(part.OnlyLooks ? LookFor(part) : RequestOf(part)));
        }

        DateTimeOffset now = time.GetUtcNow();
        List<RememberedId> ids = [.. parts.Where(part => !part.OnlyLooks).Select(part => part.RememberedFrom(now))];
        if (ids.Count > 0)
        {
            // This also makes etcd enforce its quota, for which it looks at the puts at the top of a request.
            string name = FormattableString.Invariant($"{parts[0].Message.Stamp}-{++_requests:x}");
            request.Success.Add(RememberedId.PutRecord(layout.Inbox, name, ids));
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

    private TxnRequest RequestOf(Part part)
    {
        OutgoingMessage message = part.Message;
        var seen = KeyRange.Single(part.SeenKey);
        Compare isFree = part.FailedEntry is { } failed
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
            ByteString receiver = part.FullKey is null ? part.Tail!.SpecKey : ByteString.CopyFromUtf8(part.FullKey);
            if (!receiver.IsEmpty)
            {
                request.Failure.Add(Op.Get(new RangeRequest { Key = receiver, KeysOnly = true }));
            }
        }

        if (part.FullKey is not null)
        {
            request.Compare.Add(Guard.IsAbsent(part.FullKey));
        }

        if (part.RequiredRecord is { } record)
        {
            request.Compare.Add(Guard.CreateRevision(KeyRange.Single(record)).NotEqualTo(0));
            request.Failure.Add(TxnParts.Read(EtcdKey.Of(record)));
        }

        var txn = new InboxTxn(layout.Inbox, request);
        txn.RequireTail(part.Tail!, part.ClosesSegment);
        if (message.Reminder is null)
        {
            txn.AddCommand(message, part.Tail!.Segment);
        }
        else
        {
            txn.SetReminder(message, part.Replaced);
        }

        if (part.Revived is { } dead)
        {
            request.Compare.Add(Guard.ModRevision(KeyRange.Single(dead.Key)).EqualTo(dead.ModRevision));
            request.Failure.Add(Op.Get(new RangeRequest { Key = dead.Key, KeysOnly = true }));
            txn.Remove(message.To, layout.Inbox.Parse(dead.Key.ToStringUtf8())!.Value.Name);
        }

        return request;
    }

    private void Settle(Part part, TxnResponse response)
    {
        JobAddress path = part.Message.To;
        if (response.Succeeded && !part.OnlyLooks)
        {
            if (part.ClosesSegment)
            {
                _gate.OnSegmentClosed(path, part.Tail!);
            }

            part.Done.TrySetResult(true);
            return;
        }

        Dictionary<string, KeyValue> found = InboxTxn.Found(response);
        if (!part.ReadsGuards && !part.OnlyLooks)
        {
            part.ReadsGuards = true;
            _gate.OnGuardsFailed([(path, part.Tail!)], found, isExplained: true);
            return;
        }

        // Release 0.3.0 deletes a job without its ids, and those do not count for a later job.
        bool isSameJob = part.OnlyLooks || path.IsEntities
            || found.GetValueOrDefault(part.Tail!.SpecKey.ToStringUtf8())?.CreateRevision == part.Tail.SpecCreated;
        string? holder = found.GetValueOrDefault(part.SeenKey)?.Value.ToStringUtf8();
        if (holder is null)
        {
            part.FailedEntry = null;
        }
        else if (isSameJob && !holder.Equals(part.FailedEntry, StringComparison.Ordinal))
        {
            part.Done.TrySetResult(holder.EndsWith(part.Message.Stamp, StringComparison.Ordinal));
            return;
        }

        if (part.FindRefusalOfEntity(found) is { } refusal)
        {
            part.Done.TrySetException(refusal);
            return;
        }

        if (part.Revived is { } dead
            && found.GetValueOrDefault(dead.Key.ToStringUtf8())?.ModRevision != dead.ModRevision)
        {
            part.Done.TrySetResult(false);
            return;
        }

        string? expected = part.Replaced;
        part.Replaced = part.PointerKey is { } pointer ? found.GetValueOrDefault(pointer)?.Value.ToStringUtf8() : null;
        if (part.Revived is { } revived && part.Replaced is { } named
            && !named.Equals(StoredMessage.Of(layout.Inbox, revived).Name, StringComparison.Ordinal))
        {
            // Release 0.4.0 replaces a reminder without removing its dead letter.
            part.Done.TrySetResult(false);
        }
        else if (!part.OnlyLooks)
        {
            bool isExplained = !string.Equals(expected, part.Replaced, StringComparison.Ordinal);
            _gate.OnGuardsFailed([(path, part.Tail!)], found, isExplained);
        }
        else if (part.Replaced is null || InboxKeys.WeightOf(part.Replaced) < part.Message.Weight)
        {
            part.Done.TrySetException(part.Refusal!);
        }
        else
        {
            part.Unreserved = 0;
        }
    }

    private sealed record Part(
        OutgoingMessage Message, JobOptions Options, KeyValue? Revived, TaskCompletionSource<bool> Done,
        CancellationToken Cancel) : IGroupPart
    {
        public required string SeenName { get; init; }

        public required string SeenKey { get; init; }

        public required bool HasId { get; init; }

        /// <summary>The entry for which its id is kept; null if it has no id.</summary>
        public string? Entry => HasId ? InboxKeys.CommandName(Message, Tail!.Segment) : null;

        /// <summary>The key that has the reminder's name; null for a command.</summary>
        public required string? PointerKey { get; init; }

        /// <summary>The marker of a full inbox. Null unless it is a new command for an entity.</summary>
        public required string? FullKey { get; init; }

        /// <summary>The key of its entity, if the store has no room for new ones.</summary>
        public string? RequiredRecord { get; set; }

        /// <summary>The value that the key of its id must have; null if that must not exist.</summary>
        public string? FailedEntry { get; set; } = Message.FailedEntry;

        public string ContestedKey => PointerKey ?? Revived?.Key.ToStringUtf8() ?? SeenKey;

        public int PayloadBytes => Message.Value.Length;

        // It has up to 16 keys, in which a character can take three bytes.
        public int RequestBytes => PayloadBytes + (16 * 3 * (SeenKey.Length + (Message.Reminder?.Length ?? 0)));

        public bool IsSettled => Done.Task.IsCompleted;

        public bool IsInFlight { get; set; }

        /// <summary>The weight for which it still needs room. A dead letter has its room.</summary>
        public int Unreserved { get; set; } = Revived is null && !Message.IsExempt ? Message.Weight : 0;

        public InboxTail? Tail { get; set; }

        public bool ClosesSegment { get; set; }

        /// <summary>Whether a failure shows which guard has failed. etcd's work grows with the branch that is not taken
        /// too, so the first attempt of a command shows only the usual cause: a closed segment.</summary>
        public bool ReadsGuards { get; set; } = Revived is not null || Message.Reminder is not null;

        /// <summary>The entry of the reminder with its name, as far as it is known.</summary>
        public string? Replaced { get; set; }

        /// <summary>Why there is no room for it; null if there is.</summary>
        public JobException? Refusal { get; set; }

        public bool OnlyLooks => Refusal is not null;

        public JobException? FindRefusalOfEntity(Dictionary<string, KeyValue> found)
        {
            if (FullKey is not null && found.ContainsKey(FullKey))
            {
                return InboxGate.FullEntity(Message);
            }

            bool isNew = !OnlyLooks && RequiredRecord is not null && !found.ContainsKey(RequiredRecord);
            return isNew ? InboxGate.NoRoomForEntity(Message) : null;
        }

        public RememberedId RememberedFrom(DateTimeOffset now)
        {
            // Without an id, the key must only outlast the repetitions of one request.
            DateTimeOffset end = Message.Id is null ? now : now + Options.DuplicateWindow;
            return new RememberedId(Message.To, SeenName, Entry, end.ToUnixTimeSeconds() + RememberedId.SlackSeconds);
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
