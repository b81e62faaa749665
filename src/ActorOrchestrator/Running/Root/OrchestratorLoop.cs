using System.Globalization;
using ActorOrchestrator.Deciding.Campaign;
using ActorOrchestrator.Running.Campaign;
using ActorOrchestrator.Running.Context;
using ActorOrchestrator.Running.Loops;
using static ActorOrchestrator.OrchestratorProtocol;
using static ActorOrchestrator.Running.Protocols.CampaignProtocol;

namespace ActorOrchestrator.Running.Root;

/// <summary>The root: holds session and campaign, and decides which trees run.</summary>
/// <remarks>
/// <para>
/// <b>States.</b> Starting, running, restarting, draining, stopped. An incarnation is the time of one session; what
/// depended on a lost one is stopped, and begins anew with the next.
/// </para>
/// <para><b>Pure parts.</b> <see cref="TreePlan"/>, <see cref="SchemaPlan"/>, the pace of incarnations.</para>
/// <para><b>Failure.</b> A lost session, a lost key and a failed tree are events, and each has its way back.</para>
/// </remarks>
internal sealed partial class OrchestratorLoop : Loop
{
    private const string NewSession = "session";
    private const string NewPlan = "plan";

    private readonly ICarrier _carrier;
    private readonly OrchestratorSetting _setting;
    private readonly OrchestratorClient _client;
    private readonly OrderClient _orders;
    private readonly Random _random;
    private readonly ImmutableArray<TreeSlot> _slots;
    private OrchestratorPhase _phase = OrchestratorPhase.Starting;
    private IPeer? _sessionLoop;
    private IPeer? _standaloneLoop;
    private IPeer? _campaign;
    private SessionStarted? _session;
    private SessionStarted? _standalone;
    private Leading? _leading;
    private LeaderInfo? _leader;
    private long _made;

    public OrchestratorLoop(ICarrier carrier, OrchestratorSetting setting)
    {
        _carrier = carrier;
        _setting = setting;
        _client = new OrchestratorClient(setting, carrier.Self);
        _orders = new OrderClient(setting, carrier.Self);
        _random = new Random(setting.Seed);
        _slots = [.. setting.Options.Reactors.Select(reactor => new TreeSlot(reactor))];
        _shells = [.. setting.Options.Shells.Select(shell => new Shell(shell))];
    }

    private TimeSpan Now => _setting.Now;

    private bool HasOwners => _slots.Any(slot => slot.Scope is ReactorScope.Owner && slot.OffBecause is null);

    public override void Begin()
    {
        _phaseAt = Now;
        _setting.Telemetry.LeaderIs(_setting.Board);
        if (!HasOwners)
        {
            _setting.Board.NeverLead();
        }

        StartShells();
        StartSession();
        if (_slots.Any(slot => slot.Scope is ReactorScope.Standalone))
        {
            _standaloneLoop = StartSession(isMember: false);
        }
    }

    public override bool Handle(object message, IPeer sender)
    {
        bool isKnown = HandleLife(message, sender) || HandleTree(message, sender) || HandleCommand(message, sender);
        NotePhase();
        return isKnown;
    }

    public override void End()
    {
        _setting.Board.End();
        _client.Dispose();
        _orders.Dispose();
        AnswerAll(_resigners, new ResignedByExpiry());
        AnswerAll(_drainers, new DrainTimedOut(_report));
    }

    /// <summary>What session and campaign say.</summary>
    private bool HandleLife(object message, IPeer sender)
    {
        switch (message)
        {
            case SessionStarted started:
                OnSessionStarted(started);
                return true;
            case SessionLost lost:
                OnSessionLost(lost.Code, lost.Reason, sender);
                return true;
            case SessionClosed:
                OnSessionClosed(sender);
                return true;
            case Leading when _isResigning:
                return true; // E14: it was won a moment too late, and is given back.
            case Leading leading:
                _leading = leading;
                _client.ReadSchema();
                Plan();
                return true;
            case Retired retired:
                OnRetired(retired);
                return true;
            case LeaderSeen seen:
                OnLeaderSeen(seen.Leader);
                return true;
            case GivenBack back:
                OnGivenBack(back.End);
                return true;
            case SchemaRead read:
                OnSchema(read);
                return true;
            case Woken woken:
                OnWoken(woken.Name);
                return true;
            default:
                return false;
        }
    }

    private void StartSession()
    {
        if (_phase is OrchestratorPhase.Draining or OrchestratorPhase.Stopped || _sessionLoop is not null)
        {
            return;
        }

        // A sick process must not hammer the store; a healthy one must come back fast.
        if (!_setting.RestartPace.MayTake(Now))
        {
            _carrier.Remind(NewSession, _setting.RestartPace.NextAt - Now, new Woken(NewSession));
            return;
        }

        _setting.RestartPace.Take(Now);
        _sessionLoop = StartSession(isMember: true);
    }

    private IPeer StartSession(bool isMember)
    {
        string incarnation = _random.NextInt64().ToString("x16", CultureInfo.InvariantCulture);
        string name = string.Create(CultureInfo.InvariantCulture, $"session-{++_made}");
        return _carrier.Start(name, new SessionSpec(_setting, incarnation, isMember));
    }

    private void OnSessionStarted(SessionStarted started)
    {
        if (started.Member is null)
        {
            _standalone = started;
        }
        else
        {
            _session = started;
            _setting.Telemetry.SessionIs(started.Session);
            _phase = _phase is OrchestratorPhase.Draining ? _phase : OrchestratorPhase.Running;
            Happened(new OrchestratorEvent.SessionStarted(started.Incarnation, started.Session.LeaseId));
            _client.ReadSchema();
            StandIfWanted();
        }

        Plan();
    }

    /// <summary>The gate was closed when the session was lost; here the rest follows (E5).</summary>
    private void OnSessionLost(string code, string reason, IPeer sender)
    {
        if (sender.Equals(_standaloneLoop))
        {
            _carrier.Stop(_standaloneLoop!);
            _standalone = null;
            _standaloneLoop = StartSession(isMember: false);
            Plan();
            return;
        }

        if (!sender.Equals(_sessionLoop))
        {
            return;
        }

        Happened(new OrchestratorEvent.SessionLost(code, reason));
        EndIncarnation();
    }

    /// <summary>Ends all that depends on the session, and begins another one.</summary>
    private void EndIncarnation()
    {
        _session?.Gate.Close();
        _session = null;
        _setting.Telemetry.SessionIs(null);
        _leading = null;
        Stop(ref _campaign);
        Stop(ref _sessionLoop);
        AnswerAll(_resigners, new ResignedByExpiry());
        EndResign();
        OnLeaderSeen(null);
        Plan();
        if (_phase is OrchestratorPhase.Draining)
        {
            GoOnDraining();
        }
        else
        {
            _phase = OrchestratorPhase.Restarting;
            StartSession();
        }
    }

    private void OnRetired(Retired retired)
    {
        _leading = null;
        Plan();
        if (retired.Code is "AO-CAM-1004")
        {
            // The key stays until its lease ends, and nobody can lead until then.
            EndIncarnation();
        }
    }

    private void OnLeaderSeen(LeaderInfo? leader)
    {
        if (leader?.Token != _leader?.Token)
        {
            _leader = leader;
            bool isSelf = leader is not null && leader.Token.LeaseId == _session?.Session.LeaseId;
            Happened(new OrchestratorEvent.LeadershipChanged(leader, isSelf));
        }
    }

    /// <summary>A reminder to itself.</summary>
    private sealed record Woken(string Name) : IInnerMessage;
}

/// <summary>The root of an orchestrator.</summary>
internal sealed record OrchestratorSpec(OrchestratorSetting Setting) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new OrchestratorLoop(carrier, Setting);
}
