using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Keeps the report and the failure history of one held job until they are written.</summary>
/// <param name="onChanged">Called when a timer has changed the report.</param>
internal sealed class JobReporter(JobHost host, Activation activation, Action onChanged)
{
    // Writing the time with every save would double what a busy job adds to etcd's history.
    private static readonly TimeSpan SavedAtInterval = TimeSpan.FromSeconds(5);

    private JobReport _report = JobReport.Empty;
    private JobReport _written = JobReport.Empty;
    private FailureSummary? _included = FailureSummary.None;
    private DateTimeOffset? _unreportedSave;

    // Most jobs never fail, and need none.
    private FailureRecorder? _recorder;

    /// <summary>An equal value does not replace it, so a job does not keep a copy of what it has written.</summary>
    public JobReport Report
    {
        get
        {
            IncludeFailures();
            return _report;
        }

        set => _report = value == _report ? _report : value;
    }

    public bool HasChanged => Report != _written;

    /// <summary>Begins with a new claim, from what earlier owners have reported.</summary>
    public void Adopt(JobReport stored)
    {
        activation.Failures.Adopt(new FailureSummary
        {
            Restarts = stored.Restarts,
            Failures = stored.Failures,
            Attempts = stored.Attempts,
            Error = stored.Error,
            FailedAt = stored.FailedAt,
            FailingSince = stored.FailingSince,
            NextTry = stored.NextTry,
            Stuck = stored.Stuck,
        });
        Report = stored with { Token = 0, Delivery = null };
        _included = null;
        _recorder = null;
        _written = Report.Stuck ? Report with { Stuck = false } : Report;
    }

    public void OnFailed(Exception fault, DateTimeOffset at)
    {
        _recorder ??= new FailureRecorder();
        _recorder.Add(fault, new FailedAttempt(at, host.Setting.MemberId, FailureTracker.TextOf(fault)));
    }

    public void OnSave()
    {
        DateTimeOffset now = host.Setting.Time.GetUtcNow();
        bool hasTimer = _unreportedSave is not null;
        _unreportedSave = now;
        if (Report.SavedAt is not { } reported || (now - reported).Duration() >= SavedAtInterval)
        {
            IncludeLastSave();
        }
        else if (!hasTimer)
        {
            host.After($"#saved {activation.Address}", SavedAtInterval, () =>
            {
                IncludeLastSave();
                onChanged();
            });
        }
    }

    public void IncludeLastSave()
    {
        Report = Report with { SavedAt = _unreportedSave ?? Report.SavedAt };
        _unreportedSave = null;
    }

    /// <returns>The report to write; null if it has not changed.</returns>
    public JobReport? TakeReport(long token)
    {
        JobReport? changed = HasChanged ? Report with { Token = token } : null;
        _written = Report;
        return changed;
    }

    /// <summary>The writes that add the new failures to the job's history. They go with the report.</summary>
    public List<RequestOp> TakeHistoryWrites() =>
        _recorder?.TakeWrites(new FailureKeys(host.Keys, activation.Address), Report) ?? [];

    private void IncludeFailures()
    {
        FailureSummary summary = activation.Failures.Summary;
        if (ReferenceEquals(summary, _included))
        {
            return;
        }

        _included = summary;
        Report = _report with
        {
            Restarts = summary.Restarts,
            Failures = summary.Failures,
            Attempts = summary.Attempts,
            Error = summary.Error,
            FailedAt = summary.FailedAt,
            FailingSince = summary.FailingSince,
            NextTry = summary.NextTry,
            Stuck = summary.Stuck,
        };
    }
}
