using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Activations;

/// <summary>One run of a job: what users' code and the host share. Thread-safe.</summary>
internal sealed class JobInstance : IUntypedJob
{
    private const int MaxWaitingSaves = 1_000;

    private readonly Lock _lock = new();
    private readonly OrchestratorSetting _setting;
    private readonly FenceGate _gate;
    private readonly LossSignal _stopping;
    private readonly LossSignal _lost;
    private readonly AsyncServiceScope? _scope;
    private readonly CancellationTokenRegistration _onClosed;
    private readonly CancellationToken _hostStopping;
    private readonly Action _wake;
    private volatile ByteString _value;
    private volatile ByteString _seen;
    private volatile bool _isFinished;
    private volatile bool _hasReadStopping;
    private volatile ByteString? _saved;
    private PendingSave? _pending;
    private PendingSave? _taken;

    // Saves with changes cannot be merged, so those behind the first one wait here.
    private LinkedList<PendingSave>? _later;
    private TaskCompletionSource<IDelivery?>? _receiver;
    private IDelivery? _received;
    private DeliveryTicket? _offered;
    private LossSignal? _interruption;

    /// <param name="setting">Of the orchestrator.</param>
    /// <param name="gate">Of the session or the tenure.</param>
    /// <param name="value">Of the job.</param>
    /// <param name="wake">Called on any thread when a save waits, the job has finished, or the gate has closed.
    /// </param>
    public JobInstance(OrchestratorSetting setting, FenceGate gate, ByteString value, Action wake)
    {
        (_setting, _gate, _value, _seen, _wake) = (setting, gate, value, value, wake);
        (_stopping, _lost) = (setting.NewSignal(), setting.NewSignal());
        _scope = setting.Services?.GetService<IServiceScopeFactory>()?.CreateAsyncScope();
        _hostStopping = setting.Services?.GetService<IHostApplicationLifetime>()?.ApplicationStopping ?? default;

        // At the local deadline, without waiting for an actor: the thread pool may be full.
        _onClosed = gate.Closed.UnsafeRegister(
            _ =>
            {
                Lose();
                wake();
            },
            null);
    }

    public required string Id { get; init; }

    /// <summary>The job's path, or the name of the leader's actor.</summary>
    public required string Address { get; init; }

    public required bool IsActor { get; init; }

    public required long Token { get; init; }

    public required ByteString? Checkpoint { get; init; }

    public ByteString Value { get => _value; set => _value = value; }

    public string MemberId => _setting.MemberId;

    public bool IsHeld => !Lost.IsCancellationRequested && _gate.IsOpen;

    public bool WasAskedToStop => _stopping.Token.IsCancellationRequested;

    public bool IsFenced => !_gate.IsOpen;

    public ByteString? LastCheckpoint => _saved ?? Checkpoint;

    /// <summary>Whether the job's code can notice a request to stop.</summary>
    public bool HasReadStopping => _hasReadStopping;

    public CancellationToken Stopping
    {
        get
        {
            _hasReadStopping = true;
            return _stopping.Token;
        }
    }

    public CancellationToken Lost => _lost.Token;

    public IServiceProvider Services => _scope?.ServiceProvider ?? _setting.Services ?? ActorProducer.NoServices;

    public TimeProvider Time => _setting.Time;

    public bool HasSave => Volatile.Read(ref _pending) is not null;

    /// <summary>Whether the next save changes inboxes.</summary>
    public bool HasChanges
    {
        get
        {
            lock (_lock)
            {
                return _pending is { Changes: not null } or { Delivery: not null };
            }
        }
    }

    /// <summary>Whether the application has begun to shut down, which is before its jobs are asked to stop.</summary>
    public bool IsHostStopping => _hostStopping.IsCancellationRequested;

    /// <summary>Whether its method waits for a delivery.</summary>
    public bool IsReceiving => Volatile.Read(ref _receiver) is not null;

    /// <summary>Whether it has said that it is done, while it had the job.</summary>
    public bool IsFinished => _isFinished;

    public ByteString ReadValue() => _seen = _value;

    public void ReportPossibleRename(string what, JsonLoss rename) =>
        _setting.Telemetry.Jobs.MemberDefaulted("AO-JOB-0303", what, Address, rename.ToString());

    /// <summary>After its end: a change that it has not looked at is still to be worked on.</summary>
    public void ForgetUnseenValue() => _value = _seen;

    public void Finish()
    {
        if (IsHeld && !_isFinished)
        {
            _isFinished = true;
            _wake();
        }
    }

    public Task SaveAsync(ByteString checkpoint) => AddSave(checkpoint, changes: null);

    public Task SaveAsync(ByteString? checkpoint, JobChanges changes)
    {
        var encoded = InboxChanges.Of(
            changes, Address, _setting.Options.Jobs, _setting.Envelopes, _setting.Encoder, Time.GetUtcNow());

        // A handler may set the next occurrence of a cancelled reminder after its acknowledgement, too.
        DeliveryTicket? ofMethod = IsReceiving ? null : (_received as ITicketed)?.Ticket;
        DeliveryTicket? handled = IsActor ? DeliveryTicket.OfRunningCode : ofMethod;
        if (handled is { IsSuperseded: true, ReminderName: { } name } && handled.Owner == this)
        {
            encoded = encoded.WithoutSetting(name);
        }

        return AddSave(checkpoint, encoded);
    }

    public Task<IDelivery?> ReceiveAsync()
    {
        var receiver = new TaskCompletionSource<IDelivery?>(_setting.Continuations);
        CancellationToken stopping = Stopping;
        if (IsActor || Interlocked.CompareExchange(ref _receiver, receiver, null) is not null)
        {
            throw new InvalidOperationException(IsActor
                ? "An actor gets its durable messages as Delivery<T>, and does not call job.ReceiveAsync."
                : "Another call of job.ReceiveAsync is waiting. A job gets one delivery at a time.");
        }

        if (_received is not null)
        {
            DeliveryTicket.Of(_received).OnHandlerLeft();
        }

        if (stopping.IsCancellationRequested)
        {
            Offer(delivery: null);
        }

        _wake();
        return receiver.Task;
    }

    /// <summary>Makes a delivery the one that this instance may acknowledge.</summary>
    public void Adopt(DeliveryTicket ticket)
    {
        lock (_lock)
        {
            _offered = ticket;
            _interruption ??= _setting.NewSignal();
            ticket.Owner = this;
            ticket.OnRecalled = _wake;
            ticket.CancellationToken = Lost.IsCancellationRequested ? Lost : _interruption.Token;
            if (ticket.ReminderName is not null)
            {
                Array.ForEach([_taken, _pending, .. _later ?? []], RecallChangedReminder);
            }
        }
    }

    /// <summary>Fires the token of the deliveries so far. Later ones get a new token.</summary>
    public void InterruptDelivery()
    {
        LossSignal? interruption;
        lock (_lock)
        {
            interruption = _interruption;
            _interruption = null;
        }

        interruption?.Fire(isUrgent: false);
    }

    /// <summary>Ends the wait of its method, if that waits.</summary>
    public void Offer(IDelivery? delivery)
    {
        if (delivery is not null && !DeliveryTicket.Of(delivery).TryEnterHandler())
        {
            return;
        }

        if (Interlocked.Exchange(ref _receiver, null) is { } receiver)
        {
            _received = delivery;
            receiver.SetResult(delivery);
        }
    }

    /// <summary>The next save; null if none waits. Whoever takes it settles it.</summary>
    public PendingSave? TakeSave()
    {
        lock (_lock)
        {
            (PendingSave? save, _pending) = (_pending, _later?.First?.Value);
            if (_pending is not null)
            {
                _later!.RemoveFirst();
            }

            _taken = save ?? _taken;
            return save;
        }
    }

    /// <summary>The next save, unless it has changes.</summary>
    public PendingSave? TakePlainSave()
    {
        lock (_lock)
        {
            return HasChanges ? null : TakeSave();
        }
    }

    /// <summary>Fails the saves that wait, after <see cref="Lose"/>. None of them is written.</summary>
    public void DropSaves()
    {
        while (TakeSave() is { } save)
        {
            save.Changes?.Acknowledged?.RevokeAcknowledgement();
            Settle(save, isWritten: false);
        }
    }

    public void Settle(PendingSave? save, bool isWritten)
    {
        _taken = ReferenceEquals(save, _taken) ? null : _taken;
        if (isWritten)
        {
            _saved = save?.Checkpoint ?? _saved;
            save?.Done.TrySetResult();
        }
        else
        {
            save?.Done.TrySetException(LostException());
        }
    }

    /// <summary>Ends the waiting for saves that etcd has not answered. They may still be written.</summary>
    public void StopWaitingForSaves()
    {
        PendingSave?[] waiting;
        lock (_lock)
        {
            waiting = [_taken, _pending, .. _later ?? []];
        }

        Array.ForEach(waiting, save => save?.Done.TrySetException(LostException()));
    }

    public void AskToStop()
    {
        _stopping.Fire(isUrgent: false);
        Offer(delivery: null);
    }

    // A thread for each of thousands of jobs is too much. The tokens say so at once; their listeners run on the pool.
    public void Lose()
    {
        _lost.Fire(isUrgent: false);
        InterruptDelivery();
        AskToStop();
    }

    /// <summary>Runs a job that is a method.</summary>
    /// <param name="kind">Has the method.</param>
    /// <param name="onEnded">Told what it threw, on any thread.</param>
    public async Task RunAsync(JobKind kind, Action<Exception?> onEnded)
    {
        await _setting.LeaveLoop();
        Exception? fault = await CatchAsync(() => kind.Method!(kind.Bind(this))).ConfigureAwait(false);
        bool isInterrupted = fault is OperationCanceledException
            || (fault is null && kind.Options.Lifetime is JobLifetime.Continuous);
        if (isInterrupted && IsHostStopping)
        {
            // It has obeyed the host's token. That is no failure, and a new instance would only end again.
            _stopping.Token.UnsafeRegister(_ => onEnded(fault), state: null);
        }
        else
        {
            onEnded(fault);
        }
    }

    /// <summary>Cancels what the instance has left running, and disposes of its services.</summary>
    /// <param name="onDisposed">Told what they threw, on any thread.</param>
    public async Task EndAsync(Action<Exception?> onDisposed)
    {
        _onClosed.Unregister();
        Lose();
        await _setting.LeaveLoop();
        onDisposed(await CatchAsync(() => _scope?.DisposeAsync().AsTask() ?? Task.CompletedTask).ConfigureAwait(false));
    }

    private static async Task<Exception?> CatchAsync(Func<Task> run)
    {
        try
        {
            await run().ConfigureAwait(false);
            return null;
        }
        catch (Exception fault)
        {
            return fault;
        }
    }

    private Task AddSave(ByteString? checkpoint, InboxChanges? changes)
    {
        PendingSave save;
        bool isFirst;
        lock (_lock)
        {
            if (!IsHeld)
            {
                return Task.FromException(LostException());
            }

            PendingSave? last = _later?.Last?.Value ?? _pending;
            bool isMerged = last is not null && (last.Changes is null || changes is null);
            if (!isMerged && _later?.Count >= MaxWaitingSaves)
            {
                throw new JobException("AO-JOB-0302", $"{MaxWaitingSaves} saves of {Address} are waiting. Await them.");
            }

            Acknowledge(changes?.Acknowledged);
            isFirst = last is null;
            save = isMerged
                ? new PendingSave(checkpoint ?? last!.Checkpoint, changes ?? last!.Changes, last!.Done)
                : new PendingSave(checkpoint, changes, new TaskCompletionSource(_setting.Continuations));
            save.Delivery = changes?.Acknowledged ?? DeliveryOfCaller() ?? (isMerged ? last!.Delivery : null);
            RecallChangedReminder(save);
            if (isFirst || (isMerged && ReferenceEquals(last, _pending)))
            {
                _pending = save;
            }
            else if (isMerged)
            {
                _later!.Last!.Value = save;
            }
            else
            {
                (_later ??= []).AddLast(save);
            }
        }

        if (isFirst || changes is not null || save.Delivery is not null)
        {
            _wake();
        }

        return save.Done.Task;
    }

    // A save of unknown origin counts. That may make a needless dead letter, but never applies a command twice.
    private DeliveryTicket? DeliveryOfCaller()
    {
        bool isOfOtherWork = IsActor && DeliveryTicket.OfRunningCode is { } origin && origin != _offered;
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
        if (ticket is not null && !(ReferenceEquals(ticket.Owner, this) && ticket.TryAcknowledge()))
        {
            throw new InvalidOperationException(
                $"The delivery {ticket.Id} was acknowledged before, or another instance has received it.");
        }
    }

    private OperationCanceledException LostException() =>
        new($"AO-JOB-0310  This instance of {Id} has lost its job, and cannot save any more.", Lost);

    /// <summary>A checkpoint, changes of inboxes or both, and all who wait for it or for one that it has replaced.
    /// </summary>
    public sealed record PendingSave(ByteString? Checkpoint, InboxChanges? Changes, TaskCompletionSource Done)
    {
        /// <summary>The delivery that it acknowledges, or whose handler has made it; null if there is none.</summary>
        public DeliveryTicket? Delivery { get; set; }
    }
}
