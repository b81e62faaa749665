using Akka.Actor;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Cluster.Hosting;

/// <summary>The health of an actor system on etcd. A silent etcd only degrades it: restarting nodes would not help.
/// </summary>
internal static class HealthChecks
{
    public static async Task<HealthCheckResult> OfEtcdAsync(ActorSystem system, CancellationToken cancel)
    {
        var etcd = EtcdExtension.Get(system);
        try
        {
            // Below the prefix, so that a missing permission shows, too.
            await etcd.Client.Kv.GetAsync(
                $"{etcd.Settings.Lease.Prefix}/", new CallOptions { Deadline = Limits.QuickCall }, cancel)
                .ConfigureAwait(false);
            return HealthCheckResult.Healthy();
        }
        catch (EtcdException failure)
        {
            return HealthCheckResult.Degraded($"AO-CLU-0201  {failure.Message}");
        }
    }

    public static Task<HealthCheckResult> OfFormation(EtcdFormation? formation) => Task.FromResult(
        (formation is null ? "the actor system has not started." : formation.WaitsFor) is { } reason
            ? HealthCheckResult.Unhealthy($"AO-CLU-0220  This node has not joined the cluster: {reason}")
            : HealthCheckResult.Healthy());

    public static Task<HealthCheckResult> OfDiscovery(EtcdDiscovery? discovery) => Task.FromResult(
        discovery is { IsMissing: false }
            ? HealthCheckResult.Healthy()
            : HealthCheckResult.Degraded("AO-CLU-0201  This node is not listed in etcd, so others cannot find it."));
}
