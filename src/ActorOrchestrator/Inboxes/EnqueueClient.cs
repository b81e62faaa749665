using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>Stores the durable messages that come from outside of jobs, by group commit: one request is in flight, and
/// the next has all that came meanwhile, each with its own guards and its own result. Thread-safe.</summary>
/// <remarks>Each message puts a key for its id, with its stamp as the value. That key refuses a repeated id, and tells
/// a request that is sent again after a lost answer that it was applied.</remarks>
internal sealed class EnqueueClient(
    IEtcdClient etcd, JobKeys keys, TimeProvider time, OrchestratorOptions limits, TaskCreationOptions continuations)
{
    private const long MaxWaitingBytes = 64 * 1024 * 1024;

    // Without an id, the key must only outlast the repetitions of one request.
    private static readonly TimeSpan WindowWithoutId = TimeSpan.FromSeconds(30);

    private readonly Lock _lock = new();
    private readonly LinkedList<Part> _waiting = [];
    private readonly InboxGate _gate = new(etcd, keys, time, limits.TotalInboxLimit, continuations);
    private readonly DuplicateLeases _leases = new(etcd, time);
    private long _waitingBytes;
    private bool _isSending;

    /// <param name="message">A command or a reminder.</param>
    /// <param name="options">Of the job's kind.</param>
    /// <param name="revived">The dead letter that it replaces, as it was read; null for a new message.</param>
    /// <param name="cancel">Stops waiting.</param>
    /// <returns>False if its id was repeated, or the dead letter is gone or was replaced.</returns>
    /// <exception cref="JobException">It was refused, or etcd has failed.</exception>
    public Task<bool> SendAsync(
        OutgoingMessage message, JobOptions options, KeyValue? revived, CancellationToken cancel)
    {
        var part = new Part(message, options, revived, new TaskCompletionSource<bool>(continuations), cancel)
        {
            SeenKey = keys.Inbox.Seen(message.Path, message.Id, message.Stamp),
        };
        bool wasSending;
        lock (_lock)
        {
            if (_waiting.Count >= Limits.PendingGroups || _waitingBytes >= MaxWaitingBytes)
            {
                return Task.FromException<bool>(new JobException(
                    "AO-JOB-0330",
                    $"{_waiting.Count} commands with {_waitingBytes / 1024} KiB wait in this process to be stored."));
            }

            _waiting.AddLast(part);
            _waitingBytes += message.Value.Length;
            (wasSending, _isSending) = (_isSending, true);
        }

        if (!wasSending)
        {
            _ = SendAllAsync();
        }

        return part.Done.Task.WaitAsync(cancel);
    }

    private async Task SendAllAsync()
    {
        while (Take(takesAll: false) is { Count: > 0 } parts)
        {
            bool isSent = false;
            try
            {
                await PrepareAsync(parts).ConfigureAwait(false);
                parts.RemoveAll(part => part.Done.Task.IsCompleted);
                isSent = true;
                await CommitAsync(parts).ConfigureAwait(false);
                Return(parts);
            }
            catch (EtcdException gone) when (isSent && gone.IsLeaseGone())
            {
                _leases.Forget();
                Return(parts);
            }
            catch (Exception failure)
            {
                // Otherwise the last of many callers would wait for a deadline of each request before its own.
                Fail(parts, failure, isSent);
                Fail(Take(takesAll: true), failure, isSent: false);
            }
        }
    }

    private static void Fail(List<Part> parts, Exception failure, bool isSent)
    {
        // etcd may apply the request that fills it, and still answer that it is full.
        string code = !isSent && failure is EtcdException refused && refused.Is(EtcdErrorTexts.NoSpace)
            ? "AO-JOB-0330"
            : "AO-JOB-0305";
        parts.ForEach(part => part.Done.TrySetException(new JobException(code, failure.Message, isSent, failure)));
    }

    private async Task PrepareAsync(List<Part> parts)
    {
        // All probes begin before the first is awaited, so that they share requests.
        Dictionary<string, Task<InboxTail?>> tails = new(StringComparer.Ordinal);
        foreach (IGrouping<string, Part> same in parts.GroupBy(part => part.Message.Path, StringComparer.Ordinal))
        {
            tails[same.Key] = _gate
                .PrepareAsync(same.Key, same.Sum(part => part.Unreserved), same.First().Options.InboxLimit).AsTask();
        }

        Task total = _gate.PrepareTotalAsync(parts.Sum(part => part.Unreserved));
        Task space = _gate.CheckSpaceAsync(limits.AssumedQuotaBytes).AsTask();
        await Task.WhenAll([.. tails.Values, total, space]).ConfigureAwait(false);
        foreach (Part part in parts)
        {
            string path = part.Message.Path;
            part.Tail = await tails[path].ConfigureAwait(false);
            if (part.Tail is null or { IsDeleted: true })
            {
                part.Done.TrySetException(part.Tail is null ? InboxGate.NoSuchJob(path) : InboxGate.BeingDeleted(path));
                continue;
            }

            part.Refusal = _gate.TryReserve(path, part.Unreserved, part.Options.InboxLimit);
            if (part.Refusal is not null && part.Message is { Id: null, Reminder: null })
            {
                part.Done.TrySetException(part.Refusal);
            }
            else if (part.Refusal is null)
            {
                part.Unreserved = 0;
            }

            if (!part.Done.Task.IsCompleted)
            {
                TimeSpan window = part.Message.Id is null ? WindowWithoutId : part.Options.DuplicateWindow;
                part.Lease = await _leases.TakeAsync(window).ConfigureAwait(false);
            }
        }
    }

    private async Task CommitAsync(List<Part> parts)
    {
        var request = new TxnRequest();
        HashSet<string> closed = new(StringComparer.Ordinal);
        foreach (Part part in parts)
        {
            string path = part.Message.Path;
            part.ClosesSegment = !part.OnlyLooks && _gate.IsSegmentFull(path) && closed.Add(path);
            request.Success.Add(Op.Txn(part.OnlyLooks ? LookFor(part) : RequestOf(part)));
        }

        if (parts.Exists(part => !part.OnlyLooks))
        {
            // etcd looks for puts only at the top of a request when it enforces its quota.
            request.Success.Add(Op.Put(keys.PutMarker.Bytes, ByteString.Empty));
        }

        if (parts.Count > 0)
        {
            TxnResponse answer = await etcd.Kv.TxnAsync(request, new CallOptions { Repeat = RepeatRule.Idempotent })
                .ConfigureAwait(false);
            for (int i = 0; i < parts.Count; i++)
            {
                Settle(parts[i], answer.Responses[i].ResponseTxn);
            }
        }
    }

    // A full inbox must not refuse what adds nothing: a repeated id, or a reminder that replaces another.
    private TxnRequest LookFor(Part part) => new() { Success = { Op.Get(PointerOf(part) ?? part.SeenKey) } };

    private string? PointerOf(Part part) =>
        part.Message.Reminder is { } name ? keys.Inbox.ReminderPointer(part.Message.Path, name) : null;

    private string ContestedKeyOf(Part part) => PointerOf(part) ?? part.Revived?.Key.ToStringUtf8() ?? part.SeenKey;

    private TxnRequest RequestOf(Part part)
    {
        OutgoingMessage message = part.Message;
        var seen = KeyRange.Single(part.SeenKey);
        var request = new TxnRequest
        {
            Compare = { Guard.CreateRevision(seen).EqualTo(0) },
            Success = { Op.Put(seen.Key, ByteString.CopyFromUtf8(message.Stamp), part.Lease) },
        };
        if (part.ReadsGuards)
        {
            request.Failure.Add([Op.Get(seen), Op.Get(new RangeRequest { Key = part.Tail!.SpecKey, KeysOnly = true })]);
        }

        var txn = new InboxTxn(keys, request);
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
            txn.Remove(message.Path, keys.Inbox.Parse(dead.Key.ToStringUtf8())!.Value.Name);
        }

        return request;
    }

    private void Settle(Part part, TxnResponse response)
    {
        string path = part.Message.Path;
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
        bool isSameJob = part.OnlyLooks
            || found.GetValueOrDefault(part.Tail!.SpecKey.ToStringUtf8())?.CreateRevision == part.Tail.SpecCreated;
        if (isSameJob && found.TryGetValue(part.SeenKey, out KeyValue? seen))
        {
            part.Done.TrySetResult(seen.Value.ToStringUtf8().Equals(part.Message.Stamp, StringComparison.Ordinal));
            return;
        }

        if (part.Revived is { } dead
            && found.GetValueOrDefault(dead.Key.ToStringUtf8())?.ModRevision != dead.ModRevision)
        {
            part.Done.TrySetResult(false);
            return;
        }

        string? expected = part.Replaced;
        part.Replaced = PointerOf(part) is { } pointer ? found.GetValueOrDefault(pointer)?.Value.ToStringUtf8() : null;
        if (part.Revived is { } revived && part.Replaced is { } named
            && !named.Equals(StoredMessage.Of(keys.Inbox, revived).Name, StringComparison.Ordinal))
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

    /// <summary>Puts those that need another attempt back in front of all others.</summary>
    private void Return(List<Part> parts)
    {
        lock (_lock)
        {
            for (int i = parts.Count - 1; i >= 0; i--)
            {
                if (!parts[i].Done.Task.IsCompleted)
                {
                    _waiting.AddFirst(parts[i]);
                    _waitingBytes += parts[i].Message.Value.Length;
                }
            }
        }
    }

    private List<Part> Take(bool takesAll)
    {
        List<Part> parts = [];

        // etcd refuses a request that writes a key twice, and checks all guards before it applies any part.
        HashSet<string> written = new(StringComparer.Ordinal);
        long bytes = 0;
        lock (_lock)
        {
            while (_waiting.First?.Value is { } next)
            {
                bool isCancelled = next.Cancel.IsCancellationRequested;
                if (!takesAll && !isCancelled
                    && !(TxnBatch.HasRoomAfter(parts.Count, bytes) && written.Add(ContestedKeyOf(next))))
                {
                    break;
                }

                _waiting.RemoveFirst();
                _waitingBytes -= next.Message.Value.Length;
                if (!isCancelled)
                {
                    parts.Add(next);

                    // It has up to 16 keys, in which a character can take three bytes.
                    int keyLength = next.SeenKey.Length + (next.Message.Reminder?.Length ?? 0);
                    bytes += next.Message.Value.Length + (16 * 3 * keyLength);
                }
            }

            _isSending = takesAll || parts.Count > 0;
        }

        return parts;
    }

    private sealed record Part(
        OutgoingMessage Message, JobOptions Options, KeyValue? Revived, TaskCompletionSource<bool> Done,
        CancellationToken Cancel)
    {
        public required string SeenKey { get; init; }

        /// <summary>The weight for which it still needs room. A dead letter has its room.</summary>
        public int Unreserved { get; set; } = Revived is null ? Message.Weight : 0;

        public InboxTail? Tail { get; set; }

        public long Lease { get; set; }

        public bool ClosesSegment { get; set; }

        /// <summary>Whether a failure shows which guard has failed. etcd's work grows with the branch that is not taken
        /// too, so the first attempt of a command shows only the usual cause: a closed segment.</summary>
        public bool ReadsGuards { get; set; } = Revived is not null || Message.Reminder is not null;

        /// <summary>The entry of the reminder with its name, as far as it is known.</summary>
        public string? Replaced { get; set; }

        /// <summary>Why there is no room for it; null if there is.</summary>
        public JobException? Refusal { get; set; }

        public bool OnlyLooks => Refusal is not null;
    }
}
