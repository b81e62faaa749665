using ActorOrchestrator.Etcd;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Campaign;

/// <content>A tenure, from the win to its end.</content>
internal sealed partial class CampaignLoop
{
    /// <summary>E17: a leader whose key was deleted by others may not know it yet.</summary>
    private void OnResignedRead(string token)
    {
        if (_phase is not Phase.TakingOver)
        {
            return;
        }

        if (_leaderBefore != 0 && token.Equals(ResignedText.Of(_leaderBefore), StringComparison.Ordinal))
        {
            Lead();
        }
        else
        {
            _carrier.Remind<TakeoverDue>(_setting.Options.Advanced.TakeoverDelay);
        }
    }

    private void Lead()
    {
        Leadership won = _leadership!;
        _phase = Phase.Leading;
        _gate = new FenceGate(_session.Gate, () => won.IsLeader, won.Lost);
        var token = new FenceToken(new EtcdKey(won.Token.Key), won.Token.CreateRevision, won.Token.LeaseId);
        _setting.Telemetry.LeadershipWon(token);
        _setting.Board.Begin(token, _gate, _setting.NewSignal);
        _carrier.Parent.Tell(new Leading(token, _gate), _carrier.Self);
    }

    private void OnTenureOver(TenureEnd end)
    {
        bool wasLeading = _phase is Phase.Leading;
        _gate?.Close();
        _setting.Board.End();
        _leadership = null;
        _phase = Phase.Idle;
        _setting.Telemetry.TenureOver(end);
        if (_isGivenBackAsked)
        {
            TellGivenBack(end);
        }
        else if (end is not TenureEnd.SessionLost)
        {
            if (wasLeading)
            {
                _carrier.Parent.Tell(new Retired(KeyStays: false), _carrier.Self);
            }

            Campaign();
        }
    }

    private void OnGiveBack(bool stayOut)
    {
        _staysOut = stayOut;
        _isGivenBackAsked = true;
        _carrier.Forget<TakeoverDue>();
        switch (_phase)
        {
            case Phase.Queued:
                _client.GiveUp();
                break;
            case Phase.Leading or Phase.TakingOver:
                _phase = Phase.GivingBack;
                _client.Resign(_leadership!, _setting.Reserved.Resigned);
                break;
            case Phase.Idle or Phase.Pacing:
                _phase = Phase.Idle;
                TellGivenBack(null);
                break;
        }
    }

    private void TellGivenBack(TenureEnd? end)
    {
        _isGivenBackAsked = false;
        _carrier.Parent.Tell(new GivenBack(end), _carrier.Self);
        Campaign();
    }
}
