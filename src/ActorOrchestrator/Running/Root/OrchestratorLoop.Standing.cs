using System.Globalization;
using ActorOrchestrator.Running.Campaign;
using static ActorOrchestrator.OrchestratorProtocol;
using static ActorOrchestrator.Running.Protocols.CampaignProtocol;

namespace ActorOrchestrator.Running.Root;

/// <content>Whether this process stands in the election: not while it is evicted, or has failed a moment ago.</content>
internal sealed partial class OrchestratorLoop
{
    // A reminder of its own: a reactor that waits for its next try must not put it off.
    private const string CooledDown = "cooled-down";

    private bool _isEvicted;
    private TimeSpan _coolsDownUntil = TimeSpan.MinValue;

    private void StandIfWanted()
    {
        if (_campaign is null && _session is { } session && HasOwners && !_isEvicted
            && _phase is OrchestratorPhase.Running && _coolsDownUntil <= Now)
        {
            Forgive();
            string name = string.Create(CultureInfo.InvariantCulture, $"campaign-{++_made}");
            _campaign = _carrier.Start(name, new CampaignSpec(_setting, session));
        }
    }

    private Evicted OnEvict(string reason)
    {
        bool already = _isEvicted;
        _isEvicted = true;
        if (!already)
        {
            _setting.Telemetry.Evicted(reason);
            BeginResign();
        }

        return new Evicted(already);
    }

    private EvictionCancelled OnCancelEvict()
    {
        bool already = !_isEvicted;
        _isEvicted = false;
        if (!already)
        {
            _setting.Telemetry.EvictionCancelled();
            Rejoin();
        }

        return new EvictionCancelled(already);
    }

    private void Rejoin()
    {
        if (_campaign is null)
        {
            StandIfWanted();
        }
        else if (!_isEvicted && HasOwners && _coolsDownUntil <= Now)
        {
            Forgive();
            _campaign.Tell(new Rejoin(), _carrier.Self);
        }
    }

    /// <summary>Somebody else should lead for a while.</summary>
    private void CoolDown()
    {
        _coolsDownUntil = Now + Limits.TreeCooldown;
        _carrier.Remind(CooledDown, Limits.TreeCooldown, new Woken(CooledDown));
    }

    // Others have had the time to lead: who stands in the election again is as good as they are.
    private void Forgive()
    {
        foreach (TreeSlot slot in _slots.Where(slot => slot is { Scope: ReactorScope.Owner, OffBecause: null }))
        {
            slot.Failure = null;
        }
    }
}
