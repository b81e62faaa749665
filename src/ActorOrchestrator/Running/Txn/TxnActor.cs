using ActorOrchestrator.Running.Actors;
using Akka.Actor;

namespace ActorOrchestrator.Running.Txn;

/// <summary>Commits the groups of a tree as fenced transactions. <see cref="CommitLoop"/> decides.</summary>
internal sealed class TxnActor(TxnSpec spec) : LoopActor(spec)
{
    public static Props Props(TxnSpec spec) => Akka.Actor.Props.Create(() => new TxnActor(spec));
}
