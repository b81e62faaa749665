using static ActorOrchestrator.Jobs.Ownership.JobHostProtocol;
using static ActorOrchestrator.Reactors.Mirror.MirrorProtocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Follows the offers of all members, so that jobs run whichever process has won the election.</summary>
/// <remarks>If the leader has no jobs, the oldest member that has them places them.</remarks>
/// <param name="host">Of the process.</param>
internal sealed class OtherMembers(JobHost host)
{
    private const string Timer = "#leader";

    // A new leader needs a moment to write its offer.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private readonly Dictionary<EtcdKey, (Offer Offer, long Lease, long Joined)> _offers = [];
    private Action? _unfollow;
    private bool _isLoaded;
    private bool _isDeputy;
    private long? _leader;
    private TimeSpan _leaderSince;

    /// <summary>The kinds that are offered by other members which are not draining; null if unknown.</summary>
    public HashSet<string>? KindsOfStayingMembers() => _isLoaded
        ? _offers.Values.Where(member => member.Lease != host.Lease && !member.Offer.Draining)
            .SelectMany(member => member.Offer.Kinds.Keys).ToHashSet(StringComparer.Ordinal)
        : null;

    public void OnSession()
    {
        _unfollow?.Invoke();
        _offers.Clear();
        _isLoaded = false;
        bool isFollowed = host.Session is not null && host.Setting.Options.RunsJobs;
        _unfollow = isFollowed ? host.Follow("offers", host.Keys.OffersPrefix, OnOffers) : null;
        Decide();
    }

    /// <param name="leader">The lease of the leader's session; null if there is no leader.</param>
    public void OnLeader(long? leader)
    {
        if (leader != _leader)
        {
            (_leader, _leaderSince) = (leader, host.Setting.Now);
            Decide();
        }
    }

    private void OnOffers(Mirrored mirrored)
    {
        bool couldHaveOffer = !_isLoaded || OfferOf(_leader) is not null;
        foreach (KeyChange change in mirrored.Changes)
        {
            _offers.Remove(change.Key);
            if (change.After?.Read(host.Keys.Offers.Form) is Lookup<Offer>.Found found)
            {
                _offers[change.Key] = (found.Value, change.After.LeaseId, change.After.CreateRevision);
            }
        }

        // An offer expires together with its election key, but another watch reports that, possibly later.
        if (couldHaveOffer && OfferOf(_leader) is null)
        {
            _leaderSince = host.Setting.Now;
        }

        _isLoaded = true;
        Decide();
    }

    private void Decide()
    {
        Offer? leader = OfferOf(_leader);
        bool isKnown = _isLoaded && _leader is not null && !host.IsDraining;
        bool isSettled = isKnown && host.Setting.Now - _leaderSince >= Patience;
        long oldest = _offers.Values.Where(member => member.Offer is { IsCandidate: true, Draining: false })
            .OrderBy(member => member.Joined).FirstOrDefault().Lease;
        if ((isSettled && leader is null && oldest == host.Lease) != _isDeputy)
        {
            _isDeputy = !_isDeputy;
            host.TellRoot(new Deputize(_isDeputy));
        }

        if (isKnown && !isSettled)
        {
            host.After(Timer, Patience, Decide);
        }
    }

    private Offer? OfferOf(long? lease) => _offers.Values.FirstOrDefault(member => member.Lease == lease).Offer;
}
