using ActorOrchestrator.Etcd;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Watcher;

/// <summary>What the watcher of a tree is made of.</summary>
/// <param name="Tree">Its tree.</param>
/// <param name="Etcd">The store.</param>
/// <param name="Timeout">Of the request for one page.</param>
/// <param name="State">Whom it feeds.</param>
internal sealed record WatcherSpec(TreeContext Tree, IEtcdClient Etcd, TimeSpan Timeout, IPeer State) : LoopSpec
{
    /// <summary>Whether all keys are listed again once an interrupted watch goes on. Nothing else shows a restore that
    /// has caught up meanwhile to a reader that writes nothing.</summary>
    public bool AuditsAfterInterruption { get; init; }

    /// <summary>Whether the lists are empty and only tell their revision. For a prefix with too many keys to keep.
    /// </summary>
    public bool ShowsOnlyChanges { get; init; }

    public override Loop Make(ICarrier carrier) => new WatchLoop(carrier, this);
}
