using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>Reads and changes inboxes from outside of their jobs. Thread-safe.</summary>
/// <remarks>What only removes entries puts no key, so it works while etcd is full.</remarks>
internal sealed class InboxClient(
    IEtcdClient etcd, IInboxLayout layout, TimeProvider time, MessageEncoder encoder, EnqueueClient sender)
{
    public const int EntriesShown = 50;

    private const int InboxesAtOnce = 25;

    // A page of the largest dead letters from each of them is within what may wait to be stored.
    private const int ChangesAtOnce = 16;

    private static readonly CallOptions Idempotent = new() { Repeat = RepeatRule.Idempotent };
    private static readonly ImmutableArray<(string Group, InboxEntryState State)> Groups =
    [
        (InboxKeys.Commands, InboxEntryState.Command), (InboxKeys.Reminders, InboxEntryState.Reminder),
        (InboxKeys.DeadLetters, InboxEntryState.DeadLetter),
    ];

    public InboxRepairClient Repairs => new(this, etcd, layout);

    public EnqueueClient Sender => sender;

    public IEtcdClient Etcd => etcd;

    public TimeProvider Time => time;

    public MessageEncoder Encoder => encoder;

    public InboxKeys Keys => layout.Inbox;

    public IInboxLayout Layout => layout;

    public TaskCreationOptions Continuations { get; private init; }

    public static InboxClient Create(
        IEtcdClient etcd, IInboxLayout layout, TimeProvider time, MessageEncoder encoder, OrchestratorOptions limits,
        TaskCreationOptions continuations, ReleaseClient release)
    {
        var store = new EtcdCommitStore(etcd) { Release = release };
        var sender = EnqueueClient.ForJobs(store, layout, time, limits, continuations);
        return new InboxClient(etcd, layout, time, encoder, sender) { Continuations = continuations };
    }

    public Task<bool> EnqueueAsync(Envelope command, string? id, JobOptions options, CancellationToken cancel)
    {
        OutgoingMessage message = encoder.Command(command, id, time.GetUtcNow(), System.Diagnostics.Activity.Current);
        TimeSpan? window = options.ExplicitDuplicateWindow ?? RetriedWork.RepeatWindowOf(id);
        message = message with { Hold = RetriedWork.HoldOf(id), KeyWindow = window };
        return sender.SendAsync(message, options, revived: null, cancel);
    }

    public Task<bool> ScheduleAsync(
        Envelope message, string name, DateTimeOffset dueAt, JobOptions options, CancellationToken cancel) =>
        sender.SendAsync(encoder.Reminder(message, name, dueAt, time.GetUtcNow()), options, revived: null, cancel);

    public async Task<bool> CancelReminderAsync(JobAddress path, string name, CancellationToken cancel)
    {
        JobAddress.RequireName(name, "name of a reminder");
        InboxRepairClient.RequireCancellableReminders(path);
        var read = new TxnRequest { Success = { Op.Get(layout.Inbox.ReminderPointer(path, name)) } };
        TxnResponse answer = await SendAsync(read, cancel).ConfigureAwait(false);
        bool hasExisted = false;
        while (answer.Responses[0].ResponseRange?.Kvs is [var pointer])
        {
            hasExisted = true;
            var request = new TxnRequest();
            new InboxTxn(layout.Inbox, request).CancelReminder(path, name, pointer.Value.ToStringUtf8());
            answer = await SendAsync(request, cancel).ConfigureAwait(false);
        }

        return hasExisted;
    }

    public async Task<InboxStatus?> GetAsync(JobAddress path, CancellationToken cancel)
    {
        var request = new TxnRequest { Success = { ReadsOf(path, isSummary: false) } };
        Func<TxnResponse, RunningDelivery?> findRunning = layout.ReadRunningDelivery(path, request);
        TxnResponse read = await SendAsync(request, cancel).ConfigureAwait(false);
        InboxStatus? inbox = StatusOf(path, [.. read.Responses]);
        if (inbox is null || findRunning(read) is not { } running)
        {
            return inbox;
        }

        return inbox with { Entries = [.. inbox.Entries.Select(WithStart)] };

        InboxEntry WithStart(InboxEntry entry) => entry.Key.Equals(running.Stamp, StringComparison.Ordinal)
            ? entry with { RunningSince = running.Since }
            : entry;
    }

    public async Task<ImmutableArray<InboxStatus>> ListAsync(string? kind, CancellationToken cancel)
    {
        ImmutableArray<InboxStatus> inboxes =
            await ListPageAsync(kind, int.MaxValue, after: null, cancel).ConfigureAwait(false);
        return
        [
            .. inboxes.OrderBy(inbox => inbox.Kind, StringComparer.Ordinal)
                .ThenBy(inbox => inbox.Id, StringComparer.Ordinal),
        ];
    }

    /// <summary>Finds the inboxes by the names of their entries, so an empty one costs nothing.</summary>
    public async Task<ImmutableArray<InboxStatus>> ListPageAsync(
        string? kind, int limit, JobAddress? after, CancellationToken cancel)
    {
        ByteString? start = after is { } last ? layout.Inbox.Entries(last).End : null;
        if (JobRanges.From(start, layout.Inbox.All.Text, kind) is not { } rest)
        {
            return [];
        }

        List<InboxStatus> inboxes = [];
        HashSet<string> seen = new(StringComparer.Ordinal);
        var paging = new PagingOptions { KeysOnly = true };
        await foreach (RangePage page in etcd.Kv.RangePagesAsync(rest, paging, cancel).ConfigureAwait(false))
        {
            IEnumerable<JobAddress> paths = page.Kvs.Select(kv => layout.Inbox.Parse(kv.Key.ToStringUtf8())?.Path)
                .OfType<string>().Where(seen.Add).Select(JobAddress.FromPath);
            foreach (JobAddress[] some in paths.Chunk(InboxesAtOnce))
            {
                inboxes.AddRange(await CountAsync(some, cancel).ConfigureAwait(false));
                if (inboxes.Count >= limit)
                {
                    return [.. inboxes.Take(limit)];
                }
            }
        }

        return [.. inboxes];
    }

    /// <summary>Reads those of a few inboxes that are not empty, without their entries.</summary>
    public async Task<IEnumerable<InboxStatus>> CountAsync(JobAddress[] paths, CancellationToken cancel)
    {
        // Not nested, because etcd passes a nested transaction through its log even if it only reads.
        var request = new TxnRequest { Success = { paths.SelectMany(path => ReadsOf(path, isSummary: true)) } };
        TxnResponse read = await SendAsync(request, cancel).ConfigureAwait(false);
        return paths.Zip(read.Responses.Chunk(read.Responses.Count / paths.Length), StatusOf)
            .OfType<InboxStatus>().Where(inbox => !inbox.Entries.IsEmpty).Select(inbox => inbox with { Entries = [] });
    }

    /// <summary>Applies a change to those inboxes of a kind that need it, and adds up its results.</summary>
    public async Task<int> ChangeAllAsync(
        string kind, Func<InboxStatus, bool> needsChange, Func<JobAddress, Task<int>> change, CancellationToken cancel)
    {
        ArgumentException.ThrowIfNullOrEmpty(kind);
        ImmutableArray<InboxStatus> inboxes = await ListAsync(kind, cancel).ConfigureAwait(false);
        int changed = 0;
        foreach (InboxStatus[] some in inboxes.Where(needsChange).Chunk(ChangesAtOnce))
        {
            changed += (await Task.WhenAll(some.Select(ChangeAsync)).ConfigureAwait(false)).Sum();
        }

        return changed;

        async Task<int> ChangeAsync(InboxStatus inbox)
        {
            try
            {
                return await change(JobAddress.Of(kind, inbox.Id)).ConfigureAwait(false);
            }
            catch (JobException gone) when (gone.Code is JobException.NotFoundCode)
            {
                return 0; // The job was deleted after the list.
            }
        }
    }

    /// <summary>Removes the inbox that a process of release 0.3.0 has left when it deleted the job.</summary>
    public async Task RemoveOrphanAsync(JobAddress path, CancellationToken cancel)
    {
        TxnResponse read = await SendAsync(new() { Success = { OwnerReads(path) } }, cancel).ConfigureAwait(false);
        KeyState? spec = TxnParts.StateOf(read.Responses[0]), tail = TxnParts.StateOf(read.Responses[1]);
        if (tail is not null && !(tail.CreateRevision > spec?.CreateRevision))
        {
            await SendAsync(InboxTxn.RemoveInbox(layout.Inbox, path, tail), cancel).ConfigureAwait(false);
        }
    }

    public static RequestOp First(KeyRange range, int limit, bool isKeysOnly = false) =>
        Op.Get(new RangeRequest { Key = range.Key, RangeEnd = range.End, Limit = limit, KeysOnly = isKeysOnly });

    private RequestOp[] OwnerReads(JobAddress path) =>
        [TxnParts.Read(layout.ReceiverKey(path)), TxnParts.Read(EtcdKey.Of(layout.Inbox.Tail(path)))];

    // A summary needs only the values of the first command and the first reminder, for their times and errors.
    private IEnumerable<RequestOp> ReadsOf(JobAddress path, bool isSummary) =>
    [
        .. OwnerReads(path),
        .. Groups.Select(group => First(
            layout.Inbox.Entries(path, group.Group), isSummary ? 1 : EntriesShown,
            isKeysOnly: isSummary && group.State is InboxEntryState.DeadLetter)),
    ];

    private StoredMessage EntryOf(KeyValue kv) => StoredMessage.Of(layout.Inbox, kv);

    private InboxStatus? StatusOf(JobAddress path, ResponseOp[] read)
    {
        if (TxnParts.StateOf(read[0]) is not { } spec)
        {
            return null;
        }

        var status = new InboxStatus(path.Kind, path.Id);
        if (!(TxnParts.StateOf(read[1])?.CreateRevision > spec.CreateRevision))
        {
            return status;
        }

        RangeResponse commands = read[2].ResponseRange, reminders = read[3].ResponseRange, dead = read[4].ResponseRange;
        IEnumerable<KeyValue>[] inOrder = [commands.Kvs.OrderBy(kv => kv.CreateRevision), reminders.Kvs, dead.Kvs];
        StoredMessage? failing =
            commands.Kvs.Concat(reminders.Kvs).Select(EntryOf).FirstOrDefault(entry => entry.Header?.Attempts > 0);
        return status with
        {
            LastError = failing?.Header!.Error,
            FailingSince = failing?.ReadyAt,
            Commands = commands.Count,
            Reminders = reminders.Count,
            DeadLetters = dead.Count,
            OldestCommandAt = commands.Kvs.Min(kv => EntryOf(kv).Header?.StoredAt),
            NextReminderAt = reminders.Kvs is [var next, ..] ? EntryOf(next).NotBefore : null,
            Entries = [.. inOrder.Zip(Groups).SelectMany(
                group => group.First.Select(kv => EntryOf(kv).ToEntry(group.Second.State)))],
        };
    }

    private async Task<TxnResponse> SendAsync(TxnRequest request, CancellationToken cancel) =>
        await etcd.Kv.TxnAsync(request, Idempotent, cancel).ConfigureAwait(false);
}
