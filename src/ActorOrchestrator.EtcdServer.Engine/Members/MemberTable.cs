using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Members;

/// <summary>Who belongs to the cluster, and where they are reached. Immutable, so that every thread may look.</summary>
/// <param name="All">By id. A member that was never started has no name.</param>
/// <param name="Removed">Ids that never return.</param>
internal sealed record MemberTable(
    ImmutableSortedDictionary<ulong, Member> All, ImmutableSortedSet<ulong> Removed)
{
    /// <summary>A cluster that begins with some members; with none for a member that is about to join one.</summary>
    public static MemberTable Of(IEnumerable<Member> founders) =>
        new(founders.ToImmutableSortedDictionary(member => member.ID, member => member), []);

    /// <summary>A member that is there.</summary>
    /// <exception cref="RefusedException">It is not.</exception>
    public Member Find(ulong id) => All.GetValueOrDefault(id)
        ?? throw new RefusedException(EtcdErrorTexts.MemberNotFound);

    /// <summary>What an applied change makes of the table.</summary>
    public MemberTable Apply(ConfChange change, Member member)
    {
        if (change.Changes[0].Kind is MemberChangeKind.RemoveNode)
        {
            return new(All.Remove(member.ID), Removed.Add(member.ID));
        }

        // The member may have told its name since the change was proposed.
        Member changed = (All.GetValueOrDefault(member.ID) ?? member).Clone();
        changed.IsLearner = member.IsLearner;
        changed.PeerURLs.Clear();
        changed.PeerURLs.Add(member.PeerURLs);
        return this with { All = All.SetItem(member.ID, changed) };
    }

    /// <summary>The table with what a member tells of itself when it starts.</summary>
    public MemberTable WithAttributes(ClusterMemberAttrSetRequest told)
    {
        if (!All.TryGetValue(told.MemberID, out Member? known))
        {
            return this;
        }

        Member member = known.Clone();
        member.Name = told.MemberAttributes.Name;
        member.ClientURLs.Clear();
        member.ClientURLs.Add(told.MemberAttributes.ClientUrls);
        return this with { All = All.SetItem(member.ID, member) };
    }
}
