using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <content>What runs in the section: from proposals to the log, from the log to the store, from the store to readers.
/// </content>
internal sealed partial class MemberCore : ILogOwner
{
    private MemberTable? _membersShown;
    private bool _hasMore;

    private bool IsOnlyVoter => _raft.Conf.Voters is [var only] && only == _raft.Id;

    /// <inheritdoc/>
    void ILogOwner.OnFlushed(long term, long index)
    {
        // Only a leader counts its own disk.
        if (term == Volatile.Read(ref _termAsLeader))
        {
            Post(() => _raft.ReportFlushed(term, index));
        }
    }

    /// <inheritdoc/>
    void ILogOwner.OnFailed(Exception failure) => Post(() => End(failure));

    private void Run()
    {
        try
        {
            DoJobs();
            if (!_isOver)
            {
                Work();
            }
        }
        catch (Exception failure)
        {
            // Whatever it was: the store may be half changed now, and must not answer anybody.
            End(failure is RaftViolationException ? new ServerException("AO-SRV-7008", failure.Message) : failure);
        }

        if (_isOver)
        {
            // Somebody may wait for each of them: they look by themselves whether there is still something to do.
            DoJobs();
            _reads.Close();
            _received.Clear();
        }

        _completions.Release();
    }

    private void Work()
    {
        TakeFrames();
        NameTerm();
        _check.Verify();
        _proposals.Propose(_writer.HasRoom);
        _changes.Propose(Members, IsSettled);
        _reads.Ask();
        Drain();
        Publish();
        Compact();
        SnapshotIfDue();

        // What the entries have made possible is done in the next round, after their callers have their answers.
        if (_hasMore || _reads.HasQuestion)
        {
            _hasMore = false;
            _section.Enter();
        }
    }

    private void DoJobs()
    {
        while (_jobs.TryDequeue(out Action? job))
        {
            job();
        }
    }

    private void Drain()
    {
        while (_raft.HasReady)
        {
            Ready ready = _raft.Ready();
            FollowLeader();
            bool isFlushed = Save(ready);
            ApplyAll(ready.CommittedEntries.Span);
            foreach (ReadState read in ready.ReadStates.Span)
            {
                _reads.OnAnswer(read);
            }

            _raft.Advance(ready, isFlushed);
            EndMoreLeases();
            if (!_isReplayed)
            {
                FreeReplayed();
            }
        }

        _retention.Trim(_index, View.SizeBytes);
    }

    // Timed as a batch, so that the clock is not read for each entry.
    private void ApplyAll(ReadOnlySpan<Entry> entries)
    {
        if (entries.IsEmpty)
        {
            return;
        }

        long from = _setting.Time.GetTimestamp();
        foreach (ref readonly Entry entry in entries)
        {
            Apply(entry);
        }

        Metrics.CountBatch(_setting.Time.GetElapsedTime(from));
    }

    /// <returns>Whether the whole log is on the disk now.</returns>
    private bool Save(Ready ready)
    {
        HardState before = _log.HardState, state = ready.HardState ?? before;
        if (ready.Snapshot is { } snapshot)
        {
            Install(snapshot);
        }

        _log.Append(ready.Entries.Span);
        _log.SetHardState(state);

        // A commit index alone is not written: the next entries bring it along.
        if (ready.MustSync)
        {
            _writer.Add(state, ready.Entries);
        }

        // A term or a vote is on the disk before any message shows it. The only voter has no one to work for in the
        // meantime, and saves itself the hop to another thread.
        bool isFlushed = ready.MustSync && (state.Term != before.Term || state.Vote != before.Vote || IsOnlyVoter);
        if (isFlushed)
        {
            _writer.Flush();
        }

        foreach (ref readonly Message message in ready.Messages.Span)
        {
            Dispatch(message);
        }

        _writer.Start();
        return isFlushed;
    }

    private void Publish()
    {
        if (_applier.HasNews)
        {
            _applier.Store.Publish();
        }

        if (Progress.Applied != _index || Progress.Commit != _raft.Commit || Progress.Term != _raft.Term
            || Progress.Leader != _raft.Leader)
        {
            Progress = new(_raft.Term, _raft.Commit, _index, _raft.Leader);
        }

        _standing = IsOnlyVoter && IsSettled ? Standing.OnlyVoter
            : _raft.Conf.IsVoter(_raft.Id) ? Standing.Voter
            : _raft.Conf.IsMember(_raft.Id) ? Standing.Learner
            : Standing.Outside;
        if (!ReferenceEquals(_membersShown, Members))
        {
            _setting.Network?.SetMembers(_membersShown = Members);
        }

        if (IsVerified)
        {
            _reads.Release(_index);
        }

        // Also what a snapshot has published meanwhile.
        _feed.Tell(Watches, View);
    }
}
