namespace ActorOrchestrator.Raft;

/// <summary>What a leader, or a candidate, knows of one member.</summary>
/// <remarks>
/// <para><b>Probe</b>: where the logs part is not known. One message, then silence until an answer.</para>
/// <para><b>Replicate</b>: entries go out without waiting, as far as the window allows.</para>
/// <para><b>Snapshot</b>: the log does not reach back far enough. Silence until a snapshot arrives or fails.</para>
/// </remarks>
/// <param name="id">The member's.</param>
/// <param name="next">The entry that it is sent first.</param>
/// <param name="config">For the window.</param>
internal sealed class PeerProgress(ulong id, long next, RaftConfig config)
{
    private readonly Inflights _window = new(config.MaxInflightMessages, config.MaxInflightBytes);

    // Up to where the member has been told that the log is committed.
    private long _commitSent;
    private long _snapshotIndex;

    public ulong Id { get; } = id;

    /// <summary>Whether this is the node that keeps the record: it is sent nothing and always heard.</summary>
    public bool IsSelf { get; } = id == config.Id;

    public PeerFlow Flow { get; private set; }

    /// <summary>Up to where its saved log is known to be the leader's.</summary>
    public long Match { get; private set; }

    public long Next { get; private set; } = next;

    /// <summary>Whether it was heard since the leader last looked for its quorum.</summary>
    public bool IsActive { get; set; }

    /// <summary>Whether it is sent a message even if nothing is new, to find out what was lost.</summary>
    public bool IsDue { get; set; } = true;

    /// <summary>Whether the last entry that it has called committed is not in the leader's log.</summary>
    public bool IsDiverged { get; set; }

    /// <summary>The newest read whose heartbeat it has answered.</summary>
    public long ReadSeen { get; set; } = id == config.Id ? long.MaxValue : 0;

    /// <summary>How it voted; null as long as it has not.</summary>
    public bool? Vote { get; set; }

    /// <summary>Whether there is something to send to it now.</summary>
    public bool Owes(long lastIndex, long committed) => !IsSelf && Flow switch
    {
        PeerFlow.Probe => IsDue,
        PeerFlow.Replicate => IsDue
            || (!_window.IsFull && (Next <= lastIndex || _commitSent < Math.Min(committed, Next - 1))),
        _ => false,
    };

    /// <summary>Whether a message may carry entries: with a full window it only asks what has arrived.</summary>
    public bool TakesEntries => Flow == PeerFlow.Probe || !_window.IsFull;

    public void OnSent(int entries, long bytes, long committed)
    {
        IsDue = false;
        _commitSent = Math.Min(committed, Next - 1 + entries);
        if (Flow == PeerFlow.Replicate && entries > 0)
        {
            Next += entries;
            _window.Add(Next - 1, bytes);
        }
    }

    public void OnSnapshotSent(long index)
    {
        Enter(PeerFlow.Snapshot);
        _snapshotIndex = index;
    }

    /// <summary>Its saved log agrees up to an index.</summary>
    /// <param name="index">That index; lower than known if the answer is late.</param>
    /// <param name="firstIndex">Of the leader's log.</param>
    /// <returns>Whether that is news.</returns>
    public bool OnAccepted(long index, long firstIndex)
    {
        bool isNews = index > Match;
        Match = Math.Max(Match, index);
        Next = Math.Max(Next, Match + 1);
        _window.FreeTo(index);
        // Any snapshot that meets the log will do, not only the one that was sent: the application may have sent a
        // newer one.
        if ((Flow == PeerFlow.Probe && index == Match) || (Flow == PeerFlow.Snapshot && Match + 1 >= firstIndex))
        {
            Enter(PeerFlow.Replicate);
            Next = Match + 1;
        }

        return isNews;
    }

    /// <summary>Its log differs at an index.</summary>
    /// <param name="index">The place before the entries that it was sent.</param>
    /// <param name="hint">The last place at which the logs may agree.</param>
    public void OnRefused(long index, long hint)
    {
        if (Flow == PeerFlow.Replicate && index > Match)
        {
            Enter(PeerFlow.Probe);
            IsDue = true;
        }
        else if (Flow == PeerFlow.Probe && index == Next - 1)
        {
            Next = Math.Max(Math.Min(index, hint + 1), Match + 1);
            IsDue = true;
        }
    }

    /// <summary>A message was lost. The answer to a heartbeat will show that it is worth to send the next.</summary>
    public void OnLost()
    {
        if (Flow == PeerFlow.Replicate)
        {
            Enter(PeerFlow.Probe);
        }
    }

    /// <summary>The snapshot that it was sent has arrived or has not.</summary>
    public void OnSnapshotReported(bool ok)
    {
        if (Flow == PeerFlow.Snapshot)
        {
            Enter(PeerFlow.Probe);
            Next = ok ? Math.Max(Next, _snapshotIndex + 1) : Next;
        }
    }

    public PeerStatus Describe() => new(
        Id,
        Flow,
        Match,
        Next,
        IsActive || IsSelf,
        IsPaused: !IsSelf && !Owes(lastIndex: long.MaxValue, committed: 0),
        _window.Count,
        _window.Bytes);

    private void Enter(PeerFlow flow)
    {
        Flow = flow;
        IsDue = false;
        Next = Match + 1;
        _commitSent = flow == PeerFlow.Replicate ? _commitSent : 0;
        _window.Clear();
    }
}
