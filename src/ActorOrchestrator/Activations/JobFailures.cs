using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Jobs.Ownership;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Activations;

/// <summary>Counts and reports the failures of one job, and paces its restarts.</summary>
/// <param name="host">Of the process.</param>
/// <param name="kind">What runs.</param>
/// <param name="address">The job's path, or the name of the leader's actor.</param>
/// <param name="onChanged">Called when a timer or the actor has changed one of the properties.</param>
internal sealed class JobFailures(JobHost host, JobKind kind, string address, Action onChanged)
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

    // Most jobs never fail, and need none.
    private FailureRecorder? _recorder;

    /// <summary>An equal value does not replace it, so a job does not keep a copy of what it has written.</summary>
    public JobReport Report { get; set => field = value == field ? field : value; } = JobReport.Empty;

    /// <summary>The consecutive failures of the job's start or own work in this process.</summary>
    public int Consecutive { get; private set; }

    /// <summary>Why the job has failed for good; null if it has not, or if that is stored already.</summary>
    public string? FinalFailure { get; set; }

    /// <summary>When the current run began, on the monotonic clock. A restart after a bad message continues a run.
    /// </summary>
    public TimeSpan StartedAt { get; private set; }

    /// <summary>How long the last run lasted that has failed.</summary>
    public TimeSpan Lifetime { get; private set; }

    public bool IsBackingOff => Report.NextTry is not null;

    public static string TextOf(Exception fault) =>
        fault is JobException ? fault.Message : $"{fault.GetType().Name}: {fault.Message}";

    /// <summary>Begins with a new claim, and continues counting from what earlier holders have reported.</summary>
    public void Adopt(JobReport stored)
    {
        bool isRecent = host.Setting.Time.GetUtcNow() - (stored.NextTry ?? stored.FailedAt) < MaxHandover;
        _inheritedFailingSince = isRecent ? stored.FailingSince : null;
        stored = stored with { Delivery = null };
        (Report, FinalFailure, _recorder) =
            (stored with { Token = 0, NextTry = null, FailingSince = null, Stuck = Report.Stuck }, null, null);
    }

    /// <summary>The writes that add the new failures to the job's history. They go with <see cref="Report"/>.</summary>
    public List<RequestOp> TakeHistoryWrites() =>
        _recorder?.TakeWrites(new FailureKeys(host.Keys, address), Report) ?? [];

    public void OnStarted()
    {
        Report = Report with { NextTry = null };
        if (_isRestartAfterMessage)
        {
            _isRestartAfterMessage = false;
            return;
        }

        StartedAt = host.Setting.Now;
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
        Report = Report with { Stuck = false, Attempts = isFinished ? 0 : Report.Attempts };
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
            FinalFailure = response is FailureResponse.GiveUp ? $"its decider has stopped it: {Report.Error}" : null;
        }
    }

    /// <summary>The decider has let the actor continue.</summary>
    public void OnResumed(Exception fault)
    {
        Note(fault, restarts: 0);
        onChanged();
    }

    /// <summary>Reports a failure, and lets the next instance wait.</summary>
    public void Fail(Exception fault, int? maxAttempts)
    {
        Note(fault, restarts: 1);
        Lifetime = host.Setting.Now - StartedAt;
        if (maxAttempts is { } limit)
        {
            int attempts = Report.Attempts + 1;
            Report = Report with { Attempts = attempts < limit ? attempts : 0 };
            if (attempts >= limit)
            {
                Recover();
                FinalFailure = $"attempt {attempts} of {limit} has failed: {Report.Error}";
                return;
            }
        }

        TimeSpan first = kind.Options.RestartDelay;
        TimeSpan delay = host.Pauses.Around(Backoff.Doubled(first, first > MaxDelay ? first : MaxDelay, Consecutive++));
        DateTimeOffset? inherited = Lifetime < Stable ? _inheritedFailingSince : null;
        Report = Report with
        {
            NextTry = Report.FailedAt + delay,
            FailingSince = Report.FailingSince ?? inherited ?? Report.FailedAt,
        };
        host.Setting.Jobs.Set("AO-JOB-0311", address, $"{address} has failed: {Report.Error}");
        Remind(delay, () => Report = Report with { NextTry = null });
    }

    /// <summary>Forgets the failures: the job has run well for a while, has another value, or is not here any more.
    /// </summary>
    public void Recover()
    {
        (Consecutive, _isRestartAfterMessage, _inheritedFailingSince) = (0, false, null);
        Report = Report with { NextTry = null, FailingSince = null };
        _timers++;
        host.Setting.Jobs.Clear("AO-JOB-0311", address);
    }

    private void Note(Exception fault, int restarts)
    {
        string error = TextOf(fault);
        host.Telemetry.Failed("AO-JOB-0311", address, fault);
        DateTimeOffset now = host.Setting.Time.GetUtcNow();
        Report = Report with
        {
            Restarts = Report.Restarts + restarts,
            Failures = Report.Failures + 1,
            Error = ExceptionChain.Truncate(error, MaxErrorLength),
            FailedAt = now,
        };
        (_recorder ??= new FailureRecorder()).Add(fault, new FailedAttempt(now, host.Setting.MemberId, error));
    }

    private void Remind(TimeSpan after, Action action)
    {
        int timer = ++_timers;
        host.After($"#failures {address}", after, () =>
        {
            if (timer == _timers)
            {
                action();
                onChanged();
            }
        });
    }
}
