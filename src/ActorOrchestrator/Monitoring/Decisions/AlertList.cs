using ActorOrchestrator.Context;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.Monitoring;

/// <summary>Merges the reports of all workloads into the one list that health checks, metrics, the log, the dashboard
/// and <c>ao status</c> show. Pure.</summary>
internal static class AlertList
{
    private const int MaxAlerts = 100;
    private const int MaxHeldNames = 20;

    private static readonly TimeSpan NormalWait = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LongRetry = TimeSpan.FromHours(1);

    /// <returns>The most urgent first.</returns>
    public static ImmutableArray<Alert> Of(IReadOnlyCollection<WorkloadReport> reports, DateTimeOffset now)
    {
        Alert[] found = [.. reports.SelectMany(report => report.Alerts).Where(alert => !IsNormalWait(alert, now))];
        string[] held = [.. reports.SelectMany(report => report.Held).Distinct(StringComparer.Ordinal)];

        // The hold also applies to what is created later, so it is shown even after all that it held was removed.
        if (held is not [] || found.Any(IsHold))
        {
            found = [Hold(held), .. found.Where(alert => !IsHold(alert))];
        }

        return
        [
            .. WithoutEchoes(found, found).Select(alert => Escalate(alert, now))
                .DistinctBy(alert => alert with { Since = null }).OrderBy(alert => alert.Severity).Take(MaxAlerts),
        ];
    }

    /// <summary>Leaves out what a member reports of a failure that has an alert of its own.</summary>
    public static IEnumerable<Alert> WithoutEchoes(IEnumerable<Alert> alerts, IEnumerable<Alert> others)
    {
        HashSet<string> covered = new(StringComparer.Ordinal);
        foreach (Alert other in others.Where(other => other.Area is not Area.Member))
        {
            covered.UnionWith(other switch
            {
                { Area: Area.Job, Code: null } => ["AO-JOB-0313"],
                { Code: StoreAlerts.FullCode } => [StoreAlerts.NearlyFullCode, "AO-JOB-0305", RetryBoard.Code],
                { IsOutage: true, Code: { } code } => [code, RetryBoard.Code],
                { Code: { } code } => [code],
                _ => [],
            });
        }

        return alerts.Where(alert => alert is not { Area: Area.Member, Code: { } code } || !covered.Contains(code));
    }

    private static bool IsNormalWait(Alert alert, DateTimeOffset now) =>
        alert.Health is HealthState.Waiting && now - alert.Since < NormalWait;

    private static Alert Escalate(Alert alert, DateTimeOffset now) =>
        alert.Health is HealthState.Retrying && now - alert.Since >= LongRetry
            ? alert with { Severity = Severity.Error, Text = $"Retries have failed for over an hour. {alert.Text}" }
            : alert;

    private static bool IsHold(Alert alert) => alert.Code is RestoreGuard.Code;

    private static Alert Hold(string[] held)
    {
        string names = held is [] ? "all new tasks and feeds" : string.Join(", ", held.Take(MaxHeldNames));
        string more = held.Length > MaxHeldNames ? $", and {held.Length - MaxHeldNames} more" : "";
        return new Alert(
            Severity.Error, Area.Store, "etcd",
            $"etcd was restored from a backup, so these are held: {names}{more}. Commands issued since the backup "
            + "may have been undone. Repeat those commands, then run `ao store release`.")
        {
            Code = RestoreGuard.Code,
        };
    }
}
