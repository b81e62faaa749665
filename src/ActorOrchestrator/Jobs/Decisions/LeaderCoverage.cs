namespace ActorOrchestrator.Jobs;

/// <summary>Compares what members would do as the leader. Pure.</summary>
internal static class LeaderCoverage
{
    /// <summary>Whether another member would run all that the leader runs, and a leader actor that it lacks.</summary>
    /// <remarks>This is a strict partial order, so the leadership comes to rest at a member that nobody exceeds.
    /// </remarks>
    public static bool IsBetterLeader(Offer other, Offer leader) =>
        Covers(other, leader) && SetOf(other.LeaderActors).IsProperSupersetOf(leader.LeaderActors!);

    /// <summary>Whether a resignation would bring the leadership to a member where fewer leader actors fail.</summary>
    /// <remarks>A leader cannot choose its successor. So each candidate ahead of that member must have a reason to
    /// resign in its favor too. Otherwise the leadership could stay where healthy actors or reactors are missing.
    /// </remarks>
    /// <param name="leader">The offer of the leader.</param>
    /// <param name="successors">In the order of the election; null for a candidate without an offer.</param>
    public static bool ReachesHealthierLeader(Offer leader, IEnumerable<Offer?> successors)
    {
        List<Offer> ahead = [];
        foreach (Offer? candidate in successors)
        {
            if (candidate is null)
            {
                return false;
            }

            if (IsHealthier(candidate, leader)
                && ahead.TrueForAll(other => IsBetterLeader(candidate, other) || IsHealthier(candidate, other)))
            {
                return true;
            }

            ahead.Add(candidate);
        }

        return false;
    }

    /// <summary>Whether a member may run a leader actor of this name. Release 0.3.0 does not say.</summary>
    public static bool MayRun(Offer member, string leaderActor) =>
        member.LeaderActors?.Contains(leaderActor, StringComparer.Ordinal) ?? true;

    private static bool IsHealthier(Offer other, Offer leader) =>
        Covers(other, leader) && SetOf(other.FailingLeaderActors).IsProperSubsetOf(leader.FailingLeaderActors ?? []);

    private static bool Covers(Offer other, Offer leader) =>
        other is { IsCandidate: true, Draining: false, LeaderActors: { } actors, LeaderReactors: { } reactors }
        && leader is { LeaderActors: { } ownActors, LeaderReactors: { } ownReactors }
        && SetOf(actors).IsSupersetOf(ownActors)
        && SetOf(reactors).IsSupersetOf(ownReactors);

    private static HashSet<string> SetOf(string[]? names) => new(names ?? [], StringComparer.Ordinal);
}
