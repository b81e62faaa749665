using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.Raft;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Changes of the members at the leader: each is checked when the one before it is applied, so no check is
/// made on an old table. Belongs to the section.</summary>
/// <param name="raft">This member.</param>
/// <param name="completions">Lets callers continue. An answer without a response says that this member does not lead.
/// </param>
/// <param name="peers">Knows which members answer.</param>
/// <param name="setting">The member's.</param>
internal sealed class MemberChanges(RaftNode raft, Completions completions, PeerActivity peers, MemberSetting setting)
{
    private readonly Queue<(IMessage Request, Waiter Caller)> _waiting = new();
    private (IMessage Request, Waiter Caller, long Term, long Index)? _proposed;

    /// <summary>Whether <see cref="Propose"/> has something to look at.</summary>
    public bool HasWaiting => _proposed is null && _waiting.Count > 0;

    /// <summary>Takes a request to add, remove, update or promote a member.</summary>
    public void Add(IMessage request, Waiter caller)
    {
        if (_waiting.Count < Limits.ChangesWaiting)
        {
            _waiting.Enqueue((request, caller));
        }
        else
        {
            completions.Add(caller, Outcome.Refused(EtcdErrorTexts.TooManyRequests));
        }
    }

    /// <summary>Proposes the next change, if it is its turn.</summary>
    /// <param name="members">As far as applied.</param>
    /// <param name="isSettled">Whether this member leads and has applied all that earlier leaders have left.</param>
    public void Propose(MemberTable members, bool isSettled)
    {
        while (HasWaiting && (isSettled || raft.Role is not RaftRole.Leader))
        {
            (IMessage request, Waiter caller) = _waiting.Peek();
            try
            {
                if (raft.Role is not RaftRole.Leader)
                {
                    completions.Add(caller, default);
                }
                else if (raft.ProposeConfChange(Decide(members, request)) is StepResult.Ok)
                {
                    _proposed = (request, caller, raft.Term, raft.Status().LastIndex);
                }
                else
                {
                    return;
                }
            }
            catch (RefusedException refused)
            {
                completions.Add(caller, new Outcome(default, refused));
            }

            _waiting.Dequeue();
        }
    }

    /// <summary>A change was applied.</summary>
    public void OnApplied(in Entry entry, Member member, MemberTable members)
    {
        if (_proposed is not { } own || own.Term != entry.Term || own.Index != entry.Index)
        {
            return;
        }

        _proposed = null;
        completions.Add(own.Caller, Outcome.Of(own.Request switch
        {
            MemberAddRequest => new MemberAddResponse { Member = member, Members = { members.All.Values } },
            MemberRemoveRequest => new MemberRemoveResponse { Members = { members.All.Values } },
            MemberUpdateRequest => new MemberUpdateResponse { Members = { members.All.Values } },
            _ => new MemberPromoteResponse { Members = { members.All.Values } },
        }));
    }

    /// <summary>Refuses the callers that came before a timestamp. A change that was proposed may still be applied.
    /// </summary>
    public void Refuse(long since, EtcdError error)
    {
        if (_proposed is { } own && own.Caller.Since < since)
        {
            _proposed = null;
            completions.Add(own.Caller, Outcome.Refused(error));
        }

        while (_waiting.TryPeek(out (IMessage Request, Waiter Caller) first) && first.Caller.Since < since)
        {
            completions.Add(_waiting.Dequeue().Caller, Outcome.Refused(error));
        }
    }

    private ConfChange Decide(MemberTable members, IMessage request)
    {
        RaftStatus status = raft.Status();
        var rules = new MemberRules(
            members,
            setting.Reconfiguration,
            peers.IsActive,
            id => (double)status.Peers.FirstOrDefault(peer => peer.Id == id).Match / status.State.Commit);
        (MemberChangeKind kind, Member member) = request switch
        {
            MemberAddRequest add => rules.Add(
                add, MemberIds.OfAdded(add.PeerURLs, setting.Identity.ClusterId, status.LastIndex)),
            MemberRemoveRequest remove => rules.Remove(remove.ID),
            MemberUpdateRequest update => rules.Update(update),
            MemberPromoteRequest promote => rules.Promote(promote.ID),
            _ => throw new RefusedException(EtcdErrorTexts.Unimplemented),
        };
        return ConfChange.Of(kind, member.ID, member.ToByteArray());
    }
}
