using ActorOrchestrator.Monitoring;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Context.Telemetry;

/// <summary>Exports and logs alerts: the events 9300 to 9304, and 9399.</summary>
internal sealed partial class AlertTelemetry(Instruments instruments, ILogger log)
{
    private const string NoCode = "no code";

    private readonly ILogger _log = log;

    /// <param name="alerts">Those that are raised.</param>
    /// <param name="reports">Their tallies are exported.</param>
    public void Export(ImmutableArray<Alert> alerts, WorkloadReport[] reports) =>
        instruments.Cluster = new WorkloadReport(alerts)
        {
            Jobs = [.. reports.SelectMany(report => report.Jobs)],
            Inboxes = [.. reports.SelectMany(report => report.Inboxes)],
            Schedules = [.. reports.SelectMany(report => report.Schedules)],
            ProjectionLags = [.. reports.SelectMany(report => report.ProjectionLags)],
        };

    public void Log(Alert[] begun, Alert[] ended)
    {
        foreach (Alert alert in ended)
        {
            Ended(alert.Area, alert.Subject, alert.Code ?? NoCode);
        }

        foreach (Alert alert in begun)
        {
            Action<Area, string, string, string> raise = alert.Severity is Severity.Error ? ErrorRaised : WarningRaised;
            raise(alert.Area, alert.Subject, alert.Text, alert.Code ?? NoCode);
        }
    }

    [LoggerMessage(9303, LogLevel.Debug, "The alerts are not up to date: {Reason}", EventName = "AlertsNotPolled")]
    public partial void NotPolled(string reason);

    [LoggerMessage(9399, LogLevel.Warning, "{Code} Retries do not help: {Reason}", EventName = "RetriesFail")]
    public partial void RetriesFail(string code, string reason);

    [LoggerMessage(9304, LogLevel.Error, "{Code} Some alerts cannot be computed.", EventName = "AlertsNotComputed")]
    public partial void NotComputed(string code, Exception failure);

    [LoggerMessage(9300, LogLevel.Error, "Alert about {Area} {Subject}: {Text} ({Code})", EventName = "ErrorRaised")]
    private partial void ErrorRaised(Area area, string subject, string text, string code);

    [LoggerMessage(
        9301, LogLevel.Warning, "Alert about {Area} {Subject}: {Text} ({Code})", EventName = "WarningRaised")]
    private partial void WarningRaised(Area area, string subject, string text, string code);

    [LoggerMessage(
        9302, LogLevel.Information, "The alert about {Area} {Subject} has ended ({Code}).", EventName = "AlertEnded")]
    private partial void Ended(Area area, string subject, string code);
}
