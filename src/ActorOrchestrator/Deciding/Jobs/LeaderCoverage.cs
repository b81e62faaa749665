namespace ActorOrchestrator.Deciding.Jobs;

/// <summary>Compares what members would do as the leader. Pure.</summary>
internal static class LeaderCoverage
{
    /// <summary>Whether another member would run all that the leader runs, and a leader actor that it lacks.</summary>
    /// <remarks>This is a strict partial order, so the leadership comes to rest at a member that nobody exceeds.
    /// </remarks>
    public static bool IsBetterLeader(Offer other, Offer leader) =>
        other is { IsCandidate: true, Draining: false, LeaderActors: { } actors, LeaderReactors: { } reactors }
        && leader is { LeaderActors: { } ownActors, LeaderReactors: { } ownReactors }
        && actors.ToHashSet(StringComparer.Ordinal).IsProperSupersetOf(ownActors)
        && reactors.ToHashSet(StringComparer.Ordinal).IsSupersetOf(ownReactors);

    /// <summary>Whether a member may run a leader actor of this name. Release 0.3.0 does not say.</summary>
    public static bool MayRun(Offer member, string leaderActor) =>
        member.LeaderActors?.Contains(leaderActor, StringComparer.Ordinal) ?? true;
}
