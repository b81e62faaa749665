using ActorOrchestrator.Api.Jobs;
using ActorOrchestrator.Deciding.Campaign;
using ActorOrchestrator.Deciding.Jobs;
using ActorOrchestrator.Running.Loops;
using Google.Protobuf;

namespace ActorOrchestrator.Running.Jobs;

/// <summary>Runs the instances of one job or leader's actor, one after the other, and paces them after failures.
/// </summary>
/// <remarks>An instance ends in steps: it is asked; after its timeout it is lost; a moment later it is stuck. It counts
/// as running until its code has ended and its services are disposed of.</remarks>
/// <param name="host">Of the process.</param>
/// <param name="kind">What runs.</param>
/// <param name="address">The job's path, or the name of the leader's actor.</param>
/// <param name="onChanged">Called whenever one of the properties may have changed.</param>
internal sealed class JobRunner(JobHost host, JobKind kind, string address, Action onChanged)
{
    private const int MaxErrorLength = 1_000;

    // An instance that has run for this long has recovered.
    private static readonly TimeSpan Stable = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(1);

    // Code that observes Lost needs a moment to return.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    private Phase _phase;
    private IGuest? _actor;
    private int _reserved;
    private int _failures;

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

    /// <summary>The one that runs, or that ran last: its save may still wait.</summary>
    public JobInstance? Instance { get; private set; }

    public bool IsIdle => _phase is Phase.Idle;

    public bool TakesMessages => _phase is Phase.Running && Instance!.IsHeld;

    /// <summary>Whether the last instance has said that the job is done.</summary>
    public bool HasFinished { get; set; }

    public bool IsBackingOff => Report.NextTry is not null;

    public JobReport Report { get; private set; } = new();

    private bool IsLeaderActor => !address.Contains('/', StringComparison.Ordinal);

    /// <summary>Begins with a new claim, and goes on counting from what earlier holders have reported.</summary>
    public void Adopt(JobReport stored)
    {
        Report = stored with { Token = 0, NextTry = null, Stuck = Report.Stuck };
        HasFinished = false;
    }

    public void Start(FenceGate gate, long token, ByteString value, ByteString? checkpoint)
    {
        JobInstance? instance = null;
        Instance = instance = new JobInstance(host.Setting, gate, value, () => host.Later(() => Wake(instance!)))
        {
            Id = IsLeaderActor ? address : JobKeys.IdOf(address),
            Token = token,
            Checkpoint = checkpoint,
        };
        (_phase, HasFinished, _reserved, Report) = (Phase.Running, false, 0, Report with { NextTry = null });
        host.Running[address] = this;
        host.Telemetry.Started(kind.Name, address, token);
        if (_failures > 0)
        {
            Remind(Stable, Recover);
        }

        if (kind.Actor is null)
        {
            _ = instance.RunAsync(kind, fault => host.Later(() => OnEnded(fault)));
        }
        else
        {
            var spec = new JobActorSpec(kind.Actor, instance.Services, () => kind.Bind(instance));
            _actor = (IGuest)host.Start(address, spec, OnEnded);
        }
    }

    /// <summary>Asks the instance to end, unless it was asked before.</summary>
    public void Stop(TimeSpan timeout)
    {
        if (_phase is Phase.Running)
        {
            _phase = Phase.Closing;
            Remind(timeout, () => OnStopTimedOut(timeout));
            AskIfDelivered();
        }
    }

    /// <summary>Ends the instance at once, since another process may have the job.</summary>
    public void Lose()
    {
        Instance?.Lose();
        Instance?.Settle(Instance.TakeSave(), isWritten: false);
        if (_phase is Phase.Idle or Phase.Disposing)
        {
            return;
        }

        if (_actor is not null)
        {
            host.Stop(_actor);
        }

        CutOff();
    }

    /// <summary>The host has ended, and with it the instance's actor.</summary>
    public void Abandon()
    {
        host.Setting.Jobs.Clear("AO-JOB-0311", address);
        host.Setting.Jobs.Clear("AO-JOB-0312", address);
        host.Telemetry.Ended(kind.Name, address, "lost");
        _ = Instance!.EndAsync(thrown =>
        {
            if (thrown is not null)
            {
                host.Telemetry.Failed("AO-JOB-0311", address, thrown);
            }
        });
        Instance.Settle(Instance.TakeSave(), isWritten: false);
    }

    public void Change(ByteString value)
    {
        Instance!.Value = value;
        _actor?.Deliver(new JobChanged());
    }

    /// <summary>Takes a message that is delivered later. An orderly stop waits for it.</summary>
    /// <returns>Called once: delivers the message, or gives it up if it is null.</returns>
    public Action<object?, Action<object>?> Reserve()
    {
        JobInstance instance = Instance!;
        _reserved++;
        return (message, onReply) =>
        {
            if (ReferenceEquals(instance, Instance))
            {
                if (message is not null && instance.IsHeld)
                {
                    _actor?.Deliver(message, onReply);
                }

                _reserved--;
                AskIfDelivered();
            }
        };
    }

    /// <summary>Reports a failure, and lets the next instance wait.</summary>
    public void Fail(Exception fault)
    {
        TimeSpan first = kind.Options.RestartDelay;
        TimeSpan delay = host.Pauses.Around(Backoff.Doubled(first, first > MaxDelay ? first : MaxDelay, _failures++));
        Note(fault);
        Report = Report with { NextTry = Report.FailedAt + delay };
        host.Setting.Jobs.Set("AO-JOB-0311", address, $"{address} has failed: {Report.Error}");
        Remind(delay, () => Report = Report with { NextTry = null });
    }

    /// <summary>Forgets the failures: the job has run well for a while, has another value, or is not here any more.
    /// </summary>
    public void Recover()
    {
        (_failures, Report) = (0, Report with { NextTry = null });
        host.Setting.Jobs.Clear("AO-JOB-0311", address);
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

        onChanged();
    }

    private void AskIfDelivered()
    {
        if (_phase is Phase.Closing && _reserved == 0)
        {
            _phase = Phase.Asked;
            Instance!.AskToStop();
            _actor?.Deliver(new StopJob());
        }
    }

    private void OnStopTimedOut(TimeSpan timeout)
    {
        host.Telemetry.StopTimedOut("AO-JOB-0310", address, timeout);
        Instance!.Lose();
        _actor?.StopInTurn();
        CutOff();
    }

    private void CutOff()
    {
        host.IsCutOff |= host.IsDraining;
        if (_phase is not Phase.Lost)
        {
            _phase = Phase.Lost;
            Remind(Grace, OnStuck);
        }
    }

    private void OnStuck()
    {
        Report = Report with { Stuck = true };
        host.Telemetry.Stuck("AO-JOB-0312", address);
        host.Setting.Jobs.Set("AO-JOB-0312", address, $"{address} was asked to stop, and does not end", isFatal: true);
    }

    private void OnEnded(Exception? fault)
    {
        JobInstance instance = Instance!;
        bool isHeld = instance.IsHeld;
        bool isUnasked = _phase is Phase.Running or Phase.Closing && isHeld && !instance.IsFinished;
        if (isUnasked && kind.Actor is not null)
        {
            fault ??= new InvalidOperationException(
                "The actor has stopped without being asked. If Akka has stopped it, the log says why."
                + (IsLeaderActor ? "" : " If the job is done, type job.Finish()."));
        }

        // Whoever is asked to end may do so by the exception of a token.
        fault = fault is OperationCanceledException && !isUnasked ? null : fault;
        bool isFinished = instance.IsFinished || (isUnasked && fault is null);
        (_phase, _actor) = (Phase.Disposing, null);
        instance.ForgetUnseenValue();
        Remind(kind.Options.StopTimeout + Grace, OnStuck);
        _ = instance.EndAsync(thrown => host.Later(() => OnDisposed(fault ?? thrown, isHeld, isUnasked, isFinished)));
    }

    private void OnDisposed(Exception? fault, bool wasHeld, bool wasUnasked, bool isFinished)
    {
        (_phase, HasFinished) = (Phase.Idle, isFinished);
        Report = Report with { Stuck = false };
        host.Running.Remove(address);
        host.Forget(address);
        host.Setting.Jobs.Clear("AO-JOB-0312", address);
        host.Telemetry.Ended(kind.Name, address, (fault, wasHeld) switch
        {
            (not null, _) => "failed",
            (_, false) => "lost",
            _ => HasFinished ? "finished" : "stopped",
        });
        if (fault is not null && wasUnasked && !isFinished)
        {
            Fail(fault);
        }
        else
        {
            Recover();
            if (fault is not null)
            {
                Note(fault);
            }
        }

        onChanged();
    }

    private void Note(Exception fault)
    {
        string error = fault is JobException ? fault.Message : $"{fault.GetType().Name}: {fault.Message}";
        host.Telemetry.Failed("AO-JOB-0311", address, fault);
        Report = Report with
        {
            Restarts = Report.Restarts + 1,
            Error = error.Length > MaxErrorLength ? error[..MaxErrorLength] : error,
            FailedAt = host.Setting.Time.GetUtcNow(),
        };
    }

    // A runner has one timer: each phase replaces that of the one before.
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
