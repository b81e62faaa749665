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
/// <param name="changes">What it adds and cancels.</param>
/// <param name="reminders">The entries of the job's reminders as far as they are known, by name. It is updated.</param>
internal sealed class InboxCommit(
    InboxContext context, IInboxOwner owner, JobAddress path, InboxChanges changes,
    Dictionary<string, string?> reminders)
{
    private readonly List<(string Name, string? Entry)> _written = [];
    private bool _isEntryMissing;

    /// <summary>Null if it records a failed delivery.</summary>
    public PendingSave? Save { get; init; }

    /// <summary>The delivery that it ends, or whose handler has made it; null if there is none.</summary>
    public OpenDelivery? Delivery { get; init; }

    /// <summary>What the delivery's entry becomes; null if it is acknowledged.</summary>
    public StoredMessage? Replacement { get; init; }

    /// <summary>Whether that entry was found to be discarded, cancelled or replaced.</summary>
    public bool IsEntryGone { get; private set; }

    /// <summary>The transaction, to which this adds the delivery and the reminders.</summary>
    public FencedCommit Fenced => field ??= new(context, owner, path, changes.Messages)
    {
        Writes = changes.Writes,
        Checkpoint = Save?.Checkpoint,

        // If the bare acknowledgement of a command is applied twice, the missing entry fails it.
        AppliesOnce = !IsBare || Delivery is { Entry.IsReminder: true },
    };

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

    public bool Fits(TxnBatch batch) => Fenced.Fits(batch, changes.Cancelled.Length);

    /// <param name="batch">That it goes into.</param>
    /// <param name="answeredAt">The revision of the last answer to this job.</param>
    /// <param name="head">The segment to store as the head; null if the stored one stays.</param>
    public TxnRequest Build(TxnBatch batch, long answeredAt, long? head)
    {
        TxnRequest request = Fenced.Build(batch, answeredAt);
        if (RequiredEntry is { } required)
        {
            request.Compare.Add(Guard.CreateRevision(KeyRange.Single(required)).NotEqualTo(0));
            if (Fenced.HasWitness)
            {
                request.Failure.Add(TxnParts.Read(EtcdKey.Of(required)));
            }
        }

        if (head is { } segment)
        {
            request.Success.Add(Op.Put(context.Keys.Head(path), segment.ToString(CultureInfo.InvariantCulture)));
        }

        var txn = new InboxTxn(context.Keys, request) { Detached = Replacement?.Name };
        _written.Clear();
        ChangeReminders(txn);
        if (Delivery is not null)
        {
            SettleEntry(txn, Delivery.Entry);
        }

        return request;
    }

    public FencedCommit.Outcome OnAnswered(TxnResponse response)
    {
        FencedCommit.Outcome outcome = Fenced.OnAnswered(response, Learn);
        bool hasNoEntryForFailure = _isEntryMissing && Save is null;
        if (outcome is not FencedCommit.Outcome.Committed)
        {
            return hasNoEntryForFailure ? FencedCommit.Outcome.Committed : outcome;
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

        return outcome;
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

    /// <returns>Whether one of its own guards has failed.</returns>
    private bool Learn(Dictionary<string, KeyValue> found)
    {
        if (RequiredEntry is { } required && !found.ContainsKey(required))
        {
            _isEntryMissing = true;
            IsEntryGone = true;
            Fenced.Refuse(new JobException(
                "AO-JOB-0331",
                $"The command {Delivery!.Ticket.Id} was discarded, so the save of its handler is refused."));
            return true;
        }

        bool hasChanged = false;
        foreach ((string name, _) in _written)
        {
            string? entry = found.GetValueOrDefault(context.Keys.ReminderPointer(path, name))?.Value.ToStringUtf8();
            hasChanged |= !string.Equals(entry, reminders.GetValueOrDefault(name), StringComparison.Ordinal);
            reminders[name] = entry;
        }

        return hasChanged;
    }

    private void ChangeReminders(InboxTxn txn)
    {
        string? superseded = SupersededReminder;
        foreach (OutgoingMessage message in changes.Messages)
        {
            if (message.Reminder is { } name && !name.Equals(superseded, StringComparison.Ordinal))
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
}
