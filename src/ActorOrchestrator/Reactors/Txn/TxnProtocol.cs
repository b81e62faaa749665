using System.Diagnostics;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>The conversation between the state and the transactions of a tree.</summary>
internal static class TxnProtocol
{
    /// <summary>Asks for groups to be committed, in their order, each atomically.</summary>
    /// <param name="Origin">Whose groups they are; comes back with each outcome.</param>
    /// <param name="Base">What they are evaluated on first; null if there is nothing now on which anything may be
    /// decided.</param>
    /// <param name="Groups">At least one.</param>
    public sealed record Commit(long Origin, Base? Base, ImmutableArray<PatchGroup> Groups) : IInnerMessage
    {
        /// <summary>The trace of the tick or command that they come from.</summary>
        public ActivityContext Trace { get; init; }
    }

    /// <summary>A snapshot to evaluate groups on.</summary>
    /// <param name="Snapshot">The snapshot.</param>
    /// <param name="Marker">The last marker of this tree that the watch has delivered.</param>
    public sealed record Base(Snapshot Snapshot, MarkerTrace Marker) : IInnerMessage
    {
        /// <summary>Whether a key that is held may have existed in between.</summary>
        public bool WasTouched { get; init; }

        public static Base Of(EtcdState state) => new(state.Look(), state.Marker);
    }

    /// <summary>Commit what is pending, take nothing more, then say <see cref="Closed"/>.</summary>
    public sealed record Finish : IInnerMessage;

    /// <summary>Give up what is not under way, find out what became of the rest, then say
    /// <see cref="Closed"/>.</summary>
    /// <param name="Code">Why the groups are abandoned.</param>
    public sealed record GiveUp(string Code) : IInnerMessage;

    /// <summary>Groups are done.</summary>
    /// <param name="Groups">Each is told once.</param>
    /// <param name="Barrier">The tree's last write: no tick before the watch has delivered it.</param>
    public sealed record Settled(ImmutableArray<SettledOf> Groups, long Barrier) : IInnerMessage;

    /// <summary>Asks for a <see cref="Base"/> as soon as there is one that is new enough. It replaces an earlier wish.
    /// </summary>
    public sealed record AwaitBase(BaseWanted Wanted) : IInnerMessage;

    /// <summary>Groups cannot be committed, and go on being tried. It is over with the next commit.</summary>
    public sealed record Troubled(Trouble What) : IInnerMessage;

    /// <summary>Nothing is pending, and nothing will be written any more.</summary>
    public sealed record Closed : IInnerMessage;

    /// <summary>etcd's answer to a transaction, or none.</summary>
    /// <param name="Number">Of the request: an answer to an earlier one is too late.</param>
    /// <param name="Answer">Null if there was none.</param>
    /// <param name="Failure">Why there was none.</param>
    public sealed record Answered(long Number, TxnResponse? Answer, StoreFailure? Failure) : IInnerMessage;
}
