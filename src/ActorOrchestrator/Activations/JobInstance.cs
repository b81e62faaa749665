using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Keys;
using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Activations;

/// <summary>One run of a job: what users' code and the host share. Thread-safe.</summary>
internal sealed class JobInstance : IUntypedJob, IRetriedWork
{
    private readonly Lock _lock = new();
    private readonly OrchestratorSetting _setting;
    private readonly IActivationOwner _owner;
    private readonly FenceGate _gate;
    private readonly LossSignal _stopping;
    private readonly LossSignal _lost;
    private readonly AsyncServiceScope? _scope;
    private readonly CancellationTokenRegistration _onClosed;
    private readonly CancellationToken _hostStopping;
    private readonly Action<JobInstance> _wake;
    private volatile ByteString _value;
    private volatile ByteString _seen;
    private volatile bool _isFinished;
    private volatile bool _hasReadStopping;
    private TaskCompletionSource<IDelivery?>? _receiver;
    private IDelivery? _received;
    private LossSignal? _interruption;

    /// <param name="wake">Called on any thread when a save waits, the job has finished, or the gate has closed.
    /// </param>
    public JobInstance(
        OrchestratorSetting setting, JobAddress address, IActivationOwner owner, Action<JobInstance> wake)
    {
        _setting = setting;
        _owner = owner;
        _gate = owner.Gate;
        _wake = wake;
        Address = address;
        Id = address.Id;
        Token = owner.Token;
        Suspect = owner.Suspect;
        (_value, Checkpoint) = owner.Load();
        _seen = _value;
        _stopping = setting.NewSignal();
        _lost = setting.NewSignal();
        Saves = new SaveQueue(this, setting.Continuations);
        _scope = setting.Services?.GetService<IServiceScopeFactory>()?.CreateAsyncScope();
        _hostStopping = setting.Services?.GetService<IHostApplicationLifetime>()?.ApplicationStopping ?? default;

        // At the local deadline, without waiting for an actor: the thread pool may be full.
        _onClosed = _gate.Closed.UnsafeRegister(
            _ =>
            {
                Lose();
                Wake();
            },
            null);
    }

    public string Id { get; }

    public JobAddress Address { get; }

    public OrchestratorSetting Setting => _setting;

    public IActivationOwner Owner => _owner;

    public IdHold? Hold => (_received as ITicketed)?.Ticket.Hold;

    public SentIds? SentIds => (_received as ITicketed)?.Ticket.SentIds;

    public SaveQueue Saves { get; }

    public required bool IsActor { get; init; }

    public long Token { get; }

    public ByteString? Checkpoint { get; }

    /// <inheritdoc cref="IActivationOwner.Suspect"/>
    public ICrashSuspect? Suspect { get; }

    public ByteString Value { get => _value; set => _value = value; }

    public string MemberId => _setting.MemberId;

    public bool IsHeld => !Lost.IsCancellationRequested && _gate.IsOpen;

    public bool WasAskedToStop => _stopping.Token.IsCancellationRequested;

    public bool IsFenced => !_gate.IsOpen;

    public ByteString? LastCheckpoint => Saves.LastWritten ?? Checkpoint;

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

    /// <summary>Whether the application has begun to shut down, which is before its jobs are asked to stop.</summary>
    public bool IsHostStopping => _hostStopping.IsCancellationRequested;

    /// <summary>Whether its method waits for a delivery.</summary>
    public bool IsReceiving => Volatile.Read(ref _receiver) is not null;

    /// <summary>Whether it has said that it is done, while it had the job.</summary>
    public bool IsFinished => _isFinished;

    public ByteString ReadValue() => _seen = _value;

    /// <summary>After its end: a change that it has not looked at is still to be worked on.</summary>
    public void ForgetUnseenValue() => _value = _seen;

    public void Finish()
    {
        if (IsHeld && !_isFinished)
        {
            _isFinished = true;
            Wake();
        }
    }

    public Task SaveAsync(ByteString checkpoint) => Saves.Add(checkpoint, changes: null);

    public Task SaveAsync(ByteString? checkpoint, JobChanges changes)
    {
        InboxChanges encoded = _owner.Encode(changes);

        // A handler may set the next occurrence of a cancelled reminder after its acknowledgement, too.
        DeliveryTicket? ofMethod = IsReceiving ? null : (_received as ITicketed)?.Ticket;
        DeliveryTicket? handled = IsActor ? DeliveryTicket.OfRunningCode : ofMethod;
        if (handled is { IsSuperseded: true, ReminderName: { } name } && handled.Owner == this)
        {
            encoded = encoded.WithoutSetting(name);
        }

        return Saves.Add(checkpoint, encoded);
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

        Wake();
        return receiver.Task;
    }

    /// <summary>Makes a delivery the one that this instance may acknowledge.</summary>
    public void Adopt(DeliveryTicket ticket)
    {
        lock (_lock)
        {
            _interruption ??= _setting.NewSignal();
            ticket.Owner = this;
            ticket.OnRecalled = Wake;
            ticket.CancellationToken = Lost.IsCancellationRequested ? Lost : _interruption.Token;
        }

        Saves.OnOffered(ticket);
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

    /// <summary>Has the activation look at this instance.</summary>
    public void Wake() => _wake(this);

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
        RetriedWork.Current = this;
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
}
