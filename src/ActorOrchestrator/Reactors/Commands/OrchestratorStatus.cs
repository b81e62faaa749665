namespace ActorOrchestrator;

/// <summary>The status of an orchestrator at one moment.</summary>
/// <param name="Name">The name of the orchestrator.</param>
/// <param name="MemberId">The member id of this process.</param>
/// <param name="Phase">The overall state of the orchestrator.</param>
/// <param name="Incarnation">The id of the session; empty if there is none.</param>
/// <param name="SessionRemaining">How long the session may still be relied on without an answer from etcd.</param>
/// <param name="IsLeader">Whether this process leads.</param>
/// <param name="Leader">The last known leader; null if there is no leader.</param>
/// <param name="IsEvicted">Whether it stays out of the election.</param>
/// <param name="Trees">The reactors that run or should run.</param>
public sealed record OrchestratorStatus(
    string Name,
    string MemberId,
    OrchestratorPhase Phase,
    string Incarnation,
    TimeSpan SessionRemaining,
    bool IsLeader,
    LeaderInfo? Leader,
    bool IsEvicted,
    ImmutableArray<TreeStatus> Trees) : ILocalMessage
{
    /// <summary>How long <see cref="Phase"/> has been unchanged.</summary>
    public TimeSpan PhaseSince { get; init; }

    /// <summary>Current problems, besides those of the trees.</summary>
    public ImmutableArray<Trouble> Troubles { get; init; } = [];

    /// <summary>The member, its reactors, and current problems.</summary>
    public override string ToString() =>
        $"{Name} at {MemberId}: {Phase}{(IsLeader ? ", leads" : "")}; {ListText.Of(Trees)}"
        + string.Concat(Troubles.Select(trouble => $"; {trouble}"));
}

/// <summary>The overall state of an orchestrator.</summary>
public enum OrchestratorPhase
{
    /// <summary>It has no session yet.</summary>
    Starting,

    /// <summary>Its session is active.</summary>
    Running,

    /// <summary>Its session was lost, and the next one has to wait.</summary>
    Restarting,

    /// <summary>It is handing over its work.</summary>
    Draining,

    /// <summary>It has ended.</summary>
    Stopped,
}

/// <summary>The status of one reactor's tree.</summary>
/// <param name="Reactor">Its name.</param>
/// <param name="Scope">When it runs.</param>
/// <param name="Phase">Its current state.</param>
public sealed record TreeStatus(string Reactor, ReactorScope Scope, TreePhase Phase) : ILocalMessage
{
    /// <summary>The revision of its snapshot.</summary>
    public long Revision { get; init; }

    /// <summary>How many revisions the store is ahead; 0 if that is not known.</summary>
    public long Lag { get; init; }

    /// <summary>How many keys it has.</summary>
    public int Keys { get; init; }

    /// <summary>How many of them match no key template of the program; 0 without
    /// <see cref="OrchestratorOptions.AddSchema"/>.</summary>
    public int UnknownKeys { get; init; }

    /// <summary>How often it has ticked.</summary>
    public long Ticks { get; init; }

    /// <summary>How many groups it has committed.</summary>
    public long Commits { get; init; }

    /// <summary>How many groups are being committed.</summary>
    public int Pending { get; init; }

    /// <summary>How many keys and groups are quarantined.</summary>
    public int Quarantined { get; init; }

    /// <summary>How often it was rebuilt.</summary>
    public int Restarts { get; init; }

    /// <summary>Whether it stays off until the process is started again.</summary>
    public bool IsOff { get; init; }

    /// <summary>Why it does not tick.</summary>
    public WaitReason Waits { get; init; }

    /// <summary>The reason as a sentence; empty if it is ticking.</summary>
    public string WaitsFor { get; init; } = "";

    /// <summary>For how long it has waited for the same reason.</summary>
    public TimeSpan WaitsSince { get; init; }

    /// <summary>Current problems; empty if there are none.</summary>
    public ImmutableArray<Trouble> Troubles { get; init; } = [];

    /// <summary>Whether the tree did not answer, so that nothing else is known of it.</summary>
    internal bool IsSilent { get; init; }

    /// <summary>What it does, and current problems.</summary>
    public override string ToString() =>
        $"{Reactor}: {Phase} at revision {Revision}" + string.Concat(Troubles.Select(trouble => $", {trouble}"));
}

/// <summary>The state of a tree.</summary>
public enum TreePhase
{
    /// <summary>It should not run now: another member leads, or there is no session.</summary>
    Idle,

    /// <summary>It waits for the stored schema version.</summary>
    Gating,

    /// <summary>It reads its keys.</summary>
    Starting,

    /// <summary>It is running.</summary>
    Ready,

    /// <summary>It commits its last groups.</summary>
    Finishing,

    /// <summary>Its reactor has finished.</summary>
    Finished,

    /// <summary>It has failed, and waits before it is rebuilt.</summary>
    Failed,
}

/// <summary>A group that is quarantined because it would fail again.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Code">Such as AO-TXN-3005.</param>
/// <param name="Reason">A human-readable explanation.</param>
/// <param name="TriedAgainIn">The time until it is retried once, even if nothing changes.</param>
public sealed record QuarantinedGroup(string Name, string Code, string Reason, TimeSpan TriedAgainIn);

/// <summary>The outcome of the groups of a tree, when it ends.</summary>
/// <param name="Committed">Groups that were committed.</param>
/// <param name="Unchanged">Groups that had nothing to write.</param>
/// <param name="Aborted">Groups that aborted themselves.</param>
/// <param name="Rejected">Groups that could never be committed.</param>
/// <param name="Abandoned">Groups that were given up before they were committed.</param>
/// <param name="Undetermined">Groups whose outcome is unknown.</param>
public sealed record FinishReport(
    long Committed, long Unchanged, long Aborted, long Rejected, long Abandoned, long Undetermined)
{
    /// <summary>Whether something was lost.</summary>
    public bool HasLosses => Abandoned + Undetermined > 0;

    /// <summary>Such as <c>groups: 6 committed, 1 rejected</c>.</summary>
    public override string ToString()
    {
        (long Count, string What)[] all =
        [
            (Committed, "committed"), (Unchanged, "unchanged"), (Aborted, "aborted"), (Rejected, "rejected"),
            (Abandoned, "abandoned"), (Undetermined, "undetermined"),
        ];
        string[] some = [.. all.Where(one => one.Count > 0).Select(one => $"{one.Count} {one.What}")];
        return some.Length == 0 ? "no groups" : "groups: " + string.Join(", ", some);
    }

    internal static FinishReport None { get; } = new(0, 0, 0, 0, 0, 0);

    internal FinishReport With(GroupOutcome outcome) => outcome switch
    {
        GroupOutcome.Committed => this with { Committed = Committed + 1 },
        GroupOutcome.Unchanged => this with { Unchanged = Unchanged + 1 },
        GroupOutcome.Aborted => this with { Aborted = Aborted + 1 },
        GroupOutcome.Rejected => this with { Rejected = Rejected + 1 },
        GroupOutcome.Abandoned => this with { Abandoned = Abandoned + 1 },
        GroupOutcome.Undetermined => this with { Undetermined = Undetermined + 1 },
        _ => throw new InvalidOperationException($"{outcome} is not an outcome."),
    };

    internal FinishReport And(FinishReport other) => new(
        Committed + other.Committed, Unchanged + other.Unchanged, Aborted + other.Aborted, Rejected + other.Rejected,
        Abandoned + other.Abandoned, Undetermined + other.Undetermined);
}
