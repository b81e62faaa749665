using ActorOrchestrator.EtcdServer.Auth;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <content>What happens because time passes.</content>
internal sealed partial class MemberCore
{
    private readonly ITimer _clock;
    private readonly long _started;
    private int _ticking;

    private void OnTime()
    {
        // Not in the section: a disk that hangs stands in there.
        GiveUpOld();
        if (Interlocked.Exchange(ref _ticking, 1) == 0)
        {
            Post(Tick);
        }
    }

    private void Tick()
    {
        Volatile.Write(ref _ticking, 0);
        if (_isOver)
        {
            return;
        }

        _raft.Tick();
        EndLeases();
        CompactByItself();
    }

    private void GiveUpOld()
    {
        TimeSpan patience = Limits.ProposalPatience + (2 * _setting.ElectionTimeout);
        long since = _setting.Time.GetTimestamp() - (long)(patience.TotalSeconds * _setting.Time.TimestampFrequency);
        foreach (Proposal late in _waiters.TakeOlderThan(since))
        {
            _setting.Metrics.ProposalsFailed.Increment();
            late.Complete(new Outcome(default, new RefusedException(EtcdErrorTexts.RequestTimedOut)));
        }
    }

    // P3: the end of a lease is a proposal like any other, so that all members delete the same keys at the same
    // revision. Few are given out at a time, so it is asked again when these are applied.
    private void EndLeases()
    {
        Span<long> due = stackalloc long[Limits.ExpiriesAtOnce];
        for (int ended = 0; ended < Limits.ExpiriesOfOneTick
            && Leases.TakeDue(due) is > 0 and var count; ended += count)
        {
            foreach (long id in due[..count])
            {
                ProposeHere(new InternalRaftRequest { LeaseRevoke = new LeaseRevokeRequest { ID = id } });
                _setting.Metrics.LeasesExpired.Increment();
            }

            Propose();
            Drain();
        }

        if (Leases.TakeCheckpoint() is { } checkpoint)
        {
            ProposeHere(new InternalRaftRequest { LeaseCheckpoint = checkpoint });
        }
    }

    private void CompactByItself()
    {
        if (_setting.Compaction?.Look(
            _setting.Time.GetElapsedTime(_started), View.Revision, View.CompactRevision) is { } revision)
        {
            ProposeHere(new InternalRaftRequest { Compaction = new CompactionRequest { Revision = revision } });
        }
    }

    // Nobody waits for it: what fails is done again when its time has come again.
    private void ProposeHere(InternalRaftRequest request) => _proposed.Enqueue(Sealed(request, AuthCaller.Server));
}
