using System.Globalization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Runtime;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>One transaction of a job that changes inboxes: a save with its changes, or the record of a failed delivery.
/// It is attempted until its guards hold.</summary>
/// <remarks>A batch may be applied twice in a row, and the receiver of a command may acknowledge it in between. So the
/// transaction requires that its <i>witness</i>, a key that it writes, is no newer than the job's last answer before
/// the first attempt.</remarks>
/// <param name="changes">What it adds and cancels.</param>
/// <param name="reminders">The entries of the job's reminders as far as they are known, by name. It is updated.</param>
internal sealed class InboxCommit(
    InboxContext context, IInboxOwner owner, JobAddress path, InboxChanges changes,
    Dictionary<string, string?> reminders)
{
    private readonly List<(JobAddress Path, InboxTail Tail)> _tails = [];
    private readonly List<(string Name, string? Entry)> _written = [];
    private List<string>? _closed;
    private bool _isReserved;
    private long? _since;
    private bool _hasFailed;

    public enum Outcome
    {
        Committed,
        Retry,
        Fenced,
    }

    /// <summary>Null if it records a failed delivery.</summary>
    public PendingSave? Save { get; init; }

    /// <summary>The delivery that it ends, or whose handler has made it; null if there is none.</summary>
    public OpenDelivery? Delivery { get; init; }

    /// <summary>What the delivery's entry becomes; null if it is acknowledged.</summary>
    public StoredMessage? Replacement { get; init; }

    /// <summary>Whether that entry was found to be discarded, cancelled or replaced.</summary>
    public bool IsEntryGone { get; private set; }

    /// <summary>Whether <see cref="Build"/> may be called.</summary>
    public bool IsReady { get; private set; } = changes.Messages.IsEmpty;

    /// <summary>Why it will never be committed; null if it may be.</summary>
    public JobException? Refusal { get; private set; }

    /// <summary>Set when the ownership has ended, and nobody waits for it any more.</summary>
    public bool IsAbandoned { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    public IEnumerable<OutgoingMessage> Messages => changes.Messages;

    private int Operations =>
        InboxTxn.OperationsOf(changes.Writes.Length, changes.Messages.Length + changes.Cancelled.Length);

    // The bare acknowledgement of a command is the hot path, and its guards almost always hold. If it is applied twice,
    // the missing entry fails it, so it needs the witness only to find out why it has failed.
    private bool NeedsWitness => _hasFailed || !IsBare || changes.AppliesOnce || Delivery is { Entry.IsReminder: true };

    private bool IsBare => changes.Messages.IsEmpty && changes.Cancelled.IsEmpty && Replacement is null;

    /// <summary>The key of the delivered command, if this commit must not be applied after it was discarded.</summary>
    private string? RequiredEntry => Delivery is { IsNamed: false } && !(IsBare && Save?.Checkpoint is null)
        ? context.Keys.Entry(path, Delivery.Entry.Name)
        : null;

    /// <summary>The delivered reminder, if other code has cancelled or replaced it since. That change counts as the
    /// later one, so the handler cannot undo it by setting the next occurrence.</summary>
    private string? SupersededReminder => Delivery?.Reminder is { } name
        && !string.Equals(reminders.GetValueOrDefault(name), Delivery.ExpectedEntry, StringComparison.Ordinal)
            ? name
            : null;

    private EtcdKey Witness => Save?.Checkpoint is null
        ? EtcdKey.Of(context.Keys.Committed(path))
        : owner.CheckpointKey;

    /// <summary>Finds the inboxes that it adds to, and reserves room in them. If that needs etcd, the owner is told
    /// when it is done.</summary>
    public void Prepare()
    {
        if (IsReady || Refusal is not null)
        {
            return;
        }

        Task<JobException?> prepared = PrepareAsync();
        if (prepared.IsCompleted)
        {
            Take(prepared.GetAwaiter().GetResult());
            return;
        }

        _ = ContinueAsync();

        async Task ContinueAsync()
        {
            JobException? refusal = await prepared.ConfigureAwait(false);
            context.Loop.Later(() =>
            {
                Take(refusal);
                owner.OnInboxChanged();
            });
        }

        void Take(JobException? refusal) => (IsReady, Refusal) = (refusal is null, refusal);
    }

    public bool Fits(TxnBatch batch) => batch.Fits(Operations) && _tails.TrueForAll(tail => batch.MayAddTo(tail.Path));

    /// <param name="batch">That it goes into.</param>
    /// <param name="answeredAt">The revision of the last answer to this job.</param>
    /// <param name="head">The segment to store as the head; null if the stored one stays.</param>
    public TxnRequest Build(TxnBatch batch, long answeredAt, long? head)
    {
        var request = new TxnRequest
        {
            Compare = { Guard.CreateRevision(KeyRange.Single(owner.FenceKey.Bytes)).EqualTo(owner.Token) },
        };
        if (Save?.Checkpoint is { } checkpoint)
        {
            request.Success.Add(TxnParts.Put(owner.CheckpointKey, checkpoint, lease: 0));
        }

        _since ??= answeredAt;
        if (NeedsWitness)
        {
            RequireWitness(request, _since.Value);
        }

        if (RequiredEntry is { } required)
        {
            request.Compare.Add(Guard.CreateRevision(KeyRange.Single(required)).NotEqualTo(0));
            if (NeedsWitness)
            {
                request.Failure.Add(TxnParts.Read(EtcdKey.Of(required)));
            }
        }

        if (head is { } segment)
        {
            request.Success.Add(Op.Put(context.Keys.Head(path), segment.ToString(CultureInfo.InvariantCulture)));
        }

        request.Success.AddRange(changes.Writes);
        var txn = new InboxTxn(context.Keys, request) { Detached = Replacement?.Name };
        _written.Clear();
        AddMessages(txn, batch);
        if (Delivery is not null)
        {
            SettleEntry(txn, Delivery.Entry);
        }

        return request;
    }

    public Outcome OnAnswered(TxnResponse response)
    {
        if (!response.Succeeded)
        {
            if (!NeedsWitness)
            {
                _hasFailed = true;
                return Outcome.Retry;
            }

            if (TxnParts.StateOf(response.Responses[0])?.CreateRevision != owner.Token)
            {
                return Outcome.Fenced;
            }

            if (!(TxnParts.StateOf(response.Responses[1])?.ModRevision > _since))
            {
                return OnGuardsFailed(InboxTxn.Found(response));
            }
        }

        foreach ((JobAddress target, InboxTail tail) in _tails.Where(tail => _closed?.Contains(tail.Path) is true))
        {
            context.Gate.OnSegmentClosed(target, tail);
        }

        if (Delivery?.Reminder is { } name)
        {
            NoteOwnReminder(Delivery, name);
        }

        // A job usually sets the same reminders again, and a wrong guess costs only one more attempt.
        if (_written.Count > 0)
        {
            reminders.Clear();
            _written.ForEach(reminder => reminders[reminder.Name] = reminder.Entry);
        }

        return Outcome.Committed;
    }

    private void NoteOwnReminder(OpenDelivery delivery, string name)
    {
        if (SupersededReminder is not null)
        {
            delivery.Ticket.IsSuperseded = true;
        }
        else
        {
            delivery.ExpectedEntry = _written.Find(one => one.Name.Equals(name, StringComparison.Ordinal)).Entry;
        }
    }

    private Outcome OnGuardsFailed(Dictionary<string, KeyValue> found)
    {
        OutgoingMessage? refused = changes.Messages.FirstOrDefault(
            message => context.Keys.FullMarker(message) is { } marker && found.ContainsKey(marker));
        if (refused is not null)
        {
            IsReady = false;
            Refusal = InboxGate.FullEntity(refused);
            return Outcome.Retry;
        }

        if (RequiredEntry is not { } required || found.ContainsKey(required))
        {
            Learn(found);
            return Outcome.Retry;
        }

        IsEntryGone = true;
        if (Save is null)
        {
            return Outcome.Committed; // There is no entry in which to record the failure.
        }

        IsReady = false;
        Refusal = new JobException(
            "AO-JOB-0331", $"The command {Delivery!.Ticket.Id} was discarded, so the save of its handler is refused.");
        return Outcome.Retry;
    }

    private void RequireWitness(TxnRequest request, long since)
    {
        EtcdKey witness = Witness;
        request.Compare.Add(Guard.ModRevision(KeyRange.Single(witness.Bytes)).LessThan(since + 1));
        request.Failure.Add([TxnParts.Read(new EtcdKey(request.Compare[0].Key)), TxnParts.Read(witness)]);
        if (Save?.Checkpoint is null)
        {
            request.Success.Add(TxnParts.Put(witness, ByteString.Empty, lease: 0));
        }
    }

    private void AddMessages(InboxTxn txn, TxnBatch batch)
    {
        _closed = null;
        foreach ((JobAddress target, InboxTail tail) in _tails)
        {
            batch.AddTo(target);
            bool closesSegment = context.Gate.IsSegmentFull(target) && batch.TryCloseSegment(target);
            txn.RequireTail(tail, closesSegment);
            if (closesSegment)
            {
                (_closed ??= []).Add(target);
            }
        }

        string? superseded = SupersededReminder;
        foreach (OutgoingMessage message in changes.Messages)
        {
            if (message.Reminder is not { } name)
            {
                InboxTail tail = _tails.Find(one => one.Path == message.To).Tail;
                txn.RequireRoom(message);
                txn.AddCommand(message, tail.Segment);
            }
            else if (!name.Equals(superseded, StringComparison.Ordinal))
            {
                _written.Add((name, txn.SetReminder(message, reminders.GetValueOrDefault(name))));
            }
        }

        foreach (string name in changes.Cancelled)
        {
            txn.CancelReminder(path, name, reminders.GetValueOrDefault(name));
            _written.Add((name, null));
        }
    }

    private void SettleEntry(InboxTxn txn, StoredMessage entry)
    {
        StoredMessage? replacement = Replacement;
        if (entry is { IsReminder: true, Header.Reminder: { } name })
        {
            string? current = reminders.GetValueOrDefault(name);
            bool isCurrent = entry.Name.Equals(current, StringComparison.Ordinal);
            bool isChanged = _written.Exists(reminder => reminder.Name.Equals(name, StringComparison.Ordinal));
            IsEntryGone = !isCurrent && Delivery!.IsNamed;
            if (isChanged && isCurrent && replacement is null)
            {
                return; // Setting or cancelling the reminder has removed the entry.
            }

            if (!isChanged)
            {
                txn.RequireReminder(path, name, current);

                // A dead letter keeps the name, so that cancelling or replacing the reminder removes it.
                string? next = replacement?.Name;
                _written.Add((name, isCurrent ? next : current));
                if (isCurrent)
                {
                    txn.Point(path, name, next);
                }
            }

            // A reminder that was replaced or cancelled during its delivery is not retried.
            replacement = IsEntryGone ? null : replacement;
        }

        if (replacement is null)
        {
            txn.Remove(path, entry.Name);
        }
        else if (replacement != entry)
        {
            txn.Replace(path, entry, replacement);
        }
    }

    private void Learn(Dictionary<string, KeyValue> found)
    {
        bool isExplained = false;
        foreach ((string name, _) in _written)
        {
            string? entry = found.GetValueOrDefault(context.Keys.ReminderPointer(path, name))?.Value.ToStringUtf8();
            isExplained |= !string.Equals(entry, reminders.GetValueOrDefault(name), StringComparison.Ordinal);
            reminders[name] = entry;
        }

        context.Gate.OnGuardsFailed(_tails, found, isExplained);
        IsReady = changes.Messages.IsEmpty;
    }

    private async Task<JobException?> PrepareAsync()
    {
        for (int failures = 0; !IsAbandoned; failures++)
        {
            try
            {
                return await TryPrepareAsync().ConfigureAwait(false);
            }
            catch (Exception fault) when (StoreFailure.Of(fault) is var failure)
            {
                // A save waits while etcd is away or full, and the session decides for how long.
                if (failure.Class is ErrorClass.Permanent && !failure.Is(EtcdErrorTexts.NoSpace))
                {
                    return new JobException("AO-JOB-0305", failure.Text, cause: fault);
                }
            }

            // Short, and not cancelled: a cancelled delay would continue outside a simulation.
            TimeSpan pause = context.Loop.Pauses.AfterFailures(Math.Min(failures, 4));
            await Task.Delay(pause, context.Loop.Setting.Time, CancellationToken.None).ConfigureAwait(false);
        }

        return null;
    }

    private async Task<JobException?> TryPrepareAsync()
    {
        InboxGate gate = context.Gate;
        InboxDemand[] demands =
        [
            .. from same in changes.Messages.GroupBy(message => message.To)
               let weight = _isReserved ? 0 : same.Sum(message => message.Weight)
               select new InboxDemand(same.Key, weight, context.LimitOf(same.Key))
               {
                   Reminders = same.Count(message => message.Reminder is not null),
                   MaxStoreShare = context.MaxStoreShareOf(path, same.Key),
               },
        ];
        if (Array.Exists(demands, demand => demand.MaxStoreShare is not null))
        {
            await gate.CheckSpaceAsync(context.Loop.Setting.Options.Advanced.AssumedQuotaBytes).ConfigureAwait(false);
        }

        Dictionary<JobAddress, InboxTail?> tails = await gate.PrepareAsync(demands).ConfigureAwait(false);
        _tails.Clear();
        foreach (InboxDemand demand in demands)
        {
            JobAddress target = demand.Path;
            InboxTail? tail = tails[target];
            // A job that is being deleted may finish its last handler, which may set its own next reminder.
            if (tail is { IsDeleted: true } && target != path)
            {
                return InboxGate.BeingDeleted(target);
            }

            if ((tail is null ? InboxGate.NoSuchJob(target) : gate.TryReserve(demand)) is { } refusal)
            {
                return refusal;
            }

            _tails.Add((target, tail!));
        }

        _isReserved = true;
        return null;
    }
}
