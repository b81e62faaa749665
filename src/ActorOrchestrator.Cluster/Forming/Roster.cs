namespace ActorOrchestrator.Cluster.Forming;

/// <summary>What etcd says of a cluster at one revision (decision 0014).</summary>
/// <param name="Id">The node that has founded it; null if there is none.</param>
/// <param name="IdRevision">When that was written; 0 for never.</param>
/// <param name="Entries">Every node that may be a member.</param>
internal sealed record Roster(string? Id, long IdRevision, ImmutableArray<RosterEntry> Entries)
{
    public RosterEntry? At(string address) => Entries.FirstOrDefault(
        entry => address.Equals(entry.Node?.Address, StringComparison.Ordinal));
}

/// <summary>A listed node.</summary>
/// <param name="Key">Its key.</param>
/// <param name="Node">Null if the value cannot be read. Such a key still prevents a founding.</param>
/// <param name="Revision">When it was written.</param>
/// <param name="HasTtl">Whether etcd forgets it when its node is silent.</param>
internal sealed record RosterEntry(string Key, NodeId? Node, long Revision, bool HasTtl = false);
