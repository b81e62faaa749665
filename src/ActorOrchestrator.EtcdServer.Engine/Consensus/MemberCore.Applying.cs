using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <content>From committed entries to the store, and to whoever waits.</content>
internal sealed partial class MemberCore
{
    private readonly List<(long Revision, TaskCompletionSource Done)> _compactions = [];
    private readonly Queue<Proposal> _inFlight = new();
    private long _index;

    /// <summary>Changes the members.</summary>
    /// <param name="kind">What becomes of one.</param>
    /// <param name="member">Which one, as it is to be.</param>
    public Task<MemberTable> ChangeMembersAsync(MemberChangeKind kind, Member member) => InSectionAsync(() =>
    {
        _raft.ProposeConfChange(ConfChange.Of(kind, member.ID, member.ToByteArray()));
        Drain();
        return Members;
    });

    /// <summary>Tells the cluster who this member is now, unless it knows.</summary>
    /// <param name="name">For people.</param>
    /// <param name="clientUrls">Where it serves clients.</param>
    public async Task IntroduceAsync(string name, ImmutableArray<string> clientUrls)
    {
        Member known = Members.Find(Identity.MemberId);
        if (!known.Name.Equals(name, StringComparison.Ordinal)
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
        if (entry.Kind is EntryKind.ConfChange)
        {
            ChangeMembers(entry);
        }
        else if (!entry.Data.IsEmpty)
        {
            // Entries of this member come back in the order in which they went: what they say need not be read again.
            Proposal? own = _inFlight.TryPeek(out Proposal? first) && entry.Data.Equals(first.Data)
                ? _inFlight.Dequeue()
                : null;
            Outcome outcome = _applier.Apply(own?.Request ?? EntryData.ReadRequest(entry), entry.Index);
            Proposal? waiting = own is null ? null : _waiters.Take(own.Id);
            if (waiting is not null)
            {
                _completions.Add(waiting, outcome);
            }
        }
    }

    private void ChangeMembers(in Entry entry)
    {
        (ConfChange change, Member member) = EntryData.ReadMemberChange(entry);
        _raft.ApplyConfChange(change);
        _applier.Members = _applier.Members.Apply(change, member);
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
            _compactions.ForEach(waiting => waiting.Done.SetResult());
            _compactions.Clear();
        }
    }
}
