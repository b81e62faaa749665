namespace ActorOrchestrator.Cluster.Forming;

/// <summary>The next step of a node that is not a member yet. Pure.</summary>
internal abstract record JoinPlan
{
    private JoinPlan()
    {
    }

    public static JoinPlan Of(Roster roster, NodeId self, bool mayFound)
    {
        ImmutableArray<RosterEntry> others = roster.Entries.RemoveAll(entry => entry.Node == self);
        return roster.At(self.Address) switch
        {
            { } past when past.Node != self => new Forget(past),
            not null when $"{self}".Equals(roster.Id, StringComparison.Ordinal) => new JoinSelf(),
            not null when roster.Id is { } id => new Join(id),
            _ when !others.IsEmpty => new Probe(others),
            null when mayFound => new Found(),
            _ => new Wait(),
        };
    }

    /// <summary>An earlier run had this address. That this run listens there proves its end.</summary>
    public sealed record Forget(RosterEntry Entry) : JoinPlan;

    /// <summary>Lists this node as the first one, unless another is quicker.</summary>
    public sealed record Found : JoinPlan;

    /// <summary>Lists this node once one of these answers as a member.</summary>
    public sealed record Probe(ImmutableArray<RosterEntry> Others) : JoinPlan;

    /// <summary>It is listed as the founder.</summary>
    public sealed record JoinSelf : JoinPlan;

    /// <summary>It is listed, and bound to this cluster from now on.</summary>
    public sealed record Join(string ClusterId) : JoinPlan;

    /// <summary>There is no cluster, and another node has to found it.</summary>
    public sealed record Wait : JoinPlan;
}
