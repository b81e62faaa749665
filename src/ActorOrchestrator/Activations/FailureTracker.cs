using ActorOrchestrator.Context;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Activations;

/// <summary>Counts and reports the failures of one job, and paces its restarts.</summary>
internal sealed class FailureTracker(LoopContext loop, JobKind kind, JobAddress address, IActivationOwner owner)
{
    private const int MaxErrorLength = 1_000;

    // An instance that has run for this long has recovered.
    private static readonly TimeSpan Stable = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(1);

    // Longer than a move or a deployment takes. After a longer gap, such as a pause, a failure is a new one.
    private static readonly TimeSpan MaxHandover = TimeSpan.FromMinutes(10);

    // Identifies the timer that is valid.
    private int _timers;
    private bool _isRestartAfterMessage;
    private DateTimeOffset? _inheritedFailingSince;

    /// <summary>An equal value does not replace it, so the jobs that never fail share one.</summary>
    public FailureSummary Summary { get; private set => field = value == field ? field : value; } = FailureSummary.None;

    /// <summary>The consecutive failures of the job's start or own work in this process.</summary>
    public int Consecutive { get; private set; }

    /// <summary>Why the job has failed for good; null if it has not, or if that is stored already.</summary>
    public string? FinalFailure { get; set; }

    /// <summary>When the current run began, on the monotonic clock. A restart after a bad message continues a run.
    /// </summary>
    public TimeSpan StartedAt { get; private set; }

    /// <summary>How long the last run lasted that has failed.</summary>
    public TimeSpan Lifetime { get; private set; }

    /// <summary>Whether that run has failed only because this process had no room for the job.</summary>
    public bool WasDeclined { get; private set; }

    public bool IsBackingOff => Summary.NextTry is not null;

    public static string TextOf(Exception fault) =>
        fault is JobException ? ErrorText.MessageOf(fault) : ErrorText.Of(fault);

    /// <summary>Continues counting from what earlier owners have reported.</summary>
    public void Adopt(FailureSummary stored)
    {
        bool isRecent = loop.Setting.Time.GetUtcNow() - (stored.NextTry ?? stored.FailedAt) < MaxHandover;
        _inheritedFailingSince = isRecent ? stored.FailingSince : null;
        Summary = stored with { NextTry = null, FailingSince = null, Stuck = Summary.Stuck };
        FinalFailure = null;
    }

    public void ResetAttempts() => Summary = Summary with { Attempts = 0 };

    public void OnStuck() => Summary = Summary with { Stuck = true };

    public void OnStarted()
    {
        Summary = Summary with { NextTry = null };
        if (_isRestartAfterMessage)
        {
            _isRestartAfterMessage = false;
            return;
        }

        StartedAt = loop.Setting.Now;
        if (Consecutive > 0)
        {
            Remind(Stable, Recover);
        }
    }

    /// <param name="fault">Null if the instance has ended well.</param>
    /// <param name="response">What follows the fault; null if the instance was to end anyway.</param>
    /// <param name="isFinished">Whether the job is done.</param>
    public void OnEnded(Exception? fault, FailureResponse? response, bool isFinished)
    {
        Summary = Summary with { Stuck = false, Attempts = isFinished ? 0 : Summary.Attempts };
        if (fault is not null && response is FailureResponse.RestartWithBackoff)
        {
            Fail(fault, kind.Options.MaxAttempts);
            return;
        }

        _isRestartAfterMessage = fault is not null && response is FailureResponse.RestartAtOnce;
        if (!_isRestartAfterMessage)
        {
            Recover();
        }

        if (fault is not null)
        {
            Note(fault, restarts: 1);
            FinalFailure = response is FailureResponse.GiveUp ? $"its decider has stopped it: {Summary.Error}" : null;
        }
    }

    /// <summary>The decider has let the actor continue.</summary>
    public void OnResumed(Exception fault)
    {
        Note(fault, restarts: 0);
        owner.OnActivationChanged();
    }

    /// <summary>Reports a failure, and lets the next instance wait.</summary>
    public void Fail(Exception fault, int? maxAttempts)
    {
        Note(fault, restarts: 1);
        Lifetime = loop.Setting.Now - StartedAt;
        WasDeclined = fault is JobException { Code: JobException.DeclinedCode };
        if (maxAttempts is { } limit)
        {
            int attempts = Summary.Attempts + 1;
            Summary = Summary with { Attempts = attempts < limit ? attempts : 0 };
            if (attempts >= limit)
            {
                Recover();
                FinalFailure = $"attempt {attempts} of {limit} has failed: {Summary.Error}";
                return;
            }
        }

        TimeSpan first = kind.Options.RestartDelay;
        TimeSpan delay = loop.Pauses.Around(Backoff.Doubled(first, first > MaxDelay ? first : MaxDelay, Consecutive++));
        if (WasDeclined && delay < Lifetime)
        {
            // A job that loads for long before it is declined counts as recovered each time, and would never rest.
            delay = Lifetime < MaxDelay ? Lifetime : MaxDelay;
        }

        DateTimeOffset? inherited = Lifetime < Stable ? _inheritedFailingSince : null;
        Summary = Summary with
        {
            NextTry = Summary.FailedAt + delay,
            FailingSince = Summary.FailingSince ?? inherited ?? Summary.FailedAt,
        };
        loop.Setting.Jobs.Set("AO-JOB-0311", address, $"{address} has failed: {Summary.Error}");
        Remind(delay, () => Summary = Summary with { NextTry = null });
    }

    /// <summary>Forgets the failures: the job has run well for a while, has another value, or is not here any more.
    /// </summary>
    public void Recover()
    {
        Consecutive = 0;
        _isRestartAfterMessage = false;
        _inheritedFailingSince = null;
        Summary = Summary with { NextTry = null, FailingSince = null };
        _timers++;
        loop.Setting.Jobs.Clear("AO-JOB-0311", address);
    }

    private void Note(Exception fault, int restarts)
    {
        string error = TextOf(fault);
        if (loop.Setting.FailureLines.MayLog(address.Kind, "AO-JOB-0311", fault))
        {
            loop.Telemetry.Failed("AO-JOB-0311", address, fault);
        }

        DateTimeOffset now = loop.Setting.Time.GetUtcNow();
        Summary = Summary with
        {
            Restarts = Summary.Restarts + restarts,
            Failures = Summary.Failures + 1,
            Error = ErrorText.Shorten(error, MaxErrorLength),
            FailedAt = now,
        };
        owner.OnFailed(fault, now);
    }

    private void Remind(TimeSpan after, Action action)
    {
        int timer = ++_timers;
        loop.After($"#failures {address}", after, () =>
        {
            if (timer == _timers)
            {
                action();
                owner.OnActivationChanged();
            }
        });
    }
}
