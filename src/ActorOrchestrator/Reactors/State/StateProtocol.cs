using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.State;

/// <summary>What the state of a tree is told by its parent, and answers to it. Users' commands are those of
/// <see cref="OrchestratorProtocol"/>.</summary>
internal static class StateProtocol
{
    /// <summary>The others of the tree. They were started after the state, since they must know it.</summary>
    public sealed record Connect(IPeer Watcher, IPeer Reactor, IPeer Txn) : IInnerMessage
    {
        /// <summary>Watches the members if they lie outside the reactor's prefix; else null.</summary>
        public IPeer? MemberWatcher { get; init; }
    }

    /// <summary>Asks for one <see cref="NextSnapshot"/>, as soon as there is a snapshot with another revision or other
    /// members. It replaces an earlier wish.</summary>
    public sealed record WantSnapshot(long Revision, MemberSet? Members) : IInnerMessage;

    /// <summary>For the subscribers of a reactor.</summary>
    public sealed record NextSnapshot(string Reactor, Snapshot Snapshot) : IInnerMessage;

    /// <summary>Hand the work over. A member's reactor goes on until it finishes by itself, and so long its tree
    /// takes submissions.</summary>
    /// <param name="TicksOn">Whether it may tick on, and is told that the process is stopping.</param>
    public sealed record HandOver(bool TicksOn) : IInnerMessage;

    /// <summary>Asks how the state is.</summary>
    public sealed record GetTreeStatus : IInnerMessage;

    /// <summary>All keys were read for the first time.</summary>
    public sealed record Loaded(long Revision) : IInnerMessage;

    /// <summary>The reactor has finished; its last groups are being committed.</summary>
    public sealed record LastGroups : IInnerMessage;

    /// <summary>The reactor has finished, or nothing is left to be committed while the tree winds down.</summary>
    public sealed record Done(FinishReport Report) : IInnerMessage;

    /// <summary>The reactor goes on failing, and is not to be called any more.</summary>
    public sealed record ReactorGivenUp(ReactorFault What, string Code, string Reason) : IInnerMessage;
}
