using ActorOrchestrator.Raft;
using Google.Protobuf.Collections;

namespace ActorOrchestrator.EtcdServer.Members;

/// <summary>Who belongs to the cluster, and where they are reached. Immutable, so that every thread may look.</summary>
/// <param name="All">By id. A member that was never started has no name.</param>
/// <param name="Removed">Ids that never return.</param>
internal sealed record MemberTable(
    ImmutableSortedDictionary<ulong, Member> All, ImmutableSortedSet<ulong> Removed)
{
    /// <summary>A cluster that begins with one member.</summary>
    public static MemberTable Of(Member first) =>
        new(ImmutableSortedDictionary<ulong, Member>.Empty.Add(first.ID, first), []);

    /// <summary>Checks a new member before it is proposed.</summary>
    /// <exception cref="RefusedException">It cannot be added.</exception>
    public void CheckAdd(MemberAddRequest request, int maxLearners)
    {
        CheckUrls(request.PeerURLs, except: 0);
        if (!request.IsLearner)
        {
            // A voter that nobody has started would take the majority away, and servers of ours do not join yet.
            throw new RefusedException(EtcdErrorTexts.NotEnoughStartedMembers);
        }

        if (All.Values.Count(member => member.IsLearner) >= maxLearners)
        {
            throw new RefusedException(EtcdErrorTexts.TooManyLearners);
        }
    }

    /// <summary>Checks a removal before it is proposed.</summary>
    /// <exception cref="RefusedException">The member is not there, or the last voter.</exception>
    public void CheckRemove(ulong id)
    {
        if (!Find(id).IsLearner && All.Values.Count(member => !member.IsLearner) == 1)
        {
            // etcd itself hands out the error of its client here, which has no status.
            throw new RefusedException(
                EtcdErrorTexts.NotEnoughStartedMembers with { Status = GrpcStatusCode.Unknown });
        }
    }

    /// <summary>Checks new addresses before they are proposed.</summary>
    /// <exception cref="RefusedException">The member is not there, or an address is wrong or taken.</exception>
    public void CheckUpdate(MemberUpdateRequest request)
    {
        _ = Find(request.ID);
        CheckUrls(request.PeerURLs, except: request.ID);
    }

    /// <summary>Checks a promotion before it is proposed.</summary>
    /// <exception cref="RefusedException">Always: the member is not there, votes already, or has never been
    /// started.</exception>
    public RefusedException RefusalOfPromotion(ulong id) => new(
        Find(id).IsLearner ? EtcdErrorTexts.LearnerNotReady : EtcdErrorTexts.MemberNotLearner);

    /// <summary>A member that is there.</summary>
    /// <exception cref="RefusedException">It is not.</exception>
    public Member Find(ulong id) => All.GetValueOrDefault(id)
        ?? throw new RefusedException(EtcdErrorTexts.MemberNotFound);

    /// <summary>What an applied change makes of the table.</summary>
    public MemberTable Apply(ConfChange change, Member member) => change.Changes[0].Kind switch
    {
        MemberChangeKind.RemoveNode => new(All.Remove(member.ID), Removed.Add(member.ID)),
        _ => this with { All = All.SetItem(member.ID, member) },
    };

    /// <summary>The table with what a member tells of itself when it starts.</summary>
    public MemberTable WithAttributes(ClusterMemberAttrSetRequest told)
    {
        if (!All.TryGetValue(told.MemberID, out Member? known))
        {
            return this;
        }

        Member member = known.Clone();
        member.Name = told.MemberAttributes.Name;
        member.ClientURLs.Clear();
        member.ClientURLs.Add(told.MemberAttributes.ClientUrls);
        return this with { All = All.SetItem(member.ID, member) };
    }

    private void CheckUrls(RepeatedField<string> urls, ulong except)
    {
        if (urls.Count == 0 || !urls.All(IsPeerUrl))
        {
            throw new RefusedException(EtcdErrorTexts.MemberUrlsInvalid);
        }

        if (All.Values.Any(member => member.ID != except
            && member.PeerURLs.Intersect(urls, StringComparer.Ordinal).Any()))
        {
            throw new RefusedException(EtcdErrorTexts.PeerUrlExists);
        }
    }

    private static bool IsPeerUrl(string text) => Uri.TryCreate(text, UriKind.Absolute, out Uri? url)
        && url.Scheme is "http" or "https" && url.AbsolutePath is "/" && url.Port > 0;
}
