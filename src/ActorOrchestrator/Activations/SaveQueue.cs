using Google.Protobuf;

namespace ActorOrchestrator.Activations;

/// <summary>The saves of one instance, from its code to the owner that commits them. Thread-safe.</summary>
/// <remarks>A save replaces the one that waits before it, unless both change inboxes.</remarks>
internal sealed class SaveQueue(JobInstance instance, TaskCreationOptions continuations)
{
    private const int MaxWaiting = 1_000;

    private readonly Lock _lock = new();
    private readonly List<PendingSave> _waiting = [];
    private volatile PendingSave? _first;
    private volatile ByteString? _lastWritten;
    private PendingSave? _taken;
    private DeliveryTicket? _offered;

    public bool HasSave => _first is not null;

    /// <summary>Whether the next save changes inboxes.</summary>
    public bool HasChanges => _first is { ChangesInboxes: true };

    /// <summary>Null if the instance has not stored a checkpoint.</summary>
    public ByteString? LastWritten => _lastWritten;

    /// <returns>Completes when the save, or one that has replaced it, is committed.</returns>
    public Task Add(ByteString? checkpoint, InboxChanges? changes)
    {
        PendingSave save;
        bool isFirst;
        lock (_lock)
        {
            if (!instance.IsHeld)
            {
                return Task.FromException(LostException());
            }

            isFirst = _waiting.Count == 0;
            bool replacesLast = !isFirst && (_waiting[^1].Changes is null || changes is null);
            if (!replacesLast && _waiting.Count > MaxWaiting)
            {
                throw new JobException(
                    "AO-JOB-0302", $"{MaxWaiting} saves of {instance.Address} are waiting. Await them.");
            }

            Acknowledge(changes?.Acknowledged);
            DeliveryTicket? delivery = changes?.Acknowledged ?? DeliveryOfCaller();
            if (replacesLast)
            {
                PendingSave last = _waiting[^1];
                save = new PendingSave(
                    checkpoint ?? last.Checkpoint, changes ?? last.Changes, delivery ?? last.Delivery, last.Done);
                _waiting[^1] = save;
            }
            else
            {
                save = new PendingSave(checkpoint, changes, delivery, new TaskCompletionSource(continuations));
                _waiting.Add(save);
            }

            RecallChangedReminder(save);
            _first = _waiting[0];
        }

        if (isFirst || changes is not null || save.Delivery is not null)
        {
            instance.Wake();
        }

        return save.Done.Task;
    }

    /// <summary>From now on, saves may belong to this delivery.</summary>
    public void OnOffered(DeliveryTicket ticket)
    {
        lock (_lock)
        {
            _offered = ticket;
            if (ticket.ReminderName is not null)
            {
                Array.ForEach([_taken, .. _waiting], RecallChangedReminder);
            }
        }
    }

    /// <summary>The next save; null if none waits. The caller must settle it.</summary>
    public PendingSave? Take()
    {
        lock (_lock)
        {
            if (_first is not { } save)
            {
                return null;
            }

            _waiting.RemoveAt(0);
            _first = _waiting.Count > 0 ? _waiting[0] : null;
            _taken = save;
            return save;
        }
    }

    /// <summary>The next save, unless it changes inboxes.</summary>
    public PendingSave? TakeCheckpointOnly()
    {
        lock (_lock)
        {
            return HasChanges ? null : Take();
        }
    }

    public void Settle(PendingSave? save, bool isWritten)
    {
        if (save is null)
        {
            return;
        }

        if (ReferenceEquals(save, _taken))
        {
            _taken = null;
        }

        if (isWritten)
        {
            _lastWritten = save.Checkpoint ?? _lastWritten;
            save.Done.TrySetResult();
        }
        else
        {
            save.Done.TrySetException(LostException());
        }
    }

    /// <summary>Fails the saves that wait, after the instance was lost. None of them is written.</summary>
    public void DropAll()
    {
        while (Take() is { } save)
        {
            save.Changes?.Acknowledged?.RevokeAcknowledgement();
            Settle(save, isWritten: false);
        }
    }

    /// <summary>Ends the waiting for saves that etcd has not answered. They may still be written.</summary>
    public void StopWaiting()
    {
        PendingSave?[] unanswered;
        lock (_lock)
        {
            unanswered = [_taken, .. _waiting];
        }

        Array.ForEach(unanswered, save => save?.Done.TrySetException(LostException()));
    }

    // A save of unknown origin counts. That may make a needless dead letter, but never applies a command twice.
    private DeliveryTicket? DeliveryOfCaller()
    {
        bool isOfOtherWork = instance.IsActor && DeliveryTicket.OfRunningCode is { } origin && origin != _offered;
        return _offered is { IsOpen: true } && !isOfOtherWork ? _offered : null;
    }

    // The reminder may be in the actor's queue, behind the handler that cancels it.
    private void RecallChangedReminder(PendingSave? save)
    {
        if (_offered?.ReminderName is { } name && save is { Changes: { } changes, Done.Task.IsCompleted: false }
            && changes.ChangesReminder(name))
        {
            _offered.TryRecall();
        }
    }

    private void Acknowledge(DeliveryTicket? ticket)
    {
        if (ticket is not null && !(ReferenceEquals(ticket.Owner, instance) && ticket.TryAcknowledge()))
        {
            throw new InvalidOperationException(
                $"The delivery {ticket.Id} was acknowledged before, or another instance has received it.");
        }
    }

    private OperationCanceledException LostException() =>
        new($"AO-JOB-0310  This instance of {instance.Id} has lost its job, and cannot save any more.", instance.Lost);
}

/// <summary>A checkpoint, changes of inboxes, or both.</summary>
/// <param name="Delivery">The one that it acknowledges, or whose handler has made it; null if there is none.</param>
/// <param name="Done">For all who wait for this save, or for one that it has replaced.</param>
internal sealed record PendingSave(
    ByteString? Checkpoint, InboxChanges? Changes, DeliveryTicket? Delivery, TaskCompletionSource Done)
{
    public bool ChangesInboxes => Changes is not null || Delivery is not null;
}
