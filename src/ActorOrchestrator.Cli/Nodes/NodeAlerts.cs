using ActorOrchestrator.ChangeCapture.Hosting;
using ActorOrchestrator.Dashboard;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Cli.Nodes;

/// <summary>What <c>ao node</c> monitors beyond what any host does.</summary>
internal static class NodeAlerts
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    /// <summary>Tasks and feeds of one name are one cluster, so a feed without any capture has an alert too.</summary>
    public static void Configure(MonitorOptions monitor, NodeSetting setting)
    {
        monitor.Interval = Interval;
        monitor.Workloads.Add((_, time, services) => new MembersWorkload(services!, time));
        if (setting.Work is NodeWork.Migration)
        {
            monitor.Workloads.Add((etcd, time, _) => new FeedsWorkload(etcd, setting.Migration.Cluster, time));
        }
        else if (setting is { Work: NodeWork.Capture, Feeds.Cluster: var cluster })
        {
            var options = new MigrationOptions { Cluster = cluster };
            monitor.Workloads.Add((etcd, time, _) => new TasksWorkload(etcd, options, time));
        }
    }

    /// <summary>A node has one check of alerts, with the released name.</summary>
    public static void AddHealthCheck(IServiceCollection services) => services
        .AddOptions<HealthCheckServiceOptions>().PostConfigure<OrchestratorDirectory>((health, directory) =>
        {
            HealthCheckRegistration[] checks =
            [
                .. directory.Names.Select(AlertsHealthCheck.NameOf).Select(name => health.Registrations.Single(
                    check => check.Name.Equals(name, StringComparison.Ordinal))),
            ];
            checks[0].Name = "alerts";
            Array.ForEach(checks[1..], twin => health.Registrations.Remove(twin));
        });
}
