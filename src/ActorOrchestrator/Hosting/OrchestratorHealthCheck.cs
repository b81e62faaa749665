using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Monitoring;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Hosting;

/// <summary>Asks an orchestrator how it is.</summary>
/// <param name="find">Finds it, once it has started.</param>
/// <param name="name">Its name.</param>
/// <param name="judge">What its status means.</param>
internal sealed class OrchestratorHealthCheck(
    Func<Orchestrator?> find, string name, Func<OrchestratorStatus, ImmutableArray<HealthFinding>> judge)
    : IHealthCheck
{
    // Each tree has one second; then the root answers without it.
    private static readonly TimeSpan Wait = TimeSpan.FromSeconds(2);

    /// <summary>The checks of one orchestrator, with their names and tags.</summary>
    public static IEnumerable<(string Name, string[] Tags, IHealthCheck Check)> Of(
        string name, Func<Orchestrator?> find) =>
    [
        ($"actororchestrator-{name}-live", ["live"], new OrchestratorHealthCheck(find, name, HealthJudge.Live)),
        ($"actororchestrator-{name}-ready", ["ready"], new OrchestratorHealthCheck(find, name, HealthJudge.Ready)),
        (AlertsHealthCheck.NameOf(name), [], new AlertsHealthCheck(find)),
    ];

    public static HealthCheckResult NotStarted(string reason) => Result([Fatal("AO-ORC-0106", reason)], time: null);

    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (find() is not { } orchestrator)
        {
            return NotStarted($"the orchestrator \"{name}\" has not started");
        }

        ImmutableArray<HealthFinding> findings;
        try
        {
            OrchestratorStatus status = await orchestrator
                .AskAsync<OrchestratorStatus>(new OrchestratorProtocol.GetStatus(), Wait, cancellationToken)
                .ConfigureAwait(false);
            findings = orchestrator.Failure is var (code, reason) ? [Fatal(code, reason)] : judge(status);
        }
        catch (TimeoutException)
        {
            findings = [Fatal("AO-ORC-0105", $"the orchestrator \"{name}\" does not answer, or has stopped")];
        }

        return Result(findings, orchestrator.Setting.Time);
    }

    private static HealthFinding Fatal(string code, string reason) =>
        new(HealthStatus.Unhealthy, code, reason, TimeSpan.Zero);

    private static HealthCheckResult Result(ImmutableArray<HealthFinding> findings, TimeProvider? time)
    {
        if (findings is not [var worst, ..])
        {
            return HealthCheckResult.Healthy();
        }

        string all = string.Join("; ", findings.Select(finding => $"{finding.Code}  {finding.Reason}"));
        var data = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["code"] = worst.Code,
            ["reason"] = UserText.Escape(worst.Reason),
        };
        if (time is not null)
        {
            data["since"] = time.GetUtcNow() - worst.Since;
        }

        return new HealthCheckResult(worst.Status, UserText.Escape(all), exception: null, data);
    }
}
