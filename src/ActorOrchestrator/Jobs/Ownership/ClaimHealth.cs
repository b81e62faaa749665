using ActorOrchestrator.Activations;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>What the leader must know about a job under one claim: whether it fails here, whether it can be moved, and
/// whether it crashes its process.</summary>
/// <param name="host">Of the process.</param>
/// <param name="activation">Of the job.</param>
/// <param name="fitness">Of this process, for the job's kind.</param>
/// <param name="onChanged">Called when a timer has changed the report or the claim.</param>
internal sealed class ClaimHealth(
    JobHost host, Activation activation, JobReporter reporter, KindFitness fitness, Action onChanged) : ICrashSuspect
{
    // With the default backoff, the job has then failed for three seconds.
    private const int FailuresBeforeMove = 3;

    // A failure this recent may have its cause outside this process.
    private static readonly TimeSpan RecentFailure = TimeSpan.FromSeconds(20);

    // A run of this length shows that this process was able to run the job.
    private static readonly TimeSpan GoodRun = TimeSpan.FromSeconds(30);

    // A method that can be stopped has usually read its token by then, and a short one has ended.
    private static readonly TimeSpan StoppableAfter = TimeSpan.FromSeconds(1);

    // After an outage of etcd, the claims that expired are not evidence of a crash.
    private static readonly TimeSpan AfterOutage = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan CrashMemory = TimeSpan.FromMinutes(10);

    // The search cannot find the cause of a crash that comes later than this, so it would only delay healthy jobs.
    private static readonly TimeSpan SearchMemory = TimeSpan.FromSeconds(90);

    private bool _hasEnded;
    private bool _isWitness;
    private bool _isOnTrial;
    private bool _hasRunUnstoppably;

    /// <summary>Whether the job is to be quarantined.</summary>
    public bool IsGuilty { get; private set; }

    /// <summary>Whether the job is a partition that has begun to serve calls under this claim.</summary>
    public bool HasOpened { get; set; }

    public int Crashes => Crash?.Crashes ?? 0;

    public bool IsTestedAlone => Crash is { Probation: Probation.Alone };

    public bool HasFailedTest => Crash is { Strikes: > 0 };

    private FailureTracker Failures => activation.Failures;

    private CrashRecord? Crash
    {
        get => reporter.Report.Crash;
        set => reporter.Report = reporter.Report with { Crash = value };
    }

    private bool IsFailing => Failures.Consecutive >= (_isOnTrial || Failures.WasDeclined ? 1 : FailuresBeforeMove);

    /// <param name="wasAbandoned">Whether the previous owner ended without a release.</param>
    /// <param name="probations">Of this process.</param>
    public void Begin(bool wasAbandoned, ProbationSchedule probations)
    {
        _isOnTrial = fitness.Fitness is Fitness.OnTrial;
        _isWitness = _isOnTrial || !(host.Setting.Time.GetUtcNow() - reporter.Report.FailedAt < RecentFailure);
        bool isAfterOutage = host.Setting.Now - host.ReconnectedAt < AfterOutage;
        bool hasCrashed = wasAbandoned && !isAfterOutage && host.Setting.Options.FindsCrashingJobs;
        Crash = CrashRecord.ForNextOwner(Crash, hasCrashed);
        if (Crash is { IsGuilty: true } && activation.Kind.Entities is not null)
        {
            Crash = Crash.InQuarantine(); // A partition is tested again, and quarantines only the command.
        }

        if (Crash is { IsWaiting: true } record)
        {
            probations.Add(Admit, record);
        }

        if (Crash is { IsGuilty: true } guilty)
        {
            (IsGuilty, Crash) = (true, guilty.InQuarantine());
            Failures.FinalFailure = $"it is quarantined: {guilty.Crashes} processes in a row have crashed while they "
                + "held it, the last ones just after it had started alone";
        }
    }

    public Claim Annotate(Claim claim)
    {
        bool runsToItsEnd = activation.Kind.Options.Lifetime is { } lifetime
            ? lifetime is JobLifetime.Once
            : activation.Instance is { HasReadStopping: false };
        bool isImmovable = (_hasRunUnstoppably && runsToItsEnd) || Crash is { Probation: not Probation.None };
        bool isOpening = claim.IsOpening && !HasOpened;
        return (claim.IsFailing, claim.IsImmovable, claim.IsOpening) == (IsFailing, isImmovable, isOpening)
            ? claim
            : claim with { IsFailing = IsFailing, IsImmovable = isImmovable, IsOpening = isOpening };
    }

    public void OnStarted()
    {
        if (!activation.Kind.IsActor)
        {
            After("#stoppable", StoppableAfter, () => _hasRunUnstoppably = activation.IsRunning);
        }

        if (Crash is not null)
        {
            After("#crashes", CrashMemory, () => Crash = null);
            After("#search", SearchMemory, () => Crash = Crash?.AfterLongRun());
        }
    }

    public void OnActivationChanged()
    {
        if (activation.HasFinished)
        {
            fitness.OnSuccess();
        }

        _isWitness &= Failures.Consecutive == 0 || Failures.Lifetime < GoodRun;

        // A process that has no room for one more job is not broken, and must stay ready for the jobs that it has.
        if (_isWitness && IsFailing && !Failures.WasDeclined)
        {
            _isWitness = false;
            fitness.OnFailing(activation.Address, Failures.Lifetime, reporter.Report.Error ?? "");
        }
    }

    /// <summary>The job is stored as failed. If it is resumed before its claim is released, it needs a new turn.
    /// </summary>
    public void OnQuarantined(ProbationSchedule probations)
    {
        IsGuilty = false;
        probations.Add(Admit, Crash!);
    }

    public void Clear() => host.Later(() =>
    {
        if (!_hasEnded && Crash is not null)
        {
            Crash = new CrashRecord(Crashes).AfterLongRun();
            onChanged();
        }
    });

    public void End() => _hasEnded = true;

    private void Admit(Probation stage, TimeSpan endsAfter)
    {
        if (!_hasEnded && Crash is { } record)
        {
            int strikes = stage is Probation.None ? 0 : record.Strikes;
            Crash = record with { Probation = stage, Strikes = strikes, Seconds = endsAfter.TotalSeconds };
            onChanged();
        }
    }

    private void After(string timer, TimeSpan time, Action action)
    {
        host.After($"{timer} {activation.Address}", time, () =>
        {
            if (!_hasEnded)
            {
                action();
                onChanged();
            }
        });
    }
}
