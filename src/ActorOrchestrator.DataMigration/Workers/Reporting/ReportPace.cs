using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.DataMigration.Workers.Reporting;

/// <summary>When the report of a subtask is written: at once if it is news to others, else now and then.</summary>
internal sealed class ReportPace
{
    private readonly ProgressPace _progress = new();
    private ReportRecord? _previous;
    private TimeSpan? _lastAt;

    /// <summary>How long the report can wait.</summary>
    /// <param name="told">What the store has; null for nothing.</param>
    /// <param name="report">What is true now.</param>
    /// <param name="now">On the monotonic clock.</param>
    /// <returns>Nothing: it is written now. Null: there is nothing to tell.</returns>
    public TimeSpan? Wait(ReportRecord? told, ReportRecord report, TimeSpan now)
    {
        Follow(report, now);
        TimeSpan? wait = told is null || IsNews(told, report) ? TimeSpan.Zero
            : HasMoved(told, report) ? Max(_progress.Delay(now), _lastAt + Limits.ReportInterval - now ?? TimeSpan.Zero)
            : null;
        if (wait == TimeSpan.Zero)
        {
            _lastAt = now;
            _progress.OnStored(now);
        }

        return wait;
    }

    private void Follow(ReportRecord report, TimeSpan now)
    {
        if (_previous is not { } previous || report.Figures.IsCaughtUp is not true || IsNews(previous, report)
            || (previous.Rows, previous.Figures, previous.RetriesAt) != (report.Rows, report.Figures, report.RetriesAt)
            || !previous.Warnings.SequenceEqual(report.Warnings))
        {
            _progress.OnActive(now);
        }
        else if (HasMoved(previous, report))
        {
            _progress.OnMoved(now);
        }

        _previous = report;
    }

    /// <summary>Whether more has changed than the numbers that always move.</summary>
    private static bool IsNews(ReportRecord told, ReportRecord report) =>
        NewsOf(told) != NewsOf(report) || told.Health() != report.Health()
        || !told.Parked.SequenceEqual(report.Parked);

    private static (long, long, Stage, string, string, string, string, string, long) NewsOf(ReportRecord report) =>
        (report.Epoch, report.Made, report.Stage, report.Unit, report.Code, report.Error, report.Statement,
            report.WaitsFor, report.WaitsSince);

    private static bool HasMoved(ReportRecord told, ReportRecord report) => told.Events != report.Events
        || told.BytesDone != report.BytesDone || told.BytesKnown != report.BytesKnown
        || told.Figures != report.Figures || told.LastEventAt != report.LastEventAt || told.RetriesAt != report.RetriesAt
        || !told.Warnings.SequenceEqual(report.Warnings);

    private static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;
}
