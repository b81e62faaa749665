using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>Runs the inbox of production over a <see cref="MemoryStore"/>, and tells the test the outcomes. It is
/// called only on the job's loop.</summary>
/// <remarks>The test decides what is delivered. So the first failure ends a delivery, the job's reminders are stored
/// for a time that never comes, and its commands are taken out of their inboxes.</remarks>
[SuppressMessage("Design", "CA1001", Justification = "Without alarms, an inbox holds nothing but memory.")]
internal sealed class TestInboxOwner : IInboxOwner, IInboxLayout
{
    private const int MaxCommands = 10_000;

    private readonly RecordedJob _job;
    private readonly MemoryStore _store;
    private readonly InboxContext _context;
    private readonly EnqueueClient _sender;
    private readonly Dictionary<string, AwaitedDelivery> _awaitedByStamp = new(StringComparer.Ordinal);
    private readonly Queue<(JobAddress To, Lazy<object> Command)> _commands = [];
    private Activation _activation;
    private JobInbox _inbox;
    private bool _isClosed;

    public TestInboxOwner(LoopContext loop, Activation activation, RecordedJob job)
    {
        _job = job;
        _store = new MemoryStore(job.Time);
        _store.Apply(TxnParts.Put(FenceKey, ByteString.Empty, lease: 0));
        Token = _store.Revision;
        _context = new InboxContext(loop, _store, this, alarms: null);
        _sender = EnqueueClient.ForJobs(_store, this, job.Time, loop.Setting.Options, loop.Setting.Continuations);
        Messages = new TestJobMessages(_context, activation.Kind);
        DeliverTo(activation);
    }

    public TestJobMessages Messages { get; }

    /// <summary>Becomes the inner exception of the next failed delivery.</summary>
    public Exception? LastFault { get; set; }

    public InboxKeys Inbox { get; } = new("/test/");

    public EtcdKey PutMarker { get; } = EtcdKey.Of("/test/put");

    public EtcdKey FenceKey { get; } = EtcdKey.Of("/test/job");

    public EtcdKey CheckpointKey { get; } = EtcdKey.Of("/test/checkpoint");

    public long Token { get; }

    public JobOptions RetryOptions { get; } = new() { MaxDeliveries = 1 };

    private JobAddress Address => _activation.Address;

    private MessageEncoder Encoder => _context.Loop.Setting.Encoder;

    private DateTimeOffset Now => _job.Time.GetUtcNow();

    [MemberNotNull(nameof(_activation), nameof(_inbox))]
    public void DeliverTo(Activation activation)
    {
        _activation = activation;
        _inbox = new JobInbox(_context, activation, this);
    }

    public IReadOnlyList<(string Kind, string JobId, object Command)> ListCommands() =>
        [.. _commands.Select(sent => (sent.To.Kind, sent.To.Id, sent.Command.Value))];

    public Dictionary<string, (object Message, DateTimeOffset DueAt)> ListReminders() =>
        Read(InboxKeys.Reminders).ToDictionary(
            entry => entry.Header!.Reminder!, entry => (Decode(entry), entry.Header!.DueAt!.Value),
            StringComparer.Ordinal);

    public InboxChanges Encode(JobChanges changes)
    {
        Messages.Learn(changes);
        InboxChanges encoded = _context.Encode(changes, Address);

        // Only the key changes. The entry's header keeps the time that the job has asked for.
        return encoded with
        {
            Messages = [.. encoded.Messages.Select(message => message with { DueAt = DateTimeOffset.MaxValue })],
        };
    }

    public Task DeliverAsync(object command, string? id) =>
        EnqueueAsync(Encoder.Command(Messages.Pack(Address, command), id, Now, Activity.Current), original: null);

    public Task RemindAsync(string name, object message) =>
        EnqueueAsync(Encoder.Reminder(Messages.Pack(Address, message), name, Now, Now), original: null);

    public Task RemindAsync(string name)
    {
        StoredMessage? set = Read(InboxKeys.Reminders)
            .FirstOrDefault(entry => name.Equals(entry.Header!.Reminder, StringComparison.Ordinal));
        if (set is null)
        {
            string names = string.Join(", ", ListReminders().Keys.Order(StringComparer.Ordinal));
            throw new KeyNotFoundException($"The job has no reminder {name}. It has: [{names}].");
        }

        return EnqueueAsync(Encoder.Revived(Address, set, Now), set);
    }

    /// <summary>Sends the next request of the inbox.</summary>
    /// <returns>False if it has none.</returns>
    public bool Advance()
    {
        while (_store.Changes.TryDequeue(out KeyValue? change))
        {
            OnChanged(change);
        }

        _inbox.Advance();
        if (_inbox.Commit is { Fenced.IsReady: true } commit)
        {
            _inbox.OnCommitAnswered(_store.Apply(_inbox.BuildCommit(new TxnBatch(), _store.Revision)));
            if (_inbox.Commit is null)
            {
                OnCommitted(commit);
            }

            return true;
        }

        if (!_inbox.NeedsRead)
        {
            return false;
        }

        var read = new TxnRequest();
        TxnBatch.Answered onRead = _inbox.AddReads(read, specCreated: Token);
        onRead(_store.Apply(read), _store.Revision);
        return true;
    }

    /// <summary>Fails all that waits, because no code is there to take it.</summary>
    public void FailAll(Exception failure)
    {
        foreach (StoredMessage entry in Read(InboxKeys.Commands))
        {
            Fail(entry, failure);
        }
    }

    public void Close()
    {
        _isClosed = true;
        FailAll(EndedException());
    }

    // Every job exists, because the test has only this one.
    public EtcdKey ReceiverKey(JobAddress address) => FenceKey;

    public EtcdKey ClaimKey(JobAddress address) => FenceKey;

    public bool IsBeingDeleted(KeyState receiver) => false;

    public bool ShouldRun(KeyState receiver) => true;

    public Func<TxnResponse, RunningDelivery?> ReadRunningDelivery(JobAddress address, TxnRequest request) =>
        static _ => null;

    public void OnInboxChanged()
    {
        // The carrier calls Advance after every message.
    }

    public void ReportDelivery(RunningDelivery? delivery)
    {
        // A test job has no status.
    }

    // A reminder joins the commands, so that all is delivered in the order of the test's calls.
    private Task EnqueueAsync(OutgoingMessage message, StoredMessage? original)
    {
        if (_isClosed)
        {
            return Task.FromException(EndedException());
        }

        new IdExpiryClient(_store, Inbox).ExpireAsync(_job.Time.GetUtcNow(), _store.Revision, CancellationToken.None)
            .GetAwaiter().GetResult();
        Task<bool> stored = _sender.SendAsync(
            message with { Reminder = null }, _activation.Kind.Options, revived: null, CancellationToken.None);
        bool isRepeated = !stored.GetAwaiter().GetResult();
        if (isRepeated)
        {
            AwaitedDelivery? first = _awaitedByStamp.Values
                .FirstOrDefault(other => string.Equals(other.Id, message.Id, StringComparison.Ordinal));
            return first?.Done.Task ?? Task.CompletedTask;
        }

        var awaited = new AwaitedDelivery(message.Id, original);
        _awaitedByStamp[message.Stamp] = awaited;
        return awaited.Done.Task;
    }

    private void OnChanged(KeyValue change)
    {
        string key = change.Key.ToStringUtf8();
        if (!key.StartsWith(Inbox.All.Text, StringComparison.Ordinal) || Inbox.Parse(key) is not var (path, name)
            || !name.StartsWith(InboxKeys.Commands, StringComparison.Ordinal))
        {
            return;
        }

        var entry = new StoredMessage(name, change.Value);
        if (change.Version == 0)
        {
            _inbox.OnRemoved(name);
        }
        else if (change.Version == 1 && _awaitedByStamp.ContainsKey(entry.Stamp))
        {
            _inbox.OnCreated(entry, change.ModRevision);
        }
        else if (change.Version == 1)
        {
            TakeSentCommand(JobAddress.FromPath(path), entry);
        }
    }

    private void TakeSentCommand(JobAddress to, StoredMessage entry)
    {
        if (_commands.Count == MaxCommands)
        {
            _commands.Dequeue();
        }

        _commands.Enqueue((to, new Lazy<object>(() => Decode(entry))));
        Change(txn => txn.Remove(to, entry.Name));
    }

    private void OnCommitted(InboxCommit commit)
    {
        if (commit.Save?.Checkpoint is { } checkpoint)
        {
            _job.OnSaved(checkpoint);
        }

        if (commit.Delivery is not { } delivery)
        {
            return;
        }

        if (commit.Replacement is null && _awaitedByStamp.Remove(delivery.Entry.Stamp, out AwaitedDelivery? awaited))
        {
            if (awaited.Original is { } reminder)
            {
                // Its guard fails if the handler has set the reminder again.
                Change(txn => txn.CancelReminder(Address, reminder.Header!.Reminder!, reminder.Name));
            }

            awaited.Done.SetResult();
        }
        else if (commit.Replacement is { } dead && Redelivery.IsDeadLetter(dead))
        {
            DeliveryTicket ticket = delivery.Ticket;
            string text = $"The delivery {ticket.Id} has failed. {ticket.Failure ?? dead.Header!.Error}";
            Fail(dead, new JobException("AO-JOB-0331", text, cause: ticket.Failure is null ? null : LastFault));
        }
    }

    private void Fail(StoredMessage entry, Exception failure)
    {
        Change(txn => txn.Remove(Address, entry.Name));
        if (_awaitedByStamp.Remove(entry.Stamp, out AwaitedDelivery? awaited))
        {
            // A test plays a retry by delivering a failed command again.
            _store.Apply(Op.Delete(Inbox.Seen(Address, InboxKeys.SeenName(awaited.Id, entry.Stamp))));
            awaited.Done.SetException(failure);
        }
    }

    private void Change(Action<InboxTxn> add)
    {
        var request = new TxnRequest();
        add(new InboxTxn(Inbox, request));
        _store.Apply(request);
    }

    private IEnumerable<StoredMessage> Read(string group) =>
        _store.Apply(Op.Get(Inbox.Entries(Address, group))).ResponseRange.Kvs.Select(kv => StoredMessage.Of(Inbox, kv));

    private object Decode(StoredMessage entry)
    {
        object message = _context.Codecs.Unpack(new Envelope(Address, entry.Header!.Type, [.. entry.Body], Ask: 0));
        return message is JobException unreadable ? throw unreadable : message;
    }

    private JobException EndedException() =>
        new("AO-JOB-0321", $"The job {_job.Id} has ended without an acknowledgement.");

    /// <param name="Original">The job's own reminder that is delivered early; null for all others.</param>
    private sealed record AwaitedDelivery(string? Id, StoredMessage? Original)
    {
        public TaskCompletionSource Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
