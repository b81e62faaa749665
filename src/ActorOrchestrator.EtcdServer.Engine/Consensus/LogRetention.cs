using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Decides which applied entries stay in memory, so that a member that is behind gets entries instead of a
/// snapshot. Belongs to the section.</summary>
/// <param name="log">The entries.</param>
/// <param name="raft">Knows how far the others are.</param>
/// <param name="peers">Knows which of them answer.</param>
/// <param name="maxBytes">What memory has room for.</param>
internal sealed class LogRetention(MemoryStorage log, RaftNode raft, PeerActivity peers, long maxBytes)
{
    // What an entry costs besides its data.
    private const int EntryBytes = 64;

    private long _bytes;
    private long _bytesSinceLook;
    private int _entriesSinceLook;

    /// <summary>An entry was applied.</summary>
    public void OnApplied(in Entry entry)
    {
        _bytes += EntryBytes + entry.Data.Length;
        _bytesSinceLook += entry.Data.Length;
        _entriesSinceLook++;
    }

    /// <summary>A snapshot has replaced the log.</summary>
    public void Reset() => _bytes = 0;

    /// <summary>Now and then, forgets what is not needed or costs too much.</summary>
    /// <param name="applied">The newest entry that was applied.</param>
    /// <param name="storeBytes">A member that takes a snapshot of this size needs the entries that come in that time.
    /// </param>
    public void Trim(long applied, long storeBytes)
    {
        if (_entriesSinceLook < Limits.EntriesBehind && _bytesSinceLook < Math.Min(Limits.BytesBehind, maxBytes / 2))
        {
            return;
        }

        (_entriesSinceLook, _bytesSinceLook) = (0, 0);
        (long active, long silent) = Slowest();

        // Any member may lead next, and then find another a little behind.
        long forAny = raft.Conf.Voters.Length + raft.Conf.Learners.Length > 1 ? Limits.LogBytesForAnyPeer : 0;
        long forActive = Math.Max(Limits.LogBytesForActivePeer, storeBytes);
        long next = log.FirstIndex;
        while (next <= applied && _bytes > Math.Min(
            maxBytes, next > active ? forActive : next > silent ? Limits.LogBytesForSilentPeer : forAny))
        {
            _bytes -= EntryBytes + log.Entries(next, next, 0).Span[0].Data.Length;
            next++;
        }

        // Raft only needs to know that there is a snapshot: its image is made when a member needs it.
        log.CreateSnapshot(applied, raft.Conf);
        log.Compact(next - 1);
    }

    private (long Active, long Silent) Slowest()
    {
        (long active, long silent) = (long.MaxValue, long.MaxValue);
        foreach (PeerStatus peer in raft.Status().Peers.Where(peer => peer.Id != raft.Id))
        {
            if (peers.IsActive(peer.Id))
            {
                active = Math.Min(active, peer.Match);
            }
            else if (peer.Match + 1 >= log.FirstIndex)
            {
                silent = Math.Min(silent, peer.Match);
            }
        }

        return (active, silent);
    }
}
