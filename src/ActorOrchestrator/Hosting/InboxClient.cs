using ActorOrchestrator.Api.Keys;
using ActorOrchestrator.Deciding.Durable;
using ActorOrchestrator.Deciding.Jobs;
using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Hosting;

/// <summary>Reads and changes inboxes from outside of their jobs. Thread-safe.</summary>
/// <remarks>What only removes entries puts no key, so it works while etcd is full.</remarks>
internal sealed class InboxClient(
    IEtcdClient etcd, JobKeys keys, TimeProvider time, MessageEncoder encoder, EnqueueClient sender)
{
    private const int EntriesShown = 50;
    private const int DeadLettersAtOnce = 50;
    private const int InboxesAtOnce = 25;

    private static readonly CallOptions Idempotent = new() { Repeat = RepeatRule.Idempotent };
    private static readonly ImmutableArray<(string Group, InboxEntryState State)> Groups =
    [
        (InboxKeys.Commands, InboxEntryState.Command), (InboxKeys.Reminders, InboxEntryState.Reminder),
        (InboxKeys.DeadLetters, InboxEntryState.DeadLetter),
    ];

    public Task<bool> EnqueueAsync(Envelope command, string? id, JobOptions options, CancellationToken cancel)
    {
        OutgoingMessage message = encoder.Command(command, id, time.GetUtcNow(), System.Diagnostics.Activity.Current);
        return sender.SendAsync(message, options, revived: null, cancel);
    }

    public Task<bool> ScheduleAsync(
        Envelope message, string name, DateTimeOffset dueAt, JobOptions options, CancellationToken cancel) =>
        sender.SendAsync(encoder.Reminder(message, name, dueAt, time.GetUtcNow()), options, revived: null, cancel);

    public async Task<bool> CancelReminderAsync(string path, string name, CancellationToken cancel)
    {
        JobKeys.RequireName(name, "name of a reminder");
        var read = new TxnRequest { Success = { Op.Get(keys.Inbox.ReminderPointer(path, name)) } };
        TxnResponse answer = await SendAsync(read, cancel).ConfigureAwait(false);
        bool hasExisted = false;
        while (answer.Responses[0].ResponseRange?.Kvs is [var pointer])
        {
            hasExisted = true;
            var request = new TxnRequest();
            new InboxTxn(keys, request).CancelReminder(path, name, pointer.Value.ToStringUtf8());
            answer = await SendAsync(request, cancel).ConfigureAwait(false);
        }

        return hasExisted;
    }

    public async Task<InboxStatus?> GetAsync(string path, CancellationToken cancel)
    {
        var request = new TxnRequest { Success = { ReadsOf(path, isSummary: false) } };
        TxnResponse read = await SendAsync(request, cancel).ConfigureAwait(false);
        return StatusOf(path, [.. read.Responses]);
    }

    public async Task<ImmutableArray<InboxStatus>> ListAsync(string? kind, CancellationToken cancel)
    {
        const string TailSuffix = "/tail";
        string prefix = keys.Inbox.CursorsPrefix;
        var cursors = KeyRange.Prefix(kind is null ? prefix : $"{prefix}{IdText.Escape(kind)}/");
        List<InboxStatus> inboxes = [];
        await foreach (RangePage page in etcd.Kv.RangePagesAsync(cursors, null, cancel).ConfigureAwait(false))
        {
            IEnumerable<string> paths = page.Kvs.Select(kv => kv.Key.ToStringUtf8())
                .Where(key => key.EndsWith(TailSuffix, StringComparison.Ordinal))
                .Select(key => key[prefix.Length..^TailSuffix.Length]);
            foreach (string[] some in paths.Chunk(InboxesAtOnce))
            {
                // Not nested, because etcd passes a nested transaction through its log even if it only reads.
                var request = new TxnRequest { Success = { some.SelectMany(path => ReadsOf(path, isSummary: true)) } };
                TxnResponse read = await SendAsync(request, cancel).ConfigureAwait(false);
                inboxes.AddRange(some.Zip(read.Responses.Chunk(read.Responses.Count / some.Length), StatusOf)
                    .OfType<InboxStatus>().Where(inbox => !inbox.Entries.IsEmpty)
                    .Select(inbox => inbox with { Entries = [] }));
            }
        }

        return
        [
            .. inboxes.OrderBy(inbox => inbox.Kind, StringComparer.Ordinal)
                .ThenBy(inbox => inbox.Id, StringComparer.Ordinal),
        ];
    }

    /// <summary>Makes dead letters the newest commands, in the order in which they were first stored.</summary>
    public Task<int> RetryAsync(string path, string? key, CancellationToken cancel) =>
        ForDeadLettersAsync(path, key, RetrySomeAsync, cancel);

    public async Task<int> DiscardAsync(string path, string? key, CancellationToken cancel)
    {
        int discarded = await ForDeadLettersAsync(path, key, DiscardSomeAsync, cancel).ConfigureAwait(false);
        return discarded == 0 && key is not null
            ? await DiscardCommandAsync(path, key, cancel).ConfigureAwait(false)
            : discarded;
    }

    /// <summary>Removes the inbox that a process of release 0.3.0 has left when it deleted the job.</summary>
    public async Task RemoveOrphanAsync(string path, CancellationToken cancel)
    {
        TxnResponse read = await SendAsync(new() { Success = { OwnerReads(path) } }, cancel).ConfigureAwait(false);
        KeyState? spec = StoredJob.StateOf(read.Responses[0]), tail = StoredJob.StateOf(read.Responses[1]);
        if (tail is not null && !(tail.CreateRevision > spec?.CreateRevision))
        {
            await SendAsync(new JobTxns(keys).RemoveInbox(path, tail), cancel).ConfigureAwait(false);
        }
    }

    private static RequestOp First(KeyRange range, int limit, bool isKeysOnly = false) =>
        Op.Get(new RangeRequest { Key = range.Key, RangeEnd = range.End, Limit = limit, KeysOnly = isKeysOnly });

    private RequestOp[] OwnerReads(string path) =>
        [TxnParts.Read(keys.Specs.At(path).Key), TxnParts.Read(EtcdKey.Of(keys.Inbox.Tail(path)))];

    // A summary needs only one value: that of the oldest command, for its time.
    private IEnumerable<RequestOp> ReadsOf(string path, bool isSummary) =>
    [
        .. OwnerReads(path),
        .. Groups.Select(group => First(
            keys.Inbox.Entries(path, group.Group), isSummary ? 1 : EntriesShown,
            isKeysOnly: isSummary && group.State is not InboxEntryState.Command)),
    ];

    private StoredMessage EntryOf(KeyValue kv) => StoredMessage.Of(keys.Inbox, kv);

    private InboxStatus? StatusOf(string path, ResponseOp[] read)
    {
        if (StoredJob.StateOf(read[0]) is not { } spec)
        {
            return null;
        }

        var status = new InboxStatus(JobKeys.KindOf(path), JobKeys.IdOf(path));
        if (!(StoredJob.StateOf(read[1])?.CreateRevision > spec.CreateRevision))
        {
            return status;
        }

        RangeResponse commands = read[2].ResponseRange, reminders = read[3].ResponseRange, dead = read[4].ResponseRange;
        IEnumerable<KeyValue>[] inOrder = [commands.Kvs.OrderBy(kv => kv.CreateRevision), reminders.Kvs, dead.Kvs];
        return status with
        {
            Commands = commands.Count,
            Reminders = reminders.Count,
            DeadLetters = dead.Count,
            OldestCommandAt = commands.Kvs.Min(kv => EntryOf(kv).Header?.StoredAt),
            NextReminderAt = reminders.Kvs is [var next, ..] ? InboxKeys.TimeOf(EntryOf(next).Name) : null,
            Entries = [.. inOrder.Zip(Groups).SelectMany(
                group => group.First.Select(kv => EntryOf(kv).ToEntry(group.Second.State)))],
        };
    }

    private async Task<int> ForDeadLettersAsync(
        string path, string? key, Func<string, KeyValue[], CancellationToken, Task<int>> change,
        CancellationToken cancel)
    {
        KeyRange range = key is null
            ? keys.Inbox.Entries(path, InboxKeys.DeadLetters)
            : KeyRange.Single(keys.Inbox.Entry(path, InboxKeys.DeadLetterName(key)));
        var request = new TxnRequest { Success = { OwnerReads(path), First(range, DeadLettersAtOnce) } };
        int changed = 0;
        while (true)
        {
            TxnResponse read = await SendAsync(request, cancel).ConfigureAwait(false);
            KeyState spec = StoredJob.StateOf(read.Responses[0]) ?? throw Running.Jobs.InboxGate.NoSuchJob(path);
            if (!(StoredJob.StateOf(read.Responses[1])?.CreateRevision > spec.CreateRevision))
            {
                return changed;
            }

            // A retried one may die again meanwhile, and must not keep this going.
            RangeRequest next = request.Success[^1].RequestRange;
            next.MaxCreateRevision = next.MaxCreateRevision > 0 ? next.MaxCreateRevision : read.Header.Revision;
            RangeResponse page = read.Responses[2].ResponseRange;
            changed += page.Kvs.Count == 0 ? 0 : await change(path, [.. page.Kvs], cancel).ConfigureAwait(false);
            if (!page.More)
            {
                return changed;
            }
        }
    }

    private async Task<int> RetrySomeAsync(string path, KeyValue[] dead, CancellationToken cancel)
    {
        bool[] retried = await Task.WhenAll(dead.Select(kv => sender.SendAsync(
            encoder.Revived(path, EntryOf(kv), time.GetUtcNow()), new JobOptions(), kv, cancel))).ConfigureAwait(false);
        return retried.Count(isRetried => isRetried);
    }

    private async Task<int> DiscardSomeAsync(string path, KeyValue[] dead, CancellationToken cancel)
    {
        var request = new TxnRequest();
        Array.ForEach(dead, kv => new InboxTxn(keys, request).Remove(path, EntryOf(kv).Name));
        await SendAsync(request, cancel).ConfigureAwait(false);
        return dead.Length;
    }

    // A command that crashes its process never becomes a dead letter.
    private async Task<int> DiscardCommandAsync(string path, string key, CancellationToken cancel)
    {
        RequestOp first = First(keys.Inbox.Entries(path, InboxKeys.Commands), EntriesShown, isKeysOnly: true);
        TxnResponse read = await SendAsync(new() { Success = { first } }, cancel).ConfigureAwait(false);
        if (read.Responses[0].ResponseRange.Kvs.Select(EntryOf)
            .FirstOrDefault(entry => entry.Stamp.Equals(key, StringComparison.Ordinal)) is not { } command)
        {
            return 0;
        }

        // A holder may have the command in memory already.
        var request = new TxnRequest { Compare = { TxnParts.IsAt(keys.Claims.At(path).Key, modRevision: 0) } };
        new InboxTxn(keys, request).Remove(path, command.Name);
        return (await SendAsync(request, cancel).ConfigureAwait(false)).Succeeded
            ? 1
            : throw new JobException(
                "AO-JOB-0304",
                $"A waiting command can be discarded only while its job is stopped. Pause {path} first.");
    }

    private async Task<TxnResponse> SendAsync(TxnRequest request, CancellationToken cancel) =>
        await etcd.Kv.TxnAsync(request, Idempotent, cancel).ConfigureAwait(false);
}
