using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <content>From committed entries to the store, and to whoever waits.</content>
internal sealed partial class MemberCore
{
    private readonly List<(long Revision, TaskCompletionSource Done)> _compactions = [];
    private long _index;
    private long _term;

    /// <summary>Waits for the cluster, and tells it who this member is now, unless it knows.</summary>
    /// <param name="name">For people.</param>
    /// <param name="clientUrls">Where it serves clients.</param>
    /// <exception cref="RefusedException">No leader has answered in time, or the member has stopped.</exception>
    public async Task IntroduceAsync(string name, ImmutableArray<string> clientUrls)
    {
        await CatchUpAsync().ConfigureAwait(false);
        if (Members.All.GetValueOrDefault(Identity.MemberId) is not { } known
            || !known.Name.Equals(name, StringComparison.Ordinal)
            || !known.ClientURLs.SequenceEqual(clientUrls, StringComparer.Ordinal))
        {
            var told = new ClusterMemberAttrSetRequest
            {
                MemberID = Identity.MemberId,
                MemberAttributes = new MemberAttributes { Name = name, ClientUrls = { clientUrls } },
            };
            await ProposeAsync(new() { ClusterMemberAttrSet = told }, AuthCaller.Server).ConfigureAwait(false);
        }
    }

    /// <summary>Completes when the memory of compacted revisions is free.</summary>
    /// <exception cref="RefusedException">The member has stopped before.</exception>
    public async Task CompactedAsync()
    {
        TaskCompletionSource? done = await InSectionAsync(() =>
        {
            if (!_applier.Store.IsCompacting)
            {
                return null;
            }

            TaskCompletionSource added = new(Continuation);
            _compactions.Add((_applier.Store.CompactRevision, added));
            return added;
        }).ConfigureAwait(false);
        await (done?.Task ?? Task.CompletedTask).ConfigureAwait(false);
    }

    /// <summary>Runs something between two entries, and tells what came of it.</summary>
    /// <exception cref="RefusedException">The member has stopped, or the job refuses.</exception>
    public Task<T> InSectionAsync<T>(Func<T> job)
    {
        TaskCompletionSource<T> done = new(Continuation);
        Post(() =>
        {
            try
            {
                DemandRunning();
                done.SetResult(job());
            }
            catch (RefusedException refused)
            {
                done.SetException(refused);
            }
            catch (Exception failure)
            {
                // It ends the member, and whoever waits for this job must not wait for ever.
                done.SetException(failure);
                throw;
            }
        });
        return done.Task;
    }

    private void Apply(in Entry entry)
    {
        _index = entry.Index;
        _retention.OnApplied(entry);
        if (entry.Term != _term)
        {
            _applier.Timeline = Timeline.Enter(entry.Term, entry.Index, entry.Index - 1);
            BeginTerm(entry.Term);
        }

        if (entry.Kind is EntryKind.ConfChange)
        {
            ChangeMembers(entry);
        }
        else if (!entry.Data.IsEmpty)
        {
            ApplyRequest(entry);
        }
    }

    private void ApplyRequest(in Entry entry)
    {
        Proposal? own = _proposals.Expected(entry);
        InternalRaftRequest request = own?.Request ?? EntryData.ReadRequest(entry);
        own ??= _proposals.Find(entry, request.Header?.ID ?? 0);
        StoreView? beforeCompaction = request.Compaction is not null && _isReplayed ? _applier.Store.Publish() : null;
        Outcome outcome = _applier.Apply(request, entry.Index);
        if (request.Integrity is { } integrity)
        {
            if (integrity.Compare && _isReplayed)
            {
                _check.OnAsked(entry.Index, _applier, isOwn: own is not null);
            }
        }
        else if (outcome.Refusal is null)
        {
            Metrics.CountDone(outcome.Applied.Response);
            _setting.OnApplied?.Invoke(entry.Index, request, _applier.Store);
            if (beforeCompaction is not null)
            {
                Hashes.Keep(beforeCompaction, _applier.Store.CompactRevision);
            }
        }

        _hasLeaseEnded |= request.LeaseRevoke is not null;
        if (own is not null && _proposals.Waiters.Take(own.Id) is { } waiting)
        {
            _completions.Add(waiting, outcome);
        }
    }

    private void BeginTerm(long term)
    {
        _term = term;
        _hasMore |= _proposals.OnTerm(term) || _changes.HasWaiting;
        if (IsSettled)
        {
            Leases.Promote(IsOnlyVoter ? TimeSpan.Zero : _setting.ConfirmationLife);
        }
    }

    private void ChangeMembers(in Entry entry)
    {
        // After a restart with the old voters, this member could lead with a majority that is none any more.
        _writer.SaveCommit(_log.HardState);
        (ConfChange change, Member member) = EntryData.ReadMemberChange(entry);
        _raft.ApplyConfChange(change);
        _applier.Members = _applier.Members.Apply(change, member);
        _standing = _standing is Standing.OnlyVoter && !IsOnlyVoter ? Standing.Voter : _standing;
        _changes.OnApplied(entry, member, Members);
        _hasMore = true;
        if (change.Changes[0].Kind is not MemberChangeKind.RemoveNode)
        {
            return;
        }

        if (member.ID == Identity.MemberId)
        {
            OnRemoved();
        }
        else if (IsSettled)
        {
            // It is sent no more entries, so it may never see this one committed.
            Send(member.ID, new PeerFrame.Removed());
        }
    }

    // A slice at a time, so that writers wait for a millisecond at most.
    private void Compact()
    {
        if (!_applier.Store.IsCompacting)
        {
            return;
        }

        if (_applier.Store.CompactSome(Limits.ChangesOfOneSlice))
        {
            Post(static () => { });
        }

        if (!_applier.Store.IsCompacting)
        {
            // The quota looks at the view, and no write may come that would publish the smaller size.
            _applier.Store.Publish();
            _compactions.ForEach(waiting => waiting.Done.SetResult());
            _compactions.Clear();
        }
    }
}
