using Akka.Actor;
using Akka.Cluster;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Cluster.Hosting;

/// <summary>The health of an actor system on etcd. A silent etcd only degrades it: restarting nodes would not help.
/// </summary>
internal static class HealthChecks
{
    public static async Task<HealthCheckResult> OfEtcdAsync(ActorSystem system, CancellationToken cancel)
    {
        var etcd = EtcdExtension.Get(system);
        string arbiter = system.Settings.Config.GetString(
            "akka.cluster.split-brain-resolver.lease-majority.lease-implementation", "");
        string[] prefixes = arbiter is SettingsReader.ArbiterPath
            ? [etcd.Settings.Lease.Prefix, etcd.Settings.Arbiter.Prefix]
            : [etcd.Settings.Lease.Prefix];
        foreach (string key in prefixes.Select(prefix => $"{prefix}/"))
        {
            try
            {
                // It never writes, but etcd checks the permissions of both branches. One that only a split needs
                // would otherwise be missed by all survivors of the first crash.
                await Txn.When(Guard.Version(key).LessThan(0)).Then(Op.Put(key, ""))
                    .CommitAsync(etcd.Client.Kv, new CallOptions { Deadline = Limits.QuickCall }, cancel)
                    .ConfigureAwait(false);
            }
            catch (EtcdException failure)
            {
                return HealthCheckResult.Degraded(
                    UserText.Escape($"AO-CLU-0201  Keys below {key} cannot be written: {failure.Message}"));
            }
        }

        return HealthCheckResult.Healthy();
    }

    public static Task<HealthCheckResult> OfFormation(ActorSystem system, EtcdFormation? formation) => Task.FromResult(
        (formation is null ? "the actor system has not started." : formation.WaitsFor ?? WhyNotUp(system)) is { } reason
            ? HealthCheckResult.Unhealthy(
                UserText.Escape($"AO-CLU-0220  This node has not joined the cluster: {reason}"))
            : HealthCheckResult.Healthy());

    public static Task<HealthCheckResult> OfDiscovery(EtcdDiscovery? discovery) => Task.FromResult(
        discovery is { IsMissing: false }
            ? HealthCheckResult.Healthy()
            : HealthCheckResult.Degraded("AO-CLU-0201  This node is not listed in etcd, so others cannot find it."));

    // A node that is only joining goes down with the members, so it cannot replace one yet. But where the cluster
    // waits for a number of nodes, the next one may be started only when this one is ready.
    private static string? WhyNotUp(ActorSystem system)
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        bool waitsForMore = cluster.Settings.MinNrOfMembers > 1 || cluster.Settings.MinNrOfMembersOfRole.Count > 0;
        return !waitsForMore && cluster.SelfMember.Status is MemberStatus.Joining
            ? "the cluster's leader has not moved it up."
            : null;
    }
}
