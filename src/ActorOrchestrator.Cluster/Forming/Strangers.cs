namespace ActorOrchestrator.Cluster.Forming;

/// <summary>Finds the entries that a member may delete. Pure; one thread at a time.</summary>
/// <param name="patience">How long a listed node may take to become a member.</param>
internal sealed class Strangers(TimeSpan patience)
{
    private readonly HashSet<NodeId> _removed = [];
    private Dictionary<long, TimeSpan> _since = [];

    /// <summary>The cluster has removed a node: it will never be a member again.</summary>
    public void Removed(NodeId node)
    {
        // Those that are forgotten here are deleted as strangers.
        if (_removed.Count >= Limits.Nodes)
        {
            _removed.Clear();
        }

        _removed.Add(node);
    }

    /// <summary>Entries of removed nodes, and of those that the cluster has not known for the whole patience.</summary>
    public ImmutableArray<RosterEntry> Gone(Roster roster, IReadOnlySet<NodeId> members, TimeSpan now)
    {
        RosterEntry[] unknown = [.. roster.Entries.Where(entry => entry.Node is { } node && !members.Contains(node))];
        _since = unknown.DistinctBy(entry => entry.Revision)
            .ToDictionary(entry => entry.Revision, entry => _since.GetValueOrDefault(entry.Revision, now));
        return
        [
            .. unknown.Where(entry =>
                _removed.Contains(entry.Node.GetValueOrDefault()) || now - _since[entry.Revision] >= patience),
        ];
    }
}
