using ActorOrchestrator.Cluster.Diagnostics;
using ActorOrchestrator.Cluster.Hosting;
using Akka.Actor;
using Akka.Coordination;

namespace ActorOrchestrator.Cluster.Leasing;

/// <summary>What the split-brain resolver takes for its lease. Nothing is held: each split is decided by itself, and
/// for good (decision 0015).</summary>
internal sealed class EtcdArbiter(LeaseSettings settings, ExtendedActorSystem system)
    : Akka.Coordination.Lease(settings)
{
    /// <summary>The resolver would not ask about the next split.</summary>
    public override bool CheckLease() => false;

    public override Task<bool> Release() => Task.FromResult(true);

    public override Task<bool> Acquire(Action<Exception> leaseLostCallback) => Acquire();

    public override async Task<bool> Acquire()
    {
        try
        {
            var etcd = EtcdExtension.Get(system);
            var cluster = Akka.Cluster.Cluster.Get(system);
            Akka.Cluster.ClusterEvent.CurrentClusterState state = cluster.State;
            bool survives = await new ArbiterClient(etcd.Shared, etcd.Settings.Arbiter, Settings.LeaseName)
                .DecideAsync(
                    cluster.SelfUniqueAddress.ToNode(),
                    [.. state.Unreachable.Select(member => member.UniqueAddress.ToNode())],
                    isMinority: state.Unreachable.Count * 2 > state.Members.Count)
                .ConfigureAwait(false);
            etcd.Shared.Instruments.Splits.Add(1, Instruments.Outcome(survives ? "won" : "lost"));
            return survives;
        }
        catch (Exception failure)
        {
            throw EtcdLease.Failed("Asking etcd which side survives", failure);
        }
    }
}
