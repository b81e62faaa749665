namespace ActorOrchestrator.Cluster.Downing;

/// <summary>One node's view of a cluster in which some members are unreachable. Pure (decision 0015).</summary>
/// <param name="Self">The node that has this view.</param>
/// <param name="Members">In the order of their addresses, with this node.</param>
internal sealed record Split(NodeId Self, ImmutableArray<SplitMember> Members)
{
    public ImmutableArray<NodeId> Unreachable => Nodes(member => !member.IsReachable);

    /// <summary>The nodes on this side.</summary>
    public ImmutableArray<NodeId> Reachable => Nodes(member => member.IsReachable);

    /// <summary>Akka removes an unreachable member by itself only if that is Exiting or Down.</summary>
    public bool NeedsVerdict =>
        SelfStage is not Stage.Gone && Members.Any(member => member is { IsReachable: false, Stage: not Stage.Gone });

    /// <summary>Of two equal sides, the one without the lowest address.</summary>
    public bool IsMinority
    {
        get
        {
            SplitMember[] voters =
                [.. Members.Where(member => member is { HasRole: true, Stage: Stage.Up or Stage.Leaving })];
            int lead = voters.Sum(voter => voter.IsReachable ? 1 : -1);
            return lead < 0 || (lead is 0 && voters is [{ IsReachable: false }, ..]);
        }
    }

    /// <summary>A side whose nodes all leave must not win: the other one may have removed them without a verdict.
    /// </summary>
    public bool IsLeaving => Members.All(member => !member.IsReachable || member.Stage is Stage.Leaving or Stage.Gone);

    private Stage SelfStage => Members.FirstOrDefault(member => member.Node == Self)?.Stage ?? Stage.Gone;

    /// <summary>Whether this node has lost to an earlier verdict.</summary>
    /// <remarks>A winner lists only the members that it knows. It knows all that are Up, but perhaps not one that has
    /// just joined or is leaving. Such a node has therefore lost if any member has.</remarks>
    public bool HasLost(IReadOnlySet<NodeId> losers) => losers.Contains(Self)
        || (SelfStage is not Stage.Up && Nodes(member => member.Stage is not Stage.Gone).Any(losers.Contains));

    /// <summary>The members that this node has to down, once etcd lists these losers.</summary>
    /// <remarks>A node that has lost takes along those on its side that the winner may not know. It leaves the others
    /// alone: if only one link is broken, the winner is among them.</remarks>
    public ImmutableArray<NodeId> ToDown(IReadOnlySet<NodeId> losers)
    {
        bool hasLost = HasLost(losers);
        return Nodes(member => member.Stage is not Stage.Gone
            && (losers.Contains(member.Node) || (hasLost && member is { IsReachable: true, Stage: not Stage.Up })));
    }

    private ImmutableArray<NodeId> Nodes(Func<SplitMember, bool> wanted) =>
        [.. Members.Where(wanted).Select(member => member.Node)];
}

/// <summary>A member as one node sees it.</summary>
/// <param name="Node">Its address and uid.</param>
/// <param name="Stage">Its status.</param>
/// <param name="IsReachable">Always true of the node that has the view.</param>
/// <param name="HasRole">Whether it counts towards the size of its side.</param>
internal sealed record SplitMember(NodeId Node, Stage Stage, bool IsReachable, bool HasRole);

/// <summary>Akka's <c>MemberStatus</c>, as far as it matters in a split.</summary>
internal enum Stage
{
    /// <summary>Joining or WeaklyUp.</summary>
    Joining,
    Up,
    Leaving,

    /// <summary>Exiting or Down.</summary>
    Gone,
}
