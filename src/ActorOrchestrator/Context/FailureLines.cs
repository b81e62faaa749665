using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Context;

/// <summary>Bounds the log lines about the failures of jobs and entities. An outage of a dependency fails all of them
/// at once, and again with each retry. Thread-safe.</summary>
internal sealed class FailureLines(JobTelemetry telemetry, TimeProvider time)
{
    private readonly Lock _lock = new();

    // A frequent failure must not hide one of another kind, or with another exception.
    private readonly Dictionary<(string Kind, string Code, Type? Fault), LinePace> _paces = [];
    private bool _isSummaryDue;

    /// <returns>False if the line is to be left out. It is counted then.</returns>
    public bool MayLog(string kind, string code, Exception? fault = null)
    {
        lock (_lock)
        {
            if (!_paces.TryGetValue((kind, code, fault?.GetType()), out LinePace? pace))
            {
                _paces[(kind, code, fault?.GetType())] = pace = new LinePace();
            }

            bool mayLog = pace.MayTell(code, time.GetElapsedTime(0));
            if (!mayLog && !_isSummaryDue)
            {
                _isSummaryDue = true;
                _ = SummarizeLaterAsync();
            }

            return mayLog;
        }
    }

    /// <summary>Logs how many lines were left out.</summary>
    public void Summarize()
    {
        (string Kind, (string Code, long Count) Untold)[] all;
        lock (_lock)
        {
            _isSummaryDue = false;
            all = [.. _paces.Select(pace => (pace.Key.Kind, pace.Value.TakeUntold()))];
        }

        foreach ((string kind, (string code, long count)) in all.Where(one => one.Untold.Count > 0))
        {
            telemetry.LinesLeftOut(code, count, kind);
        }
    }

    private async Task SummarizeLaterAsync()
    {
        await Task.Delay(Limits.LinePause, time, CancellationToken.None).ConfigureAwait(false);
        Summarize();
    }
}
