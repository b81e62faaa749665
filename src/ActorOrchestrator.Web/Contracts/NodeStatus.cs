namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>How a member is, as its API tells it.</summary>
/// <param name="Orchestrator">Its orchestrator's name.</param>
/// <param name="Member">Its own name.</param>
/// <param name="ProcessId">Of the process.</param>
/// <param name="Phase">What it does as a whole.</param>
/// <param name="SessionRemaining">How long its session may be relied on without an answer of etcd.</param>
/// <param name="IsLeader">Whether it leads.</param>
/// <param name="IsEvicted">Whether it stays out of the election.</param>
/// <param name="Leader">Who leads, as last seen; null if nobody does.</param>
/// <param name="Conflicts">How often somebody else was faster, so that a group was evaluated again.</param>
/// <param name="Trees">Its reactors.</param>
internal sealed record NodeStatus(
    string Orchestrator,
    string Member,
    int ProcessId,
    OrchestratorPhase Phase,
    TimeSpan SessionRemaining,
    bool IsLeader,
    bool IsEvicted,
    NodeLeader? Leader,
    long Conflicts,
    ImmutableArray<TreeStatus> Trees)
{
    /// <summary>Current problems besides those of its reactors; an older member tells none.</summary>
    public ImmutableArray<Trouble> Troubles { get => field.IsDefault ? [] : field; init; }

    /// <summary>Puts it together.</summary>
    public static NodeStatus Of(OrchestratorStatus status, long conflicts) => new(
        status.Name, status.MemberId, Environment.ProcessId, status.Phase, status.SessionRemaining, status.IsLeader,
        status.IsEvicted, status.Leader is { } leader ? NodeLeader.Of(leader) : null, conflicts, status.Trees)
    {
        Troubles = status.Troubles,
    };
}

/// <summary>Who leads.</summary>
/// <param name="Member">Its name.</param>
/// <param name="Address">Where its API answers; empty if nowhere.</param>
/// <param name="Term">The revision at which it stood in the queue: larger for each leader.</param>
internal sealed record NodeLeader(string Member, string Address, long Term)
{
    /// <summary>As the orchestrator knows it.</summary>
    public static NodeLeader Of(LeaderInfo leader) =>
        new(leader.Member.Id, leader.Member.Address, leader.Token.CreateRevision);
}

/// <summary>A member, as another one sees it.</summary>
/// <param name="Member">Its name.</param>
/// <param name="Address">Where its API answers; empty if nowhere.</param>
/// <param name="Version">Of its program.</param>
/// <param name="StartedAt">When its session began.</param>
/// <param name="IsLeaving">Whether its key has vanished a moment ago.</param>
internal sealed record NodeMember(
    string Member, string Address, string Version, DateTimeOffset StartedAt, bool IsLeaving);

/// <summary>Why a reactor does not tick.</summary>
/// <param name="Reactor">Its name.</param>
/// <param name="Reason">The first reason that holds.</param>
/// <param name="Text">The same in one sentence.</param>
/// <param name="Since">For how long.</param>
/// <param name="Until">When it ends if nothing happens; null if something has to happen.</param>
internal sealed record NodeExplanation(string Reactor, WaitReason Reason, string Text, TimeSpan Since, TimeSpan? Until);

/// <summary>Something that is set aside.</summary>
/// <param name="Reactor">Whose.</param>
/// <param name="Kind"><c>key</c> or <c>group</c>.</param>
/// <param name="Name">The key, or the group's name.</param>
/// <param name="Code">Why, for programs.</param>
/// <param name="Reason">Why, for people.</param>
internal sealed record NodeQuarantine(string Reactor, string Kind, string Name, string Code, string Reason);

/// <summary>What has become of a command.</summary>
/// <param name="Outcome">For programs, such as <c>resigned</c>.</param>
/// <param name="Text">For people.</param>
internal sealed record NodeAnswer(string Outcome, string Text)
{
    [System.ComponentModel.Description("Of a preview: pass it as asOf, so that newer dead letters are left alone.")]
    public long? AsOf { get; init; }

    /// <summary>Whether nothing was done.</summary>
    internal bool IsPreview { get; private init; }

    /// <summary>What a command would do.</summary>
    public static NodeAnswer Preview(string text) => new("preview", text) { IsPreview = true };
}

/// <summary>An error, as problem details.</summary>
/// <param name="Type">Where it is explained.</param>
/// <param name="Title">What is wrong.</param>
/// <param name="Status">Of HTTP.</param>
/// <param name="Code">Such as AO-ORC-0104.</param>
/// <param name="Cause">Why.</param>
/// <param name="Workaround">What to do.</param>
internal sealed record NodeProblem(string Type, string Title, int Status, string Code, string Cause, string Workaround);
