using System.Runtime.InteropServices;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <content>What runs in the section: from proposals to the log, from the log to the store, from the store to readers.
/// </content>
internal sealed partial class MemberCore
{
    private void Run()
    {
        try
        {
            if (!_isOver)
            {
                Work();
            }
        }
        catch (Exception failure)
        {
            // Whatever it was: the store may be half changed now, and must not answer anybody.
            End(failure);
        }

        if (_isOver)
        {
            // Somebody may wait for each of them: they look by themselves whether there is still something to do.
            DoJobs();
        }

        _completions.Release();
    }

    private void Work()
    {
        DoJobs();
        Propose();
        Drain();
        Publish();
        Compact();
        SnapshotIfDue();
    }

    private void DoJobs()
    {
        while (_jobs.TryDequeue(out Action? job))
        {
            job();
        }
    }

    private void Propose()
    {
        _batch.Clear();
        while (_proposed.TryDequeue(out Proposal? proposal))
        {
            _batch.Add(proposal.Data);
            _inFlight.Enqueue(proposal);
        }

        if (_batch.Count > 0 && _raft.Propose(CollectionsMarshal.AsSpan(_batch)) is not StepResult.Ok)
        {
            throw new ServerException("AO-SRV-7002", "The only member of the cluster is not its leader.");
        }
    }

    private void Drain()
    {
        while (_raft.HasReady)
        {
            Ready ready = _raft.Ready();
            Save(ready);
            foreach (Entry entry in ready.CommittedEntries.Span)
            {
                Apply(entry);
            }

            _raft.Advance(ready);
        }

        Forget();
    }

    // What this member commits, only its own disk may know: so the disk comes first.
    private void Save(Ready ready)
    {
        if (ready.Entries.IsEmpty && !ready.MustSync)
        {
            return; // A commit index alone: the next entries bring it along.
        }

        _disk?.Append(ready.HardState, ready.Entries.Span, ready.MustSync && _setting.IsDurable);
        _log.Append(ready.Entries.Span);
        foreach (Entry entry in ready.Entries.Span)
        {
            _bytesBehind += entry.Data.Length;
        }

        if (ready.HardState is { } state)
        {
            _log.SetHardState(state);
        }
    }

    // Nobody else needs the entries: what is applied need not stay in memory.
    private void Forget()
    {
        if (_index - _log.FirstIndex >= Limits.EntriesBehind || _bytesBehind >= Limits.BytesBehind)
        {
            _bytesBehind = 0;
            _log.CreateSnapshot(_index, _raft.Conf);
            _log.Compact(_index);
        }
    }

    private void Publish()
    {
        Progress = CurrentProgress();
        if (_applier.HasNews)
        {
            _applier.Store.Publish();
        }

        // Also what a snapshot has published meanwhile.
        _feed.Tell(Watches, View);
    }

    private Progress CurrentProgress() => new(_raft.Term, _raft.Commit, _index, _raft.Leader);
}
