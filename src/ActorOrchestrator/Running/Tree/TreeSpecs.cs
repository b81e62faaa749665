using ActorOrchestrator.Running.Loops;
using ActorOrchestrator.Running.Reactor;
using ActorOrchestrator.Running.State;
using ActorOrchestrator.Running.Txn;
using ActorOrchestrator.Running.Watcher;

namespace ActorOrchestrator.Running.Tree;

/// <summary>The parent of the four.</summary>
internal record TreeSpec(TreeSetting Tree) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new TreeLoop(carrier, Tree);
}

/// <summary>Feeds the state.</summary>
internal sealed record WatcherSpec(TreeSetting Tree, IPeer State) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new WatchLoop(carrier, State, Tree);
}

/// <summary>Keeps the snapshot.</summary>
internal record StateSpec(TreeSetting Tree) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new StateLoop(carrier, Tree);
}

/// <summary>Runs the reactor.</summary>
internal record ReactorSpec(TreeSetting Tree) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new ReactLoop(carrier, Tree);
}

/// <summary>Commits groups.</summary>
internal sealed record TxnSpec(TreeSetting Tree, IPeer State) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new CommitLoop(carrier, State, Tree);
}
