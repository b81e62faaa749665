using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Jobs.Ownership;

namespace ActorOrchestrator.Inboxes;

/// <summary>The durable commands and reminders of one job under one claim: it delivers what <see cref="InboxView"/>
/// chooses, and commits what comes of it. A job that has never had one has none of this.</summary>
/// <param name="host">Of the process.</param>
/// <param name="runner">Of the job.</param>
/// <param name="onChanged">Called when a timer or an answer may have changed one of the properties.</param>
internal sealed class JobInbox(JobHost host, JobRunner runner, Action onChanged) : IDisposable
{
    // Reporting every delivery would double the writes.
    private static readonly TimeSpan LongDelivery = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, string?> _reminders = new(StringComparer.Ordinal);
    private InboxView _view = new(host.Keys.Inbox, runner.Address);
    private OpenDelivery? _open;
    private InboxAlarms.Alarm? _alarm;
    private JobInstance? _saver;
    private bool _isReading;
    private bool _isTimingDelivery;

    /// <summary>The transaction that waits or is in flight; null if there is none.</summary>
    public InboxCommit? Commit { get; private set; }

    public bool NeedsRead { get; private set; }

    private DateTimeOffset Now => host.Setting.Time.GetUtcNow();

    private string Kind => runner.Kind.Name;

    public void TakeCursors(IList<KeyValue> cursors, long specCreated, long revision) =>
        _view.TakeCursors(cursors, specCreated, revision);

    public void OnCreated(StoredMessage entry, long revision) => _view.OnCreated(entry, revision);

    /// <returns>Whether anything has changed. Usually the job has removed the entry itself.</returns>
    public bool OnRemoved(string name)
    {
        bool hasChanged = _view.OnRemoved(name);
        if (_open is not { } open || !open.Entry.Name.Equals(name, StringComparison.Ordinal))
        {
            return hasChanged;
        }

        bool isRecalled = open.Ticket.TryRecall();
        if (open.Ticket.IsOpen && open.Reminder is null)
        {
            runner.Instance!.InterruptDelivery();
        }

        return isRecalled;
    }

    /// <summary>The watch may have missed entries.</summary>
    public void Reload() => _view = new InboxView(host.Keys.Inbox, runner.Address);

    /// <summary>Does what needs no etcd. Called only while the job is held.</summary>
    public void Advance()
    {
        BeginCommit();
        DateTimeOffset? wakeAt = null;
        NeedsRead = false;
        if (_open is null && !_isReading && runner.Deliveries.CanOffer)
        {
            DateTimeOffset now = Now;
            if (_view.Next(now) is { } entry)
            {
                Deliver(entry, now);
            }
            else
            {
                NeedsRead = _view.NeedsRead(now);
                wakeAt = NeedsRead ? null : _view.WakeAt;
            }
        }

        _view.ForgetReminder();
        SetAlarm(wakeAt);
    }

    /// <summary>Adds the reads of <see cref="NeedsRead"/> to a transaction that the claim guards.</summary>
    public TxnBatch.Answered AddReads(TxnRequest request, long specCreated)
    {
        InboxView.ReadAnswered take = _view.AddReads(request, specCreated, Now);
        (_isReading, NeedsRead) = (true, false);
        return (response, revision) =>
        {
            _isReading = false;
            if (response is { Succeeded: true })
            {
                take(response.Responses, revision, Now);
            }
        };
    }

    /// <inheritdoc cref="InboxCommit.Build"/>
    public TxnRequest BuildCommit(TxnBatch batch, long token, long answeredAt) =>
        Commit!.Build(batch, token, answeredAt, Commit.Delivery is { } open ? _view.HeadAfter(open.Entry) : null);

    /// <returns>False if the claim is gone.</returns>
    public bool OnCommitAnswered(TxnResponse? response, long token)
    {
        if (Commit is not { } commit || response is null)
        {
            return true; // The end of the claim or of the session has settled it.
        }

        InboxCommit.Outcome outcome = commit.OnAnswered(response, token);
        if (outcome is InboxCommit.Outcome.Retry)
        {
            commit.Prepare(onChanged);
        }
        else if (outcome is InboxCommit.Outcome.Committed)
        {
            OnCommitted(commit);
        }

        return outcome is not InboxCommit.Outcome.ClaimLost;
    }

    /// <summary>The claim has ended.</summary>
    public void Dispose()
    {
        SetAlarm(null);
        _open = null;
        if (Commit is { } commit)
        {
            (commit.IsAbandoned, Commit) = (true, null);
            _saver?.Settle(commit.Save, isWritten: false);
        }
    }

    private void BeginCommit()
    {
        // Saves come before the record of a failure, because they decide whether the delivery may be repeated.
        if (Commit is null && runner.Instance is { HasChanges: true } instance)
        {
            _saver = instance;
            Commit = CommitOf(instance.TakeSave()!);
            Commit.Prepare(onChanged);
        }

        if (Commit is null && _open is { Ticket.IsWithdrawn: true })
        {
            if (_open.Ticket.Failure is { } error)
            {
                RecordFailure(error);
            }
            else
            {
                Close();
            }
        }

        if (Commit is { Refusal: { } refusal, Save: { } refused })
        {
            Commit = null;
            host.Telemetry.CountCommand(Kind, "refused");
            runner.RefuseSave(refused, refusal);
            BeginCommit();
        }
    }

    private InboxCommit CommitOf(JobInstance.PendingSave save)
    {
        InboxChanges changes = save.Changes ?? InboxChanges.None;
        OpenDelivery? delivery = save.Delivery == _open?.Ticket ? _open : null;
        StoredMessage? remaining = null;
        if (delivery is not null && changes.Acknowledged is null)
        {
            remaining = Redelivery.AfterSave(delivery.Entry, hasCheckpoint: save.Checkpoint is not null, changes);
        }

        return new InboxCommit(host, runner.Address, changes, _reminders)
        {
            Save = save,
            Delivery = delivery,
            Replacement = remaining,
        };
    }

    private void Deliver(StoredMessage entry, DateTimeOffset now)
    {
        MessageHeader? header = entry.Header;
        var ticket = new DeliveryTicket
        {
            Id = header?.Id ?? entry.Stamp,
            ReminderName = header?.Reminder,
            StoredAt = header?.StoredAt ?? now,
            DueAt = header?.DueAt,
            Attempt = (header?.Attempts ?? 0) + 1,
            LastError = header?.Error,
        };
        _open = new OpenDelivery(entry, ticket, now);
        if (header is null)
        {
            RecordFailure(MessageHeader.Unreadable);
            return;
        }

        if (entry.IsReminder && header.Reminder is { } name)
        {
            _reminders[name] = entry.Name;
        }

        if (header.IsSaved)
        {
            RecordFailure(Redelivery.Interrupted);
            return;
        }

        var envelope = new Envelope(runner.Address, header.Type, entry.Body.ToArray(), Ask: 0)
        {
            Trace = header.Trace,
            TraceState = header.TraceState,
        };
        object delivery = host.Setting.Envelopes.UnpackDelivery(envelope, ticket);
        if (delivery is JobException unreadable)
        {
            RecordFailure(unreadable.Message);
            return;
        }

        if (header.Attempts == 0)
        {
            host.Telemetry.RecordDelay(Kind, now - entry.ReadyAt);
        }

        TimeDelivery();
        runner.Deliveries.Offer((IDelivery)delivery, envelope);
    }

    // One timer serves all deliveries of a busy job. A delivery is reported if it is open at both of its ends.
    private void TimeDelivery()
    {
        if (_isTimingDelivery || _open is not { } timed)
        {
            return;
        }

        _isTimingDelivery = true;
        host.After($"#running {runner.Address}", LongDelivery, () =>
        {
            _isTimingDelivery = false;
            if (timed == _open && timed.Ticket.IsOpen)
            {
                ShowRunning(new RunningDelivery(timed.Entry.Stamp, timed.Since));
                onChanged();
            }
            else
            {
                TimeDelivery();
            }
        });
    }

    private void ShowRunning(RunningDelivery? delivery)
    {
        if (runner.Failures.Report.Delivery != delivery)
        {
            runner.Failures.Report = runner.Failures.Report with { Delivery = delivery };
        }
    }

    private void Close()
    {
        _open = null;
        ShowRunning(delivery: null);
    }

    private void RecordFailure(string error) =>
        Commit = new InboxCommit(host, runner.Address, InboxChanges.None, _reminders)
        {
            Delivery = _open,
            Replacement =
                Redelivery.AfterFailure(_open!.Entry, error, _open.Ticket.IsFailurePermanent, runner.Kind.Options, Now),
        };

    private void OnCommitted(InboxCommit commit)
    {
        Commit = null;
        foreach (OutgoingMessage message in commit.Messages)
        {
            host.Telemetry.CountCommand(JobKeys.KindOf(message.Path), "stored");
        }

        if (commit.Delivery is { } open)
        {
            _view.OnSettled(open.Entry, commit.IsEntryGone ? null : commit.Replacement);
            if (commit is { Save: not null, Replacement: { } stillOpen })
            {
                open.Entry = stillOpen;
            }
            else
            {
                Report(open.Ticket, commit.Replacement, commit.IsEntryGone);
                Close();
            }
        }

        _saver?.Settle(commit.Save, isWritten: true);
    }

    private void Report(DeliveryTicket ticket, StoredMessage? replacement, bool isEntryGone)
    {
        if (replacement is null)
        {
            host.Telemetry.CountCommand(Kind, "acknowledged");
            return;
        }

        if (isEntryGone)
        {
            return; // The job has logged its failure, and there is nothing to retry.
        }

        string what = $"{replacement.Header?.Type ?? "The entry"} {ticket.Id}";
        string error = replacement.Header?.Error ?? MessageHeader.Unreadable;
        if (Redelivery.IsDeadLetter(replacement))
        {
            host.Telemetry.CountCommand(Kind, "dead_letter");
            host.Telemetry.DeadLettered("AO-JOB-0332", what, runner.Address, ticket.Attempt, error);
        }
        else
        {
            host.Telemetry.CountCommand(Kind, "retried");
            host.Telemetry.DeliveryFailed("AO-JOB-0331", what, runner.Address, ticket.Attempt, error);
        }
    }

    private void SetAlarm(DateTimeOffset? at)
    {
        if (at == _alarm?.At)
        {
            return;
        }

        if (_alarm is not null)
        {
            host.Alarms.Remove(_alarm);
        }

        _alarm = at is null ? null : host.Alarms.Add(at.Value, OnAlarm);
    }

    private void OnAlarm()
    {
        _alarm = null;
        onChanged();
    }
}
