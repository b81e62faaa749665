using ActorOrchestrator.Cluster.Diagnostics;
using ActorOrchestrator.Cluster.Forming;
using ActorOrchestrator.Cluster.Hosting;
using Akka;
using Akka.Actor;
using Akka.Cluster;

namespace ActorOrchestrator.Cluster;

/// <summary>Forms a cluster through etcd, without seed nodes and without a port of its own.</summary>
/// <remarks>
/// A node creates a cluster only if etcd lists no member, and a member stays listed, or downs itself before etcd can
/// forget it. So an outage never leads to a second cluster. Thread-safe.
/// </remarks>
public sealed class EtcdFormation : IExtension
{
    private readonly FormationService _service;

    private EtcdFormation(ExtendedActorSystem system)
    {
        var etcd = EtcdExtension.Get(system);
        if (system.Provider is not IClusterActorRefProvider)
        {
            throw SettingsReader.Fault("Formation needs Akka.Cluster. Call akka.WithRemoting(…).WithClustering().");
        }

        var cluster = Akka.Cluster.Cluster.Get(system);
        if (!cluster.Settings.SeedNodes.IsEmpty)
        {
            throw SettingsReader.Fault(
                "akka.cluster.seed-nodes would form a cluster separate from the one in etcd. Remove them.");
        }

        var joined = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _service = new FormationService(etcd.Shared, etcd.Settings.Formation, new AkkaMembership(cluster, joined.Task));
        system.SystemActorOf(MemberActor.Props(joined, _service.Removed), MemberActor.Name);

        var stop = CancellationTokenSource.CreateLinkedTokenSource(etcd.Shared.Closing);
        Task running = RunAsync(system, etcd.Shared, stop.Token);
        var shutdown = CoordinatedShutdown.Get(system);
        shutdown.AddTask(CoordinatedShutdown.PhaseClusterLeave, "stop-etcd-formation", async () =>
        {
            await stop.CancelAsync().ConfigureAwait(false);
            await running.ConfigureAwait(false);
            return Done.Instance;
        });
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate, "leave-etcd-formation", async () =>
        {
            await _service.LeaveAsync().ConfigureAwait(false);
            stop.Dispose();
            return Done.Instance;
        });
    }

    /// <summary>Why this node has not joined yet; null once it has.</summary>
    public string? WaitsFor => _service.Waits;

    /// <summary>Starts to join in the background, unless that has begun. <c>WithEtcdFormation</c> calls it.</summary>
    /// <exception cref="Akka.Configuration.ConfigurationException">AO-CLU-0200: options are invalid, the actor system
    /// has no cluster, or it has seed nodes.</exception>
    public static EtcdFormation Start(ActorSystem system)
    {
        ArgumentNullException.ThrowIfNull(system);
        return system.WithExtension<EtcdFormation, Provider>();
    }

    private async Task RunAsync(ActorSystem system, SharedClient shared, CancellationToken stop)
    {
        try
        {
            await Task.Run(() => _service.RunAsync(stop), stop).ConfigureAwait(false);
        }
        catch (Exception) when (stop.IsCancellationRequested)
        {
            // The actor system terminates, and has cancelled whatever was under way.
        }
        catch (Exception failure)
        {
            // Without formation the node would never join, or would miss that it has to go.
            shared.Log.FormationFailed(failure);
            _ = system.Terminate();
        }
    }

    private sealed class Provider : ExtensionIdProvider<EtcdFormation>
    {
        public override EtcdFormation CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
