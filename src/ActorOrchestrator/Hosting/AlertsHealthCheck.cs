using ActorOrchestrator.Etcd.Protocol;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Hosting;

/// <summary>Degraded while the cluster has an alert. Never unhealthy: restarting this process would not help, and some
/// probes restart by that.</summary>
/// <param name="find">Finds the orchestrator, once it has started.</param>
internal sealed class AlertsHealthCheck(Func<Orchestrator?> find) : IHealthCheck
{
    public static string NameOf(string orchestrator) => $"actororchestrator-{orchestrator}-alerts";

    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (find() is not { Alerts: [var worst, ..] alerts } orchestrator)
        {
            return Task.FromResult(HealthCheckResult.Healthy());
        }

        // A health endpoint needs no token, and the text of an alert can quote a row.
        string more = alerts.Count > 1 ? $", and {alerts.Count - 1} more" : "";
        string reason = $"{worst.Severity.ToString().ToLowerInvariant()}: {worst.Title}{more}. "
            + $"Run `ao status --root {orchestrator.Setting.Root}`.";
        var data = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["code"] = worst.Code,
            ["since"] = worst.Since,
        };
        return Task.FromResult(HealthCheckResult.Degraded(UserText.Escape(reason), data: data!));
    }
}
