using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Hosting;

/// <summary>Fails until the orchestrators that a host expects of its actor system have started.</summary>
/// <param name="directory">Where they are found.</param>
/// <param name="names">Without any, one is expected.</param>
internal sealed class StartedHealthCheck(OrchestratorDirectory directory, IEnumerable<string> names) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        string? missing = names.FirstOrDefault(name => directory.Find(name) is null);
        return Task.FromResult(
            missing is not null ? OrchestratorHealthCheck.NotStarted($"the orchestrator \"{missing}\" has not started")
            : directory.IsEmpty ? OrchestratorHealthCheck.NotStarted(
                "no orchestrator has started. Call akka.WithOrchestrator<MyReactor>(…) in AddAkka, or "
                + "services.AddActorOrchestrator(…)")
            : HealthCheckResult.Healthy());
    }
}
