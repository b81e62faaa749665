namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>Something that has happened at a member.</summary>
/// <param name="Id">Counts up in each log.</param>
/// <param name="At">When, by the member's clock.</param>
/// <param name="Member">Which one.</param>
/// <param name="Kind">For programs, such as <c>leadershipChanged</c>.</param>
/// <param name="Text">For people.</param>
internal sealed record NodeEvent(long Id, DateTimeOffset At, string Member, string Kind, string Text)
{
    /// <summary>The reactor that it is about; null for the whole member.</summary>
    public string? Reactor { get; init; }

    /// <summary>What is wrong; null if nothing is.</summary>
    public string? Code { get; init; }

    /// <summary>Who leads from now on; null if it is about something else, or nobody does.</summary>
    public NodeLeader? Leader { get; init; }

    /// <summary>Whether it tells of a change of leader, which every member does.</summary>
    internal bool IsAboutLeader =>
        Kind.Equals(KindOf(typeof(OrchestratorEvent.LeadershipChanged)), StringComparison.Ordinal);

    /// <summary>Puts what has happened into words.</summary>
    /// <returns>Null for groups that are in the store: these are counted, since there are thousands.</returns>
    public static NodeEvent? Of(string member, OrchestratorEvent happened)
    {
        // Some reasons are sentences already.
        NodeEvent As(string text, string? reactor = null, string? code = null) =>
            new(Id: 0, happened.At, member, KindOf(happened.GetType()), text.TrimEnd('.') + ".")
            {
                Reactor = reactor,
                Code = code,
            };

        return happened switch
        {
            OrchestratorEvent.LeadershipChanged { Leader: null } => As("There is no leader."),
            OrchestratorEvent.LeadershipChanged { Leader: { } leader } changed =>
                As(changed.IsSelf ? "It is now the leader." : $"{leader.Member.Id} is now the leader.") with
                {
                    Leader = NodeLeader.Of(leader),
                },
            OrchestratorEvent.SessionStarted => As("Its session has started."),
            OrchestratorEvent.SessionLost lost => As($"Its session is lost: {lost.Reason}.", code: lost.Code),
            OrchestratorEvent.TreeReady ready => As($"{ready.Reactor} has read its keys.", ready.Reactor),
            OrchestratorEvent.TreeRestarted tree =>
                As($"{tree.Reactor} is restarting: {tree.Reason}.", tree.Reactor, tree.Code),
            OrchestratorEvent.TreeFinished { Report.HasLosses: true } tree =>
                As($"{tree.Reactor} stopped and abandoned {tree.Report.Abandoned} groups.", tree.Reactor),
            OrchestratorEvent.TreeFinished tree => As($"{tree.Reactor} stopped cleanly.", tree.Reactor),
            OrchestratorEvent.Resynced tree =>
                As($"{tree.Reactor} resynced its keys; {tree.Changes} differed.", tree.Reactor),
            OrchestratorEvent.KeyQuarantined tree =>
                As($"The key {tree.Key.Key} is set aside: {tree.Key.Reason}.", tree.Reactor, tree.Key.Code),
            OrchestratorEvent.GroupQuarantined tree =>
                As($"The group {tree.Group} is set aside: {tree.Reason}.", tree.Reactor, tree.Code),
            OrchestratorEvent.GroupSettled tree => tree.Group.Outcome switch
            {
                GroupOutcome.Committed or GroupOutcome.Unchanged => null,
                GroupOutcome.Aborted end => Ended(tree, end.Code, end.Reason),
                GroupOutcome.Rejected end => Ended(tree, end.Code, end.Reason),
                GroupOutcome.Abandoned end => Ended(tree, end.Code, end.Reason),
                GroupOutcome.Undetermined end => As(
                    $"The group {tree.Group.Name} may or may not be committed: {end.Reason}.", tree.Reactor, end.Code),
                _ => throw new InvalidOperationException($"Unknown outcome {tree.Group.Outcome}."),
            },
            OrchestratorEvent.DrainProgressed { TreesLeft: 0 } => As("Its work is handed over."),
            OrchestratorEvent.DrainProgressed drain =>
                As($"It is handing over its work; {drain.TreesLeft} reactors are left."),
            OrchestratorEvent.Migrated step => As($"The stored keys are now at version {step.To}."),
            OrchestratorEvent.EventsLost lost => As($"{lost.Count} events were dropped: there were too many at once."),
            _ => throw new InvalidOperationException($"Unknown event {happened}."),
        };

        NodeEvent Ended(OrchestratorEvent.GroupSettled tree, string code, string reason) => As(
            $"The group {tree.Group.Name} is not in the store: {reason}.", tree.Reactor, code);
    }

    private static string KindOf(Type type) => char.ToLowerInvariant(type.Name[0]) + type.Name[1..];
}
