using ActorOrchestrator.Cluster.Downing;
using ActorOrchestrator.Cluster.Hosting;
using Akka.Actor;
using Akka.Cluster;
using Akka.Coordination;

namespace ActorOrchestrator.Cluster.Leasing;

/// <summary>The list of losers as a lease, for applications whose HOCON gives it to Akka's own lease-majority. Nothing
/// is held. Unlike <see cref="ResolverActor"/>, that resolver cannot withdraw a request (decision 0015).</summary>
internal sealed class EtcdArbiter(LeaseSettings settings, ExtendedActorSystem system)
    : Akka.Coordination.Lease(settings)
{
    private ClusterEvent.CurrentClusterState? _decidedOn;

    /// <summary>Always false, or the resolver would not ask about the next split.</summary>
    /// <remarks>The resolver calls it as it decides whom to down, and may acquire seconds later.</remarks>
    public override bool CheckLease()
    {
        _decidedOn = Akka.Cluster.Cluster.Get(system).State;
        return false;
    }

    public override Task<bool> Release() => Task.FromResult(true);

    public override Task<bool> Acquire(Action<Exception> leaseLostCallback) => Acquire();

    public override async Task<bool> Acquire()
    {
        try
        {
            var etcd = EtcdExtension.Get(system);
            var cluster = Akka.Cluster.Cluster.Get(system);
            ClusterEvent.CurrentClusterState state = _decidedOn ?? cluster.State;
            Split split = cluster.ViewOf(
                state.Members,
                state.Unreachable.Select(member => member.UniqueAddress).ToHashSet(),
                system.Settings.Config.GetString("akka.cluster.split-brain-resolver.lease-majority.role"));
            return await new ArbiterClient(etcd.Shared, etcd.Settings.Arbiter, Settings.LeaseName)
                .DecideAsync(split, stableAfter: TimeSpan.Zero).ConfigureAwait(false) is { } losers
                && !split.HasLost(losers);
        }
        catch (Exception failure)
        {
            throw EtcdLease.Failed("Asking etcd which side survives", failure);
        }
    }
}
