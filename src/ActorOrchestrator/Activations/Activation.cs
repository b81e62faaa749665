using ActorOrchestrator.Context;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Runtime;
using Google.Protobuf;

namespace ActorOrchestrator.Activations;

/// <summary>Runs the instances of one job, one after the other, and passes them its messages.</summary>
/// <remarks>An instance ends in steps: it is asked; after its timeout it is lost; a moment later it is stuck. It counts
/// as running until its code has ended and its services are disposed of.</remarks>
internal sealed class Activation(ActivationTable table, JobKind kind, JobAddress address, IActivationOwner owner)
{
    // Code that observes Lost needs a moment to return.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    private IJobActor? _actor;
    private object _stopMessage = kind.Options.StopMessage;

    // Counts the losses of the job, so that a message accepted before one is not delivered after it.
    private int _losses;
    private int _lossesAtStart;
    private TimeSpan _creditedQueueTime;
    private Exception? _abortedBy;
    private DeliveryMonitor? _deliveries;

    public JobKind Kind => kind;

    public JobAddress Address => address;

    public ActivationState State { get; private set => field = field.TransitionTo(value); }

    public JobMailbox Mailbox { get; } = new();

    public FailureTracker Failures { get; } = new(table.Loop, kind, address, owner);

    public DeliveryMonitor Deliveries => _deliveries ??= new DeliveryMonitor(Loop, this);

    /// <summary>The one that runs, or that ran last: its save may still wait.</summary>
    public JobInstance? Instance { get; private set; }

    public bool IsIdle => State is ActivationState.Idle;

    /// <summary>Whether an instance runs, and was not asked to end.</summary>
    public bool IsRunning => State is ActivationState.Running && Instance!.IsHeld;

    /// <summary>Whether the last instance has said that the job is done.</summary>
    public bool HasFinished { get; set; }

    private LoopContext Loop => table.Loop;

    public void Start()
    {
        State = ActivationState.Running;
        var instance = new JobInstance(Loop.Setting, address, owner, changed => Loop.Later(() => Wake(changed)))
        {
            IsActor = kind.IsActor,
        };
        Instance = instance;
        HasFinished = false;
        Mailbox.IsSuspended = false;
        _lossesAtStart = _losses;
        Failures.OnStarted();
        table.Running[address] = this;
        table.OnStarted?.Invoke(address);
        Loop.Telemetry.Started(kind.Name, address, instance.Token);
        if (!kind.IsActor)
        {
            _ = instance.RunAsync(kind, fault => Loop.Later(() => OnEnded(fault, FailureResponse.RestartWithBackoff)));
            return;
        }

        var spec = new JobActorSpec(kind, () => kind.Bind(instance), Mailbox, Loop.Telemetry.Activities)
        {
            OnResumed = fault => Loop.Later(() => Failures.OnResumed(fault)),
        };
        _actor = (IJobActor)Loop.Start(address, spec, ended => OnEnded(ended.Cause, ended.Response));
        Array.ForEach(Mailbox.ToArray(), _actor.Offer);
    }

    /// <summary>Asks the instance to end, unless it was asked before.</summary>
    /// <remarks>The actor works on its accepted messages for half of the time. The rest of the time is for the handler
    /// that is running then and for the stop message. The next instance gets the remaining messages.</remarks>
    /// <param name="timeout">How long it may take.</param>
    /// <param name="message">Null for the stop message of the kind.</param>
    public void Stop(TimeSpan timeout, object? message = null)
    {
        if (State is not ActivationState.Running)
        {
            return;
        }

        State = ActivationState.Draining;
        _stopMessage = message ?? kind.Options.StopMessage;
        _creditedQueueTime = owner.QueueTime;
        table.Stopping.Add(this);
        RemindExcludingQueueTime(timeout / 2, () =>
        {
            Mailbox.IsSuspended = true;
            Instance!.InterruptDelivery();
            AskIfDelivered();
            RemindExcludingQueueTime(timeout / 4, () =>
            {
                table.HasStoppedHolding |= table.IsDraining;
                RemindExcludingQueueTime(timeout / 4, () => OnStopTimedOut(timeout));
            });
        });
        AskIfDelivered();
    }

    /// <summary>Continues a stop that waits for accepted messages, or for an acknowledgement.</summary>
    public void AskIfDelivered()
    {
        if (State is not ActivationState.Draining || Mailbox.HasReservations)
        {
            return;
        }

        // A delivery that is acknowledged in a later message may be half applied, and the stop handler may save.
        bool awaitsDelivery = kind.IsActor && _deliveries is { HasPending: true } && !Mailbox.IsSuspended;
        Instance!.AskToStop();
        if (!awaitsDelivery)
        {
            State = ActivationState.Stopping;
            _actor?.Deliver(_stopMessage);
        }
    }

    /// <summary>If the instance is stopping, it begins no further message, and leaves them to the next one.</summary>
    public void SkipBacklog() => Mailbox.IsSuspended |= State.IsStoppingGracefully();

    /// <summary>Ends the instance at once, since another process may have the job.</summary>
    public void Lose()
    {
        Mailbox.IsSuspended = true;
        _losses++;
        Instance?.Lose();
        Instance?.Saves.DropAll();
        DiscardAsLost(Mailbox.TakeAll());
        if (State.RunsCode())
        {
            CutOff();
        }
    }

    /// <summary>Ends an instance whose state in memory may have what is not stored, without letting it save. It counts
    /// as a failure. The job stays here, and keeps its messages.</summary>
    public void Abort(Exception cause)
    {
        Instance!.Lose();
        Instance.Saves.DropAll();
        if (State.IsActive())
        {
            State = ActivationState.Aborting;
            _abortedBy = cause;
            Mailbox.IsSuspended = true;
            _actor?.StopAfterHandler();
            Remind(kind.Options.StopTimeout + Grace, OnStuck);
        }
    }

    /// <summary>A save will never be committed, and later ones of its instance may build on it.</summary>
    public void RefuseSave(PendingSave save, JobException refusal)
    {
        save.Changes?.Acknowledged?.RevokeAcknowledgement();
        if (save.Changes is { ContinueOnRefusal: true } && State.RunsCode() && !Instance!.Saves.HasSave)
        {
            // Its handler may have returned without awaiting the save.
            save.Changes.Acknowledged?.OnLeftOpen?.Invoke();
            save.Done.TrySetException(refusal);
            return;
        }

        save.Delivery?.IsAtFault = true;
        Abort(refusal);
        if (!State.RunsCode())
        {
            // The instance has ended without awaiting its saves.
            _deliveries?.OnInstanceEnded(refusal, isOfUnknownOrigin: false);
            Loop.Telemetry.Failed(refusal.Code, address, refusal);
        }

        save.Done.TrySetException(refusal);
    }

    /// <summary>The host has ended. Its carrier stops the instance's actor.</summary>
    public void Abandon()
    {
        Loop.Setting.Jobs.Clear("AO-JOB-0311", address);
        Loop.Setting.Jobs.Clear("AO-JOB-0312", address);
        Loop.Telemetry.Ended(kind.Name, address, "lost");
        DiscardAsLost(Mailbox.TakeAll());
        Instance!.Lose();
        Instance.Saves.DropAll();
        if (_actor is null)
        {
            DisposeServices();
        }
        else
        {
            _actor.WhenEnded(DisposeServices);
        }

        void DisposeServices() => _ = Instance.EndAsync(thrown =>
        {
            if (thrown is not null)
            {
                Loop.Telemetry.Failed("AO-JOB-0311", address, thrown);
            }
        });
    }

    public void Change(ByteString value)
    {
        Instance!.Value = value;
        _actor?.Deliver(new JobChanged());
    }

    /// <summary>Adds a message to the mailbox, whether or not an instance runs.</summary>
    public void Accept(JobMessage message)
    {
        Mailbox.Add(message);
        if (State is ActivationState.Running or ActivationState.Draining)
        {
            _actor?.Offer(message);
        }
    }

    /// <summary>Keeps room for a message until its receipt is committed. A graceful stop waits for that.</summary>
    /// <returns>Called once, with whether the sender has been told that the message is accepted.</returns>
    public Action<bool> Reserve(JobMessage message)
    {
        int losses = _losses;
        Mailbox.Reserve(message);
        return isAccepted =>
        {
            Mailbox.EndReservation(message);
            if (isAccepted && losses == _losses)
            {
                Accept(message);
            }
            else if (isAccepted)
            {
                DiscardAsLost([message]);
            }

            AskIfDelivered();
            if (IsIdle)
            {
                owner.OnActivationChanged();
            }
        };
    }

    /// <summary>Reports accepted messages that will never be handled: to their senders, or else in the log.</summary>
    public void Discard(IReadOnlyCollection<JobMessage> messages, string why)
    {
        var failure = new MessageFailure(
            MessageFailure.Undelivered, $"The message for {address} was not delivered: {why}.");
        foreach (JobMessage message in messages)
        {
            message.Reply?.Invoke(failure);
        }

        if (messages.Count(message => message.Reply is null) is > 0 and var unheard)
        {
            Loop.Telemetry.MessagesDropped("AO-JOB-0321", unheard, address, why);
        }
    }

    private void DiscardAsLost(JobMessage[] messages)
    {
        if (messages.Length > 0)
        {
            Discard(messages, "its process has lost the job");
        }
    }

    private void Wake(JobInstance instance)
    {
        if (ReferenceEquals(instance, Instance) && instance.IsFenced)
        {
            Lose();
        }
        else if (ReferenceEquals(instance, Instance) && instance.IsFinished)
        {
            Stop(kind.Options.StopTimeout);
        }

        AskIfDelivered();
        owner.OnActivationChanged();
    }

    private void OnStopTimedOut(TimeSpan timeout)
    {
        Loop.Telemetry.StopTimedOut("AO-JOB-0310", address, timeout);
        Instance!.Lose();
        Instance.Saves.StopWaiting();
        CutOff();
    }

    private void CutOff()
    {
        table.IsCutOff |= table.IsDraining;
        if (State is not ActivationState.Aborting)
        {
            State = ActivationState.Aborting;
            _actor?.StopAfterHandler();
            Remind(Grace, OnStuck);
        }
    }

    private void OnStuck()
    {
        Failures.OnStuck();
        Loop.Telemetry.Stuck("AO-JOB-0312", address);
        Loop.Setting.Jobs.Set("AO-JOB-0312", address, $"{address} was asked to stop, and does not end", isFatal: true);
    }

    private void OnEnded(Exception? thrown, FailureResponse ofSupervisor)
    {
        JobInstance instance = Instance!;
        var end = new InstanceEnd(kind, thrown)
        {
            WasHeld = instance.IsHeld,
            WasAskedToStop = instance.WasAskedToStop,
            HasCalledFinish = instance.IsFinished,
            HasReadStopping = instance.HasReadStopping,
            AbortedBy = _abortedBy,
        };

        // From here on no save is accepted, which could no longer be attributed to the delivery that ends below.
        instance.Lose();
        if (end.IsFinishedByReturn)
        {
            ReportIfFinishedByShutdown();
        }

        Exception? fault = end.FindFault();
        bool hasDeliveryFailed = _deliveries?.OnInstanceEnded(fault, end.IsOfUnknownOrigin) ?? false;
        FailureResponse? response = end.ChooseResponse(ofSupervisor, hasDeliveryFailed);
        State = ActivationState.Disposing;
        _actor = null;
        _abortedBy = null;
        instance.ForgetUnseenValue();
        Remind(kind.Options.StopTimeout + Grace, OnStuck);
        _ = instance.EndAsync(ofServices => Loop.Later(() => OnDisposed(end, fault ?? ofServices, response)));
    }

    private void ReportIfFinishedByShutdown()
    {
        bool isShuttingDown = Instance!.IsHostStopping || table.IsDraining;
        if (isShuttingDown && kind.Options.Lifetime is null && kind.Options.Declared.ContainsKey(Instance.Id))
        {
            Loop.Telemetry.FinishedByShutdown("AO-JOB-0319", address);
        }
    }

    private void OnDisposed(InstanceEnd end, Exception? fault, FailureResponse? response)
    {
        State = ActivationState.Idle;
        HasFinished = end.IsFinished;
        table.Running.Remove(address);
        table.Stopping.Remove(this);
        Loop.Forget(address);
        Loop.Setting.Jobs.Clear("AO-JOB-0312", address);
        Loop.Telemetry.Ended(kind.Name, address, (fault, end.WasHeld) switch
        {
            (not null, _) => "failed",
            (_, false) => "lost",
            _ => HasFinished ? "finished" : "stopped",
        });
        if (_losses != _lossesAtStart)
        {
            // The actor's stash has come back since the loss.
            DiscardAsLost(Mailbox.TakeAll());
        }

        Failures.OnEnded(fault, response, end.IsFinished);
        owner.OnActivationChanged();
    }

    // An instance is not late because its saves have waited for those of other jobs.
    private void RemindExcludingQueueTime(TimeSpan after, Action action) => Remind(after, () =>
    {
        TimeSpan credit = owner.QueueTime - _creditedQueueTime;
        _creditedQueueTime += credit;
        if (credit > TimeSpan.Zero)
        {
            RemindExcludingQueueTime(credit, action);
        }
        else
        {
            action();
        }
    });

    // An instance has one timer: each state replaces that of the one before.
    private void Remind(TimeSpan after, Action action)
    {
        ActivationState state = State;
        JobInstance? instance = Instance;
        Loop.After(address, after, () =>
        {
            bool isSameStop = state.IsStoppingGracefully() && State.IsStoppingGracefully();
            if (ReferenceEquals(instance, Instance) && (state == State || isSameStop))
            {
                action();
                owner.OnActivationChanged();
            }
        });
    }
}
