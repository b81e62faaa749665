using ActorOrchestrator.Reactors.Txn;

namespace ActorOrchestrator.Reactors.Tree;

/// <summary>The conversation between a tree and the orchestrator.</summary>
internal static class TreeProtocol
{
    /// <summary>All keys were read.</summary>
    public sealed record TreeReady(string Reactor, long Revision) : IInnerMessage;

    /// <summary>The tree has ended, and writes no more.</summary>
    /// <param name="Reactor">Which.</param>
    /// <param name="Report">What has become of its groups.</param>
    /// <param name="ByReactor">Whether the reactor said that it is done.</param>
    public sealed record TreeFinished(string Reactor, FinishReport Report, bool ByReactor) : IInnerMessage
    {
        /// <summary>Whether its time ran out, or one of its actors failed, before it was done.</summary>
        public bool IsCutOff { get; init; }
    }

    /// <summary>The tree cannot go on here.</summary>
    /// <param name="Reactor">Which.</param>
    /// <param name="Code">Why.</param>
    /// <param name="Reason">For people.</param>
    /// <param name="What">What is to be done about it.</param>
    public sealed record TreeFailed(string Reactor, string Code, string Reason, TreeEnd What) : IInnerMessage;

    /// <summary>Users' code in the tree has not returned. Its watchdog says so, and has closed the gate.</summary>
    public sealed record TreeHung(string Reactor, string Reason) : IInnerMessage;

    /// <summary>A transaction was refused by the fence: the tenure or session is over for the store.</summary>
    public sealed record Fenced(FenceLoss Loss) : IInnerMessage;

    /// <summary>Hand the work over, then say <see cref="TreeFinished"/>.</summary>
    /// <param name="Deadline">Then what is left is given up.</param>
    /// <param name="TicksOn">Whether the reactor finishes by itself.</param>
    public sealed record Finish(TimeSpan Deadline, bool TicksOn) : IInnerMessage;

    /// <summary>Give up at once, then say <see cref="TreeFinished"/>.</summary>
    public sealed record Stop(string Code) : IInnerMessage;

    /// <summary>Tells those who listen.</summary>
    public sealed record Happened(ImmutableArray<OrchestratorEvent> Events) : IInnerMessage;
}

/// <summary>What is to be done about a tree that cannot go on.</summary>
internal enum TreeEnd
{
    /// <summary>A new session, or a pause for the leader: it may go better elsewhere.</summary>
    Restart,

    /// <summary>Everything that is known of the store is void.</summary>
    StoreChanged,

    /// <summary>The leader resigns.</summary>
    Resign,

    /// <summary>etcd refuses this process: the leader resigns, and is not ready.</summary>
    Denied,

    /// <summary>The reactor stays off until the process is started again.</summary>
    StayOff,
}
