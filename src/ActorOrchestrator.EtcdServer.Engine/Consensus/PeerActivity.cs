using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Which members a leader hears. Belongs to the section.</summary>
/// <param name="raft">This member.</param>
/// <param name="electionTicks">After how many ticks of silence a member counts as gone.</param>
internal sealed class PeerActivity(RaftNode raft, int electionTicks)
{
    private readonly Dictionary<ulong, long> _heard = [];
    private long _ticks;

    /// <summary>One unit of time has passed.</summary>
    public void Tick() => _ticks++;

    /// <summary>A message has come.</summary>
    public void OnHeard(ulong id)
    {
        if (raft.Conf.IsMember(id))
        {
            _heard[id] = _ticks;
        }
    }

    /// <summary>Whether a member was heard within an election timeout. This one always is.</summary>
    public bool IsActive(ulong id) =>
        id == raft.Id || (_heard.TryGetValue(id, out long tick) && _ticks - tick <= electionTicks);

    /// <summary>The voter that could lead soonest; 0 if there is none, or this member does not lead.</summary>
    public ulong Successor() => raft.Status().Peers
        .Where(peer => peer.Id != raft.Id && raft.Conf.IsVoter(peer.Id) && IsActive(peer.Id))
        .OrderByDescending(peer => peer.Match).ThenByDescending(peer => _heard[peer.Id])
        .Select(peer => peer.Id).FirstOrDefault();
}
