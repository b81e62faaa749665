using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Tree;

/// <summary>What the four loops of one reactor are made of.</summary>
/// <param name="State">Started first: the watcher and the commit loop must know it.</param>
/// <param name="Reactor">Runs the user's code.</param>
/// <param name="Watcher">Given the state.</param>
/// <param name="Txn">Given the state, and how often the four have been built.</param>
/// <param name="FinishTimeout">For the last groups of a reactor that has finished.</param>
internal record TreeSpec(
    StateSpec State, ReactorSpec Reactor, Func<IPeer, WatcherSpec> Watcher, Func<IPeer, int, TxnSpec> Txn,
    TimeSpan FinishTimeout) : LoopSpec
{
    /// <summary>Given the state; null if the members lie below the reactor's prefix.</summary>
    public Func<IPeer, WatcherSpec>? MemberWatcher { get; init; }

    public override Loop Make(ICarrier carrier) => new TreeLoop(carrier, State.Tree, this);
}
