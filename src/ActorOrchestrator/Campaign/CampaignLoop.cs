using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Campaign;

/// <summary>Stands in the election under one session, and knows whether this process leads.</summary>
/// <remarks>
/// <para>
/// <b>States.</b> Idle; pacing; queued; leading; giving back. A win that comes after it was told to stay out is given
/// back at once, and nobody ever sees it (E14).
/// </para>
/// <para>
/// <b>Pure parts.</b> <see cref="TokenBucket"/> for the pace. The queue itself, and the proof that a winner still has
/// its lease, are the client's.
/// </para>
/// <para><b>Failure.</b> A lost key means a new place at the tail; a lost session ends this loop with it.</para>
/// </remarks>
internal sealed partial class CampaignLoop : Loop
{
    private readonly ICarrier _carrier;
    private readonly OrchestratorSetting _setting;
    private readonly SessionStarted _session;
    private readonly CampaignClient _client;
    private readonly RetryBoard.Streak _campaignFailures;
    private readonly RetryBoard.Streak _observeFailures;
    private Leadership? _leadership;
    private FenceGate? _gate;
    private Phase _phase = Phase.Idle;
    private long _leaderBefore;
    private bool _staysOut;
    private bool _isGivenBackAsked;
    private int _failures;

    public CampaignLoop(ICarrier carrier, OrchestratorSetting setting, SessionStarted session)
    {
        _carrier = carrier;
        _setting = setting;
        _session = session;
        _client = new CampaignClient(setting.Etcd, setting.ElectionName, carrier.Self);
        _campaignFailures = setting.Retries.For("campaigning for the leadership");
        _observeFailures = setting.Retries.For("finding the leader");
    }

    private enum Phase
    {
        Idle,
        Pacing,
        Queued,
        TakingOver,
        Leading,
        GivingBack,
    }

    public override void Begin()
    {
        _client.Observe();
        Campaign();
    }

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case Campaigned campaigned:
                OnCampaigned(campaigned);
                return true;
            case TenureOver over when ReferenceEquals(over.Leadership, _leadership):
                OnTenureOver(over.End);
                return true;
            case TenureOver:
                return true; // It was given back before anybody saw it.
            case Observed observed:
                OnObserved(observed);
                return true;
            case ResignedRead read:
                OnResignedRead(read.Token);
                return true;
            case ResignRefused refused:
                _setting.Telemetry.ResignRefused(refused.Failure.Code, refused.Failure.Text);
                _carrier.Parent.Tell(new Retired(KeyStays: true), _carrier.Self);
                return true;
            case GiveBack back:
                OnGiveBack(back.StayOut);
                return true;
            case Rejoin:
                _staysOut = false;
                Campaign();
                return true;
            case PaceDue:
                Campaign();
                return true;
            case ObserveDue:
                _client.Observe();
                return true;
            case TakeoverDue when _phase is Phase.TakingOver:
                Lead();
                return true;
            default:
                return message is TakeoverDue;
        }
    }

    public override void End()
    {
        _gate?.Close();
        _setting.Board.End();
        _client.Dispose();
        _campaignFailures.End();
        _observeFailures.End();
    }

    /// <summary>Over all causes, one campaign a second.</summary>
    private void Campaign()
    {
        if (_phase is not (Phase.Idle or Phase.Pacing) || _staysOut)
        {
            return;
        }

        if (!_setting.CampaignPace.MayTake(_setting.Now))
        {
            _phase = Phase.Pacing;
            _carrier.Remind<PaceDue>(_setting.CampaignPace.NextAt - _setting.Now);
            return;
        }

        _setting.CampaignPace.Take(_setting.Now);
        _phase = Phase.Queued;
        _setting.Telemetry.CandidateQueued();
        _client.Campaign(_session.Session, _setting.MemberValue(_session.Incarnation), _setting.Reserved.Resigned);
    }

    private void OnCampaigned(Campaigned campaigned)
    {
        if (campaigned.Leadership is not { } won)
        {
            _phase = Phase.Idle;
            if (_isGivenBackAsked)
            {
                TellGivenBack(null);
            }
            else if (_session.Gate.IsOpen)
            {
                _setting.Telemetry.CampaignFailed(campaigned.Failure!.Code, campaigned.Failure.Text, _failures++);
                _campaignFailures.Fail(campaigned.Failure);
                Campaign();
            }

            return;
        }

        _failures = 0;
        _campaignFailures.End();
        _leadership = won;
        if (_staysOut || _isGivenBackAsked)
        {
            _phase = Phase.GivingBack;
            _client.Resign(won, _setting.Reserved.Resigned);
        }
        else if (_setting.Options.Advanced.TakeoverDelay > TimeSpan.Zero)
        {
            _phase = Phase.TakingOver;
            if (won.ReadAtWin is { } read)
            {
                OnResignedRead(ResignedText.In(read));
            }
            else
            {
                // The application has supplied its own implementation of the election.
                _client.ReadResigned(_setting.Reserved.Resigned);
            }
        }
        else
        {
            Lead();
        }
    }

    private void OnObserved(Observed observed)
    {
        if (observed.State is not { } state)
        {
            _setting.Telemetry.CampaignFailed(observed.Failure!.Code, observed.Failure.Text, _failures++);
            _observeFailures.Fail(observed.Failure);
            _carrier.Remind<ObserveDue>(Limits.TransientLast);
            return;
        }

        _observeFailures.End();
        LeaderInfo? leader = state.Leader is { } kv ? _setting.LeaderOf(kv) : null;
        if (leader is not null && leader.Token.LeaseId != _session.Session.LeaseId)
        {
            _leaderBefore = leader.Token.CreateRevision;
        }

        _setting.Board.See(leader);
        _carrier.Parent.Tell(new LeaderSeen(leader), _carrier.Self);
    }

    private sealed record PaceDue : IInnerMessage;

    private sealed record ObserveDue : IInnerMessage;

    private sealed record TakeoverDue : IInnerMessage;
}

/// <summary>The campaign of one session.</summary>
internal sealed record CampaignSpec(OrchestratorSetting Setting, SessionStarted Session) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new CampaignLoop(carrier, Setting, Session);
}
