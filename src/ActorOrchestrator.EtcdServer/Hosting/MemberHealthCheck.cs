using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Fails while the member of a replica does not take part in its cluster.</summary>
/// <remarks>The replica's orchestrator is ready then, because it uses the other members. A rolling restart that went on
/// would stop one of those, and with it the store.</remarks>
internal sealed class MemberHealthCheck(EmbeddedEtcdHost host, TimeProvider time) : IHealthCheck
{
    private const string Code = "AO-SRV-7214";

    // As long as the checks of an orchestrator wait.
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(2);

    public static HealthCheckRegistration Registration => new(
        "embedded-etcd",
        provider => new MemberHealthCheck(
            provider.GetRequiredService<EmbeddedEtcdHost>(), provider.GetService<TimeProvider>() ?? ServerParts.Clock),
        failureStatus: null, ["ready"]);

    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (!host.RunsServer)
        {
            return HealthCheckResult.Healthy();
        }

        if (host.StartedServer is not { Ready.IsCompletedSuccessfully: true } server)
        {
            return Unhealthy("has not joined its cluster yet");
        }

        try
        {
            await server.ConfirmQuorumAsync().WaitAsync(ReadTimeout, time, cancellationToken).ConfigureAwait(false);
            return HealthCheckResult.Healthy();
        }
        catch (Exception failure) when (failure is RefusedException or TimeoutException)
        {
            return Unhealthy("does not reach a majority of its cluster");
        }
    }

    private static HealthCheckResult Unhealthy(string problem)
    {
        string reason = $"the etcd member of this process {problem}";
        var data = new Dictionary<string, object>(StringComparer.Ordinal) { ["code"] = Code, ["reason"] = reason };
        return HealthCheckResult.Unhealthy($"{Code}  {reason}", data: data);
    }
}
