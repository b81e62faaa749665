using ActorOrchestrator.Etcd;
using ActorOrchestrator.Running.Context;
using ActorOrchestrator.Running.Loops;

namespace ActorOrchestrator.Running.Watcher;

/// <summary>What the watcher of a tree is made of.</summary>
/// <param name="Tree">Its tree.</param>
/// <param name="Etcd">The store.</param>
/// <param name="Timeout">Of the request for one page.</param>
/// <param name="State">Whom it feeds.</param>
internal sealed record WatcherSpec(TreeContext Tree, IEtcdClient Etcd, TimeSpan Timeout, IPeer State) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new WatchLoop(carrier, this);
}
