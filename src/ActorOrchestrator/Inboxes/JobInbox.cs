using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Inboxes;

/// <summary>The durable commands and reminders of one job under one owner: it delivers what <see cref="InboxView"/>
/// chooses, and commits what comes of it. A job that has never had one has none of this.</summary>
internal sealed class JobInbox(InboxContext context, Activation activation, IInboxOwner owner) : IDisposable
{
    // Reporting every delivery would double the writes.
    private static readonly TimeSpan LongDelivery = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, string?> _reminders = new(StringComparer.Ordinal);
    private InboxView _view = new(context.Keys, activation.Address, new(StringComparer.Ordinal));
    private OpenDelivery? _open;
    private InboxAlarms.Alarm? _alarm;
    private SaveQueue? _saver;
    private bool _isReading;
    private bool _isTimingDelivery;

    /// <summary>The transaction that waits or is in flight; null if there is none.</summary>
    public InboxCommit? Commit { get; private set; }

    public bool NeedsRead { get; private set; }

    private DateTimeOffset Now => context.Loop.Setting.Time.GetUtcNow();

    private string Kind => activation.Kind.Name;

    /// <param name="entry">As <see cref="Redelivery.AfterFailure"/> has left it.</param>
    public static void ReportFailure(OrchestratorSetting setting, string kind, string receiver, StoredMessage entry)
    {
        JobTelemetry telemetry = setting.Telemetry.Jobs;
        string what = $"{entry.Header?.Type ?? "The entry"} {entry.Header?.Id ?? entry.Stamp}";
        string error = entry.Header?.Error ?? MessageHeader.Unreadable;
        int attempt = entry.Header?.Attempts ?? 1;
        bool isDead = Redelivery.IsDeadLetter(entry);
        telemetry.CountCommand(kind, isDead ? "dead_letter" : "retried");
        if (isDead && setting.FailureLines.MayLog(kind, "AO-JOB-0332"))
        {
            telemetry.DeadLettered("AO-JOB-0332", what, receiver, attempt, error);
        }
        else if (!isDead && setting.FailureLines.MayLog(kind, "AO-JOB-0331"))
        {
            telemetry.DeliveryFailed("AO-JOB-0331", what, receiver, attempt, error);
        }
    }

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
            activation.Instance!.InterruptDelivery();
        }

        return isRecalled;
    }

    /// <summary>The watch may have missed entries.</summary>
    public void Reload() => _view = _view.Reloaded();

    /// <summary>Does what needs no etcd. Called only while the job is held.</summary>
    public void Advance()
    {
        BeginCommit();
        DateTimeOffset? wakeAt = null;
        NeedsRead = false;
        if (_open is null && !_isReading && activation.Deliveries.CanOffer)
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

    /// <summary>Adds the reads of <see cref="NeedsRead"/> to a transaction that the fence guards.</summary>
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
    public TxnRequest BuildCommit(TxnBatch batch, long answeredAt) =>
        Commit!.Build(batch, answeredAt, Commit.Delivery is { } open ? _view.HeadAfter(open.Entry) : null);

    /// <returns>False if the fence has failed.</returns>
    public bool OnCommitAnswered(TxnResponse? response)
    {
        if (Commit is not { } commit || response is null)
        {
            return true; // The end of the ownership or of the session has settled it.
        }

        FencedCommit.Outcome outcome = commit.OnAnswered(response);
        if (outcome is FencedCommit.Outcome.Retry)
        {
            commit.Fenced.Prepare();
        }
        else if (outcome is FencedCommit.Outcome.Committed)
        {
            OnCommitted(commit);
        }

        return outcome is not FencedCommit.Outcome.Fenced;
    }

    /// <summary>The ownership has ended.</summary>
    public void Dispose()
    {
        SetAlarm(null);
        _open = null;
        if (Commit is { } commit)
        {
            (commit.Fenced.IsAbandoned, Commit) = (true, null);
            _saver?.Settle(commit.Save, isWritten: false);
        }
    }

    private void BeginCommit()
    {
        // Saves come before the record of a failure, because they decide whether the delivery may be repeated.
        if (Commit is null && activation.Instance?.Saves is { HasChanges: true } saves)
        {
            _saver = saves;
            Commit = CommitOf(saves.Take()!);
            Commit.Fenced.Prepare();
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

        if (Commit is { Fenced.Refusal: { } refusal, Save: { } refused })
        {
            Commit = null;
            context.Loop.Telemetry.CountCommand(Kind, "refused");
            activation.RefuseSave(refused, refusal);
            BeginCommit();
        }
    }

    private InboxCommit CommitOf(PendingSave save)
    {
        InboxChanges changes = save.Changes ?? InboxChanges.None;
        OpenDelivery? delivery = save.Delivery == _open?.Ticket ? _open : null;
        StoredMessage? remaining = null;
        if (delivery is not null && changes.Acknowledged is null)
        {
            remaining = Redelivery.AfterSave(delivery.Entry, hasCheckpoint: save.Checkpoint is not null, changes);
        }

        return new InboxCommit(context, owner, activation.Address, changes, _reminders)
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
            MakeHold = () => context.Keys.HoldOf(activation.Address, entry),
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

        var envelope = new Envelope(activation.Address, header.Type, entry.Body.ToArray(), Ask: 0)
        {
            Trace = header.Trace,
            TraceState = header.TraceState,
        };
        object delivery = context.Codecs.UnpackDelivery(envelope, ticket);
        if (delivery is JobException unreadable)
        {
            RecordFailure(unreadable.Message);
            return;
        }

        if (header.Attempts == 0)
        {
            context.Loop.Telemetry.RecordDelay(Kind, now - entry.ReadyAt);
        }

        TimeDelivery();
        activation.Deliveries.Offer((IDelivery)delivery, envelope);
    }

    // One timer serves all deliveries of a busy job. A delivery is reported if it is open at both of its ends.
    private void TimeDelivery()
    {
        if (_isTimingDelivery || _open is not { } timed)
        {
            return;
        }

        _isTimingDelivery = true;
        context.Loop.After($"#running {activation.Address}", LongDelivery, () =>
        {
            _isTimingDelivery = false;
            if (timed == _open && timed.Ticket.IsOpen)
            {
                owner.ReportDelivery(new RunningDelivery(timed.Entry.Stamp, timed.Since));
                owner.OnInboxChanged();
            }
            else
            {
                TimeDelivery();
            }
        });
    }

    private void Close()
    {
        _open = null;
        owner.ReportDelivery(delivery: null);
    }

    private void RecordFailure(string error) =>
        Commit = new InboxCommit(context, owner, activation.Address, InboxChanges.None, _reminders)
        {
            Delivery = _open,
            Replacement =
                Redelivery.AfterFailure(_open!.Entry, error, _open.Ticket.IsFailurePermanent, owner.RetryOptions, Now),
        };

    private void OnCommitted(InboxCommit commit)
    {
        Commit = null;
        if (commit.Delivery is { } open)
        {
            _view.OnSettled(open.Entry, commit.IsEntryGone ? null : commit.Replacement);
            if (commit is { Save: not null, Replacement: { } stillOpen })
            {
                open.Entry = stillOpen;
            }
            else
            {
                Report(commit.Replacement, commit.IsEntryGone);
                Close();
            }
        }

        _view.OnSaved(commit.Save?.Changes ?? InboxChanges.None);
        _saver?.Settle(commit.Save, isWritten: true);
    }

    private void Report(StoredMessage? replacement, bool isEntryGone)
    {
        if (replacement is null)
        {
            context.Loop.Telemetry.CountCommand(Kind, "acknowledged");
            return;
        }

        if (isEntryGone)
        {
            return; // The job has logged its failure, and there is nothing to retry.
        }

        ReportFailure(context.Loop.Setting, Kind, activation.Address, replacement);
    }

    private void SetAlarm(DateTimeOffset? at)
    {
        if (at == _alarm?.At || context.Alarms is not { } alarms)
        {
            return;
        }

        if (_alarm is not null)
        {
            alarms.Remove(_alarm);
        }

        _alarm = at is null ? null : alarms.Add(at.Value, OnAlarm);
    }

    private void OnAlarm()
    {
        _alarm = null;
        owner.OnInboxChanged();
    }
}
