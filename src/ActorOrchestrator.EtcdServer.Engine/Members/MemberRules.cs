using ActorOrchestrator.Raft;
using Google.Protobuf.Collections;

namespace ActorOrchestrator.EtcdServer.Members;

/// <summary>Which changes of the members are allowed (etcd.md 19). Pure.</summary>
/// <remarks><para>Every method throws <see cref="RefusedException"/> for a change that is not.</para></remarks>
/// <param name="members">As they are.</param>
/// <param name="options">How strict it is.</param>
/// <param name="isActive">Whether the leader hears a member.</param>
/// <param name="shareOfLog">How much of the leader's log a member has, from 0 to 1.</param>
internal sealed class MemberRules(
    MemberTable members, Reconfiguration options, Func<ulong, bool> isActive, Func<ulong, double> shareOfLog)
{
    private const double ShareForPromotion = 0.9;

    private readonly Member[] _voters = [.. members.All.Values.Where(member => !member.IsLearner)];

    /// <summary>Whether a text can be the address of a member.</summary>
    public static bool IsPeerUrl(string text) => Uri.TryCreate(text, UriKind.Absolute, out Uri? url)
        && url.Scheme is "http" or "https" && url.AbsolutePath is "/" && url.Port > 0;

    /// <summary>Adds a voter or a learner.</summary>
    public (MemberChangeKind Kind, Member Member) Add(MemberAddRequest request, ulong id)
    {
        if (options.WhyAlone is { } why)
        {
            throw new RefusedException(EtcdErrorTexts.Find(
                GrpcStatusCode.FailedPrecondition, $"this server cannot have other members: {why}"));
        }

        CheckUrls(request.PeerURLs, except: 0);
        Require(!members.All.ContainsKey(id) && !members.Removed.Contains(id), EtcdErrorTexts.MemberExists);
        Require(
            !request.IsLearner || members.All.Count - _voters.Length < options.MaxLearners,
            EtcdErrorTexts.TooManyLearners);
        if (options.IsStrict)
        {
            // A second voter always takes the majority away until it is started, as in etcd.
            Require(
                request.IsLearner || _voters.Length == 1 || IsMajority(_voters.Count(IsStarted), _voters.Length + 1),
                EtcdErrorTexts.NotEnoughStartedMembers);

            // Those that run must be a majority without the new member, which has not started.
            int voters = _voters.Length + (request.IsLearner || _voters.Length == 1 ? 0 : 1);
            Require(IsMajority(_voters.Count(voter => isActive(voter.ID)), voters), EtcdErrorTexts.UnhealthyCluster);
        }

        return Keep(new Member { ID = id, IsLearner = request.IsLearner, PeerURLs = { request.PeerURLs } });
    }

    /// <summary>Removes a member for ever.</summary>
    public (MemberChangeKind Kind, Member Member) Remove(ulong id)
    {
        if (!members.Find(id).IsLearner)
        {
            // etcd itself hands out the error of its client here, which has no status.
            Member[] left = [.. _voters.Where(voter => voter.ID != id)];
            Require(
                left.Length > 0 && (!options.IsStrict || IsMajority(left.Count(IsStarted), left.Length)),
                EtcdErrorTexts.NotEnoughStartedMembers with { Status = GrpcStatusCode.Unknown });
            Require(
                !options.IsStrict || IsMajority(left.Count(voter => isActive(voter.ID)), left.Length),
                EtcdErrorTexts.UnhealthyCluster);
        }

        return (MemberChangeKind.RemoveNode, new Member { ID = id });
    }

    /// <summary>Changes where a member is reached.</summary>
    public (MemberChangeKind Kind, Member Member) Update(MemberUpdateRequest request)
    {
        Member member = members.Find(request.ID).Clone();
        CheckUrls(request.PeerURLs, except: request.ID);
        member.PeerURLs.Clear();
        member.PeerURLs.Add(request.PeerURLs);
        return Keep(member);
    }

    /// <summary>Lets a learner vote.</summary>
    public (MemberChangeKind Kind, Member Member) Promote(ulong id)
    {
        Member member = members.Find(id).Clone();
        Require(member.IsLearner, EtcdErrorTexts.MemberNotLearner);
        Require(isActive(id) && shareOfLog(id) >= ShareForPromotion, EtcdErrorTexts.LearnerNotReady);
        Require(
            !options.IsStrict || IsMajority(_voters.Count(IsStarted) + 1, _voters.Length + 1),
            EtcdErrorTexts.NotEnoughStartedMembers);
        member.IsLearner = false;
        return Keep(member);
    }

    private static (MemberChangeKind Kind, Member Member) Keep(Member member) =>
        (member.IsLearner ? MemberChangeKind.AddLearner : MemberChangeKind.AddVoter, member);

    private static bool HasPort(string url) =>
        url.TrimEnd('/').EndsWith($":{new Uri(url).Port}", StringComparison.Ordinal);

    private static bool IsStarted(Member member) => member.Name.Length > 0;

    private static bool IsMajority(int some, int all) => some > all / 2;

    private static void Require(bool holds, EtcdError refusal)
    {
        if (!holds)
        {
            throw new RefusedException(refusal);
        }
    }

    private void CheckUrls(RepeatedField<string> urls, ulong except)
    {
        Require(urls.Count > 0 && urls.All(url => IsPeerUrl(url) && HasPort(url)), EtcdErrorTexts.MemberUrlsInvalid);
        Require(
            !members.All.Values.Any(member =>
                member.ID != except && member.PeerURLs.Intersect(urls, StringComparer.Ordinal).Any()),
            EtcdErrorTexts.PeerUrlExists);
    }
}

/// <summary>What bounds changes of the members.</summary>
/// <param name="IsStrict">Whether a change is refused that would leave no majority of running members.</param>
/// <param name="MaxLearners">How many learners there may be.</param>
/// <param name="WhyAlone">Why no member may be added; null if one may.</param>
internal sealed record Reconfiguration(bool IsStrict = true, int MaxLearners = 1, string? WhyAlone = null);
