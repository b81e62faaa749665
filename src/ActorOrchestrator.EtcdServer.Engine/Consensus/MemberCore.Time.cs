using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <content>What happens because time passes.</content>
internal sealed partial class MemberCore
{
    private readonly ITimer _clock;
    private readonly long _started;
    private Action? _tick;
    private int _ticking;
    private long? _tickedAsLeader;
    private int? _ticksRemoved;
    private (long Flush, int Ticks) _flushing;
    private bool _hasLeaseEnded;

    /// <summary>Called once in each heartbeat interval, outside the section.</summary>
    public Action? OnTick { get; set; }

    // Callers that came before this timestamp have waited for too long (C5).
    private long PatienceBegins => _setting.Time.GetTimestamp() - (long)(
        (Limits.ProposalPatience + (2 * _setting.ElectionTimeout)).TotalSeconds * _setting.Time.TimestampFrequency);

    /// <summary>Proposes an entry that no caller waits for, if this member leads. In the section.</summary>
    /// <remarks><para>Never sent on to another leader, who has given the leases more time. What gets lost is done again
    /// when its time has come again.</para></remarks>
    /// <returns>Whether it is in this member's log.</returns>
    public bool ProposeAsLeader(InternalRaftRequest request) =>
        IsSettled && _raft.Propose(Sealed(request, AuthCaller.Server).Data) is StepResult.Ok;

    private void OnTime()
    {
        // Not in the section: a disk that hangs stands in there.
        foreach (Proposal late in _proposals.Waiters.TakeOlderThan(PatienceBegins))
        {
            _setting.Metrics.ProposalsFailed.Increment();
            late.Complete(Outcome.Refused(EtcdErrorTexts.RequestTimedOut));
        }

        _outbox.Tick();
        if (Interlocked.Exchange(ref _ticking, 1) == 0)
        {
            Post(_tick ??= Tick);
        }

        OnTick?.Invoke();
    }

    private void Tick()
    {
        Volatile.Write(ref _ticking, 0);
        if (_isOver)
        {
            return;
        }

        CountLateHeartbeat();
        _raft.Tick();
        _peers.Tick();
        _leader.Tick();
        _proposals.DropAnswered();
        long since = PatienceBegins;
        Metrics.ReadIndexesFailed.Add(_reads.Tick(since, _setting.ElectionTicks / 2, Metrics.SlowReadIndexes));
        _calls.Tick(since, _setting.ElectionTicks / 2);
        _changes.Refuse(since, EtcdErrorTexts.RequestTimedOut);
        EndLeases();
        if (Leases.TakeCheckpoint() is { } checkpoint)
        {
            ProposeAsLeader(new InternalRaftRequest { LeaseCheckpoint = checkpoint });
        }

        CompactByItself();
        CheckIntegrity();
        LeaveIfDiskHangs();
        if (++_ticksRemoved > _setting.ElectionTicks)
        {
            End(new ServerException("AO-SRV-7007", $"It was {Identity}."));
        }
    }

    private void CountLateHeartbeat()
    {
        if (_tickedAsLeader is { } last && _setting.Time.GetElapsedTime(last) > 2 * _setting.HeartbeatInterval)
        {
            Metrics.LateHeartbeats.Increment();
        }

        _tickedAsLeader = IsSettled && Members.All.Count > 1 ? _setting.Time.GetTimestamp() : null;
    }

    // It ends a little later: its answer to the removal, and its last commit index, have to get out.
    private void OnRemoved() => _ticksRemoved ??= 0;

    // P3: the end of a lease is a proposal like any other, so that all members delete the same keys at the same
    // revision.
    private void EndLeases()
    {
        Span<long> due = stackalloc long[Limits.ExpiriesAtOnce];
        foreach (long id in due[..Leases.TakeDue(due)])
        {
            ProposeAsLeader(new InternalRaftRequest { LeaseRevoke = new LeaseRevokeRequest { ID = id } });
            _setting.Metrics.LeasesExpired.Increment();
        }
    }

    // Few are given out at a time, so it is asked again when one is applied.
    private void EndMoreLeases()
    {
        if (_hasLeaseEnded)
        {
            _hasLeaseEnded = false;
            EndLeases();
        }
    }

    private void CompactByItself()
    {
        TimeSpan sinceStart = _setting.Time.GetElapsedTime(_started);
        long? due = _setting.Compaction?.Look(sinceStart, View.Revision, View.CompactRevision)
            ?? _setting.ErasureCompaction?.Look(sinceStart, View);
        if (due is { } revision)
        {
            ProposeAsLeader(new InternalRaftRequest { Compaction = new CompactionRequest { Revision = revision } });
        }
    }

    // Its heartbeats would keep it in office, while the cluster has no member to spare.
    private void LeaveIfDiskHangs()
    {
        long flush = _writer.Running;
        _flushing = (flush, flush != 0 && flush == _flushing.Flush ? _flushing.Ticks + 1 : 0);
        if (_flushing.Ticks >= Limits.ElectionsOfFlush * _setting.ElectionTicks && _peers.Successor() is > 0 and var to)
        {
            _flushing = default;
            ServerLog.DiskHangs(_setting.Log, "AO-SRV-7010", to);
            _ = _raft.TransferLeadership(to);
        }
    }
}
