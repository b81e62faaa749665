using ActorOrchestrator.DataMigration.Hosting;

namespace ActorOrchestrator.DataMigration.Master;

/// <summary>Says when a leader that cannot reach or write the store makes way for another member.</summary>
/// <remarks>
/// There are two ways to fail. A group that this member has no right to is refused, and ticks go on: the reactor counts
/// the time. A full or silent store holds the groups, and no tick comes any more: then only who looks from outside sees
/// it. What a group or a value itself is to blame for is neither, and never costs the leadership.
/// </remarks>
/// <param name="limit">How long is too long.</param>
internal sealed class MasterPatience(TimeSpan limit)
{
    private const string ManyConflicts = "AO-TXN-3010";

    private TimeSpan? _deniedSince;

    /// <summary>Whether nothing but refusals has come for too long.</summary>
    /// <param name="settled">What has become of the groups since the last tick.</param>
    /// <param name="now">On the monotonic clock.</param>
    public bool IsOver(ImmutableArray<SettledGroup> settled, TimeSpan now)
    {
        // What is still wanted is refused again at each tick: a tick without a refusal has nothing to complain about.
        bool isDenied = settled.Any(group => group.Outcome is GroupOutcome.Rejected { IsForbidden: true })
            && !settled.Any(group => group.Outcome is GroupOutcome.Committed);
        _deniedSince = isDenied ? _deniedSince ?? now : null;
        return now - _deniedSince > limit;
    }

    /// <summary>Why the leader should resign although, or because, its reactor is not asked any more.</summary>
    /// <param name="status">Of its orchestrator.</param>
    /// <returns>Null if it should not.</returns>
    public string? WhyResign(OrchestratorStatus status)
    {
        TreeStatus? master = status.Trees.FirstOrDefault(
            tree => tree.Reactor.Equals(MigrationReactors.Master, StringComparison.Ordinal));
        bool waitsForStore = master is
        {
            Waits: WaitReason.Loading or WaitReason.Resyncing or WaitReason.PendingGroups or WaitReason.Barrier,
        };

        // Who is slower than others has a store that works.
        return status.IsLeader && waitsForStore && master!.WaitsSince > limit
            && !master.Troubles.Any(trouble => trouble.Code is ManyConflicts)
                ? $"AO-MST-4304  The master has waited too long for the store: {master.WaitsFor}. "
                    + string.Join(' ', master.Troubles.Select(trouble => $"{trouble.Code}: {trouble.Reason}."))
                : null;
    }
}
