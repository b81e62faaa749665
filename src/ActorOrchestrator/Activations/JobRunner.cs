using ActorOrchestrator.Campaign;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Jobs.Ownership;
using ActorOrchestrator.Runtime;
using Google.Protobuf;

namespace ActorOrchestrator.Activations;

/// <summary>Runs the instances of one job or leader's actor, one after the other, and passes them its messages.
/// </summary>
/// <remarks>An instance ends in steps: it is asked; after its timeout it is lost; a moment later it is stuck. It counts
/// as running until its code has ended and its services are disposed of.</remarks>
/// <param name="host">Of the process.</param>
/// <param name="kind">What runs.</param>
/// <param name="address">The job's path, or the name of the leader's actor.</param>
/// <param name="onChanged">Called whenever one of the properties may have changed.</param>
internal sealed class JobRunner(JobHost host, JobKind kind, string address, Action onChanged)
{
    // Code that observes Lost needs a moment to return.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    private Phase _phase;
    private IGuest? _actor;
    private object _stopMessage = kind.Options.StopMessage;

    // Counts the losses of the job, so that a message accepted before one is not delivered after it.
    private int _losses;
    private bool _isLost;
    private Exception? _abortedBy;
    private JobDeliveries? _deliveries;

    private enum Phase
    {
        Idle,
        Running,

        /// <summary>It is asked to stop as soon as it has got the messages that were taken for it.</summary>
        Closing,
        Asked,
        Lost,
        Disposing,
    }

    public JobKind Kind => kind;

    public string Address => address;

    public JobMailbox Mailbox { get; } = new();

    public JobFailures Failures { get; } = new(host, kind, address, onChanged);

    public JobDeliveries Deliveries => _deliveries ??= new JobDeliveries(host, this);

    /// <summary>The one that runs, or that ran last: its save may still wait.</summary>
    public JobInstance? Instance { get; private set; }

    public bool IsIdle => _phase is Phase.Idle;

    /// <summary>Whether an instance runs, and was not asked to end.</summary>
    public bool IsRunning => _phase is Phase.Running && Instance!.IsHeld;

    /// <summary>While it is set, new messages stay with their senders, so that they cannot overtake a backlog.
    /// </summary>
    public bool AwaitsBacklog { get; set; }

    public bool TakesMessages => IsRunning && !AwaitsBacklog;

    /// <summary>Whether the last instance has said that the job is done.</summary>
    public bool HasFinished { get; set; }

    private bool IsLeaderActor => !address.Contains('/', StringComparison.Ordinal);

    public void Start(FenceGate gate, long token, ByteString value, ByteString? checkpoint)
    {
        JobInstance? instance = null;
        Instance = instance = new JobInstance(host.Setting, gate, value, () => host.Later(() => Wake(instance!)))
        {
            Id = IsLeaderActor ? address : JobKeys.IdOf(address),
            Address = address,
            IsActor = kind.IsActor,
            Token = token,
            Checkpoint = checkpoint,
        };
        (_phase, HasFinished, _isLost, Mailbox.IsSuspended) = (Phase.Running, false, false, false);
        Failures.OnStarted();
        host.Running[address] = this;
        host.Telemetry.Started(kind.Name, address, token);
        if (!kind.IsActor)
        {
            _ = instance.RunAsync(kind, fault => host.Later(() => OnEnded(fault, FailureResponse.RestartWithBackoff)));
            return;
        }

        var spec = new JobActorSpec(kind, () => kind.Bind(instance), Mailbox, host.Telemetry.Activities)
        {
            OnResumed = fault => host.Later(() => Failures.OnResumed(fault)),
        };
        _actor = (IGuest)host.Start(address, spec, ended => OnEnded(ended.Cause, ended.Response));
        Array.ForEach(Mailbox.ToArray(), _actor.Offer);
    }

    /// <summary>Asks the instance to end, unless it was asked before.</summary>
    /// <remarks>The actor works on its accepted messages for half of the time. The rest of the time is for the handler
    /// that is running then and for the stop message. The next instance gets the remaining messages.</remarks>
    /// <param name="timeout">How long it may take.</param>
    /// <param name="message">Null for the stop message of the kind.</param>
    public void Stop(TimeSpan timeout, object? message = null)
    {
        if (_phase is not Phase.Running)
        {
            return;
        }

        (_phase, _stopMessage) = (Phase.Closing, message ?? kind.Options.StopMessage);
        Remind(timeout / 2, () =>
        {
            Mailbox.IsSuspended = true;
            Instance!.InterruptDelivery();
            AskIfDelivered();
            Remind(timeout / 4, () =>
            {
                host.HasStoppedHolding |= host.IsDraining;
                Remind(timeout / 4, () => OnStopTimedOut(timeout));
            });
        });
        AskIfDelivered();
    }

    /// <summary>Continues a stop that waits for accepted messages, or for an acknowledgement.</summary>
    public void AskIfDelivered()
    {
        if (_phase is not Phase.Closing || Mailbox.HasReservations)
        {
            return;
        }

        // A delivery that is acknowledged in a later message may be half applied, and the stop handler may save.
        bool awaitsDelivery = kind.IsActor && _deliveries is { HasPending: true } && !Mailbox.IsSuspended;
        _phase = awaitsDelivery ? Phase.Closing : Phase.Asked;
        Instance!.AskToStop();
        if (!awaitsDelivery)
        {
            _actor?.Deliver(_stopMessage);
        }
    }

    /// <summary>If the instance is stopping, it begins no further message, and leaves them to the next one.</summary>
    public void SkipBacklog() => Mailbox.IsSuspended |= _phase is Phase.Closing or Phase.Asked;

    /// <summary>Ends the instance at once, since another process may have the job.</summary>
    public void Lose()
    {
        (_isLost, Mailbox.IsSuspended) = (true, true);
        _losses++;
        Instance?.Lose();
        Instance?.DropSaves();
        DiscardAsLost(Mailbox.TakeAll());
        if (_phase is not (Phase.Idle or Phase.Disposing))
        {
            CutOff();
        }
    }

    /// <summary>Ends an instance whose state in memory may have what is not stored, without letting it save. It counts
    /// as a failure. The job stays here, and keeps its messages.</summary>
    public void Abort(Exception cause)
    {
        Instance!.Lose();
        Instance.DropSaves();
        if (_phase is Phase.Running or Phase.Closing or Phase.Asked)
        {
            (_phase, _abortedBy, Mailbox.IsSuspended) = (Phase.Lost, cause, true);
            _actor?.StopAfterHandler();
            Remind(kind.Options.StopTimeout + Grace, OnStuck);
        }
    }

    /// <summary>A save will never be committed, and later ones of its instance may build on it.</summary>
    public void RefuseSave(JobInstance.PendingSave save, JobException refusal)
    {
        save.Changes?.Acknowledged?.RevokeAcknowledgement();
        if (save.Changes is { ContinueOnRefusal: true } && _phase is not (Phase.Idle or Phase.Disposing)
            && !Instance!.HasSave)
        {
            // Its handler may have returned without awaiting the save.
            save.Changes.Acknowledged?.OnLeftOpen?.Invoke();
            save.Done.TrySetException(refusal);
            return;
        }

        save.Delivery?.IsAtFault = true;
        Abort(refusal);
        if (_phase is Phase.Idle or Phase.Disposing)
        {
            // The instance has ended without awaiting its saves.
            _deliveries?.OnInstanceEnded(refusal, isOfUnknownOrigin: false);
            host.Telemetry.Failed(refusal.Code, address, refusal);
        }

        save.Done.TrySetException(refusal);
    }

    /// <summary>The host has ended. Its carrier stops the instance's actor.</summary>
    public void Abandon()
    {
        host.Setting.Jobs.Clear("AO-JOB-0311", address);
        host.Setting.Jobs.Clear("AO-JOB-0312", address);
        host.Telemetry.Ended(kind.Name, address, "lost");
        DiscardAsLost(Mailbox.TakeAll());
        Instance!.Lose();
        Instance.DropSaves();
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
                host.Telemetry.Failed("AO-JOB-0311", address, thrown);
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
        if (_phase is Phase.Running or Phase.Closing)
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
                onChanged();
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
            host.Telemetry.MessagesDropped("AO-JOB-0321", unheard, address, why);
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
        onChanged();
    }

    private void OnStopTimedOut(TimeSpan timeout)
    {
        host.Telemetry.StopTimedOut("AO-JOB-0310", address, timeout);
        Instance!.Lose();
        Instance.StopWaitingForSaves();
        CutOff();
    }

    private void CutOff()
    {
        host.IsCutOff |= host.IsDraining;
        if (_phase is not Phase.Lost)
        {
            _phase = Phase.Lost;
            _actor?.StopAfterHandler();
            Remind(Grace, OnStuck);
        }
    }

    private void OnStuck()
    {
        Failures.Report = Failures.Report with { Stuck = true };
        host.Telemetry.Stuck("AO-JOB-0312", address);
        host.Setting.Jobs.Set("AO-JOB-0312", address, $"{address} was asked to stop, and does not end", isFatal: true);
    }

    private void OnEnded(Exception? fault, FailureResponse response)
    {
        JobInstance instance = Instance!;
        bool isHeld = instance.IsHeld;
        bool isUnasked = !instance.WasAskedToStop && isHeld && !instance.IsFinished;

        // From here on no save is accepted, which could no longer be attributed to the delivery that ends below.
        instance.Lose();
        bool isOfUnknownOrigin = _abortedBy is null && (!kind.IsActor || fault is null);
        bool hasReturned = !kind.IsActor && fault is null && isHeld && ReturnFinishes(isUnasked);
        if (hasReturned && !instance.IsFinished)
        {
            ReportIfFinishedByShutdown();
        }

        if (isUnasked && kind.Options.Lifetime is JobLifetime.Continuous)
        {
            fault ??= new InvalidOperationException(
                "The continuous job has returned without being asked to stop. If it is done, call job.Finish().");
        }

        if (isUnasked && kind.IsActor)
        {
            fault ??= new InvalidOperationException(
                "The actor has stopped without being asked. If Akka has stopped it, the log says why."
                + (IsLeaderActor ? "" : " If the job is done, call job.Finish()."));
        }

        // Whoever is asked to end may do so by the exception of a token.
        fault = fault is OperationCanceledException && !isUnasked ? null : fault;
        bool isFinished = instance.IsFinished || hasReturned;
        if (_abortedBy is not null)
        {
            (fault, isUnasked, isFinished, response) = (_abortedBy, true, false, FailureResponse.RestartWithBackoff);
        }

        // A delivery has its own backoff, and the job's other work need not wait for it.
        bool hasDeliveryFailed = _deliveries?.OnInstanceEnded(fault, isOfUnknownOrigin) ?? false;
        if (hasDeliveryFailed && (!kind.IsActor || _abortedBy is not null))
        {
            response = FailureResponse.RestartAtOnce;
        }

        (_phase, _actor, _abortedBy) = (Phase.Disposing, null, null);
        instance.ForgetUnseenValue();
        Remind(kind.Options.StopTimeout + Grace, OnStuck);
        _ = instance.EndAsync(thrown => host.Later(
            () => OnDisposed(fault ?? thrown, isHeld, isFinished, isUnasked && !isFinished ? response : null)));
    }

    private bool ReturnFinishes(bool isUnasked) => kind.Options.Lifetime switch
    {
        JobLifetime.Once => true,
        JobLifetime.Continuous => false,

        // A method that has never looked at Stopping cannot have returned because of it.
        _ => isUnasked || !Instance!.HasReadStopping,
    };

    private void ReportIfFinishedByShutdown()
    {
        bool isShuttingDown = Instance!.IsHostStopping || host.IsDraining;
        if (isShuttingDown && kind.Options.Lifetime is null && kind.Options.Declared.ContainsKey(Instance.Id))
        {
            host.Telemetry.FinishedByShutdown("AO-JOB-0319", address);
        }
    }

    /// <param name="fault">What the instance or its services have thrown.</param>
    /// <param name="wasHeld">Whether it had the job until its end.</param>
    /// <param name="isFinished">Whether the job is done.</param>
    /// <param name="response">What follows a fault; null if the instance was to end anyway.</param>
    private void OnDisposed(Exception? fault, bool wasHeld, bool isFinished, FailureResponse? response)
    {
        (_phase, HasFinished) = (Phase.Idle, isFinished);
        host.Running.Remove(address);
        host.Forget(address);
        host.Setting.Jobs.Clear("AO-JOB-0312", address);
        host.Telemetry.Ended(kind.Name, address, (fault, wasHeld) switch
        {
            (not null, _) => "failed",
            (_, false) => "lost",
            _ => HasFinished ? "finished" : "stopped",
        });
        if (_isLost)
        {
            // The actor's stash has come back since the loss.
            DiscardAsLost(Mailbox.TakeAll());
        }

        // A leader actor has no status in which it could stay failed.
        bool mustRetry = IsLeaderActor && response is FailureResponse.GiveUp;
        Failures.OnEnded(fault, mustRetry ? FailureResponse.RestartWithBackoff : response, isFinished);
        onChanged();
    }

    // An instance has one timer: each phase replaces that of the one before.
    private void Remind(TimeSpan after, Action action)
    {
        (Phase phase, JobInstance? instance) = (_phase is Phase.Closing ? Phase.Asked : _phase, Instance);
        host.After(address, after, () =>
        {
            if (ReferenceEquals(instance, Instance) && phase == (_phase is Phase.Closing ? Phase.Asked : _phase))
            {
                action();
                onChanged();
            }
        });
    }
}
