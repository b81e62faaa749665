using static ActorOrchestrator.Jobs.Ownership.JobHostProtocol;
using static ActorOrchestrator.Reactors.Mirror.MirrorProtocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Follows the offers of all members, so that jobs and leader actors run whichever process has won the
/// election.</summary>
/// <remarks>If the leader has no jobs, the oldest member that has them places them. If the leader lacks a leader actor
/// of another member, or one of its own keeps failing, it resigns in favor of a member that can run it.</remarks>
/// <param name="host">Of the process.</param>
/// <param name="onChanged">Called when an offer has changed.</param>
internal sealed class OtherMembers(JobHost host, Action onChanged)
{
    private const string Timer = "#leader", Uncovered = "AO-JOB-0317";

    // A new leader needs a moment to write its offer, and to resign if it must.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    // A better leader may be unable to lead for a reason that its offer does not show.
    private static readonly TimeSpan ResignInterval = TimeSpan.FromSeconds(30);

    private readonly Dictionary<EtcdKey, (Offer Offer, long Lease, long Joined)> _offers = [];
    private readonly SortedSet<string> _failing = new(StringComparer.Ordinal);
    private Action? _unfollow;
    private bool _isLoaded;
    private bool _isDeputy;
    private long? _leader;
    private TimeSpan _leaderSince;
    private TimeSpan _mayResignAt = TimeSpan.MinValue;

    /// <summary>For the offer of this process.</summary>
    public string[]? FailingLeaderActors => _failing.Count == 0 ? null : [.. _failing];

    private ElectionQueue Election => field ??= new ElectionQueue(host, Decide);

    /// <returns>Whether the report has changed.</returns>
    public bool ReportLeaderActor(string name, bool isFailing)
    {
        bool hasChanged = isFailing ? _failing.Add(name) : _failing.Remove(name);
        if (hasChanged)
        {
            onChanged();
        }

        return hasChanged;
    }

    /// <summary>Whether a singleton could run beside a leader actor of the same name, which it replaces.</summary>
    public bool MayRunLeaderActor(string name) =>
        !_isLoaded || _offers.Values.Any(member => LeaderCoverage.MayRun(member.Offer, name));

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
        onChanged();
    }

    private void Decide()
    {
        Offer? leader = OfferOf(_leader);
        bool isKnown = _isLoaded && _leader is not null && !host.IsDraining;
        bool isSettled = isKnown && host.Setting.Now - _leaderSince >= Patience;
        bool isLeader = _leader == host.Lease;
        string? whyResign = FindReasonToResign(isKnown && isLeader ? leader : null);
        if (whyResign is not null && host.Setting.Now >= _mayResignAt)
        {
            _mayResignAt = host.Setting.Now + ResignInterval;
            host.TellRoot(new OrchestratorProtocol.Resign(whyResign));
        }

        long oldest = _offers.Values.Where(member => member.Offer is { IsCandidate: true, Draining: false })
            .OrderBy(member => member.Joined).FirstOrDefault().Lease;
        if ((isSettled && leader is null && oldest == host.Lease) != _isDeputy)
        {
            _isDeputy = !_isDeputy;
            host.TellRoot(new Deputize(_isDeputy));
        }

        // A leader has its own actors, however late the watch shows its offer.
        string? missing = host.Setting.Options.LeaderActors.Select(kind => kind.Name)
            .FirstOrDefault(name => leader is null || !LeaderCoverage.MayRun(leader, name));
        if (isSettled && !isLeader && missing is not null)
        {
            host.Trouble(Uncovered, Timer, $"the leader actor {missing} does not run, because the leader lacks it");
        }
        else
        {
            host.Setting.Jobs.Clear(Uncovered, Timer);
        }

        if ((isKnown && !isSettled) || whyResign is not null)
        {
            host.After(Timer, Patience, Decide);
        }
    }

    /// <param name="own">The stored offer of this process; null if it does not lead.</param>
    private string? FindReasonToResign(Offer? own)
    {
        if (own?.FailingLeaderActors is [var failing, ..])
        {
            Election.Follow();
            if (LeaderCoverage.ReachesHealthierLeader(own, Election.Successors.Select(lease => OfferOf(lease))))
            {
                return $"the leader actor {failing} keeps failing in this process";
            }
        }
        else
        {
            Election.Unfollow();
        }

        return own is not null && _offers.Values.Any(member => LeaderCoverage.IsBetterLeader(member.Offer, own))
            ? "another process has a leader actor that this one lacks"
            : null;
    }

    private Offer? OfferOf(long? lease) => _offers.Values.FirstOrDefault(member => member.Lease == lease).Offer;
}
