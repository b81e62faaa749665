using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>The root: holds session and campaign, and decides which trees run.</summary>
/// <remarks>
/// <para><b>States.</b> <see cref="OrchestratorPhase"/>. An incarnation is the time of one session; what depended on a
/// lost one is stopped, and restarts with the next. It routes messages to its parts; each knows only those before it.
/// </para>
/// <para><b>Pure parts.</b> <see cref="TreePlan"/>, <see cref="SchemaPlan"/>, the pace of incarnations.</para>
/// <para><b>Failure.</b> A lost session, a lost key and a failed tree are events; see <see cref="Supervisor"/>.</para>
/// </remarks>
internal sealed class OrchestratorLoop : Loop
{
    private readonly OrchestratorSetting _setting;
    private readonly OrchestratorClient _client;
    private readonly Forwarder _orders;
    private readonly RootState _state;
    private readonly Listeners _listeners;
    private readonly Sessions _sessions;
    private readonly Trees _trees;
    private readonly SchemaGate _schema;
    private readonly Candidacy _candidacy;
    private readonly Shutdown _shutdown;
    private readonly Supervisor _supervisor;
    private readonly StatusCollector _status;
    private readonly Subscriptions _subscriptions;
    private readonly CommandRouter _router;
    private readonly JobHosting _jobs;
    private readonly Mirrors _mirrors;
    private readonly StoreUpkeep _upkeep;

    public OrchestratorLoop(ICarrier carrier, OrchestratorSetting setting)
    {
        _setting = setting;
        _client = new OrchestratorClient(setting, carrier.Self);
        _state = new RootState(setting);
        _orders = new Forwarder(carrier, setting, _state);
        _listeners = new Listeners(carrier, setting, _state);
        _sessions = new Sessions(carrier, setting, _state);
        _trees = new Trees(carrier, setting, _state);
        _candidacy = new Candidacy(carrier, setting, _state, _trees, _listeners);
        _schema = new SchemaGate(carrier, setting, _state, _client, _trees, _candidacy, _listeners);
        _shutdown = new Shutdown(carrier, setting, _state, _sessions, _trees, _candidacy, _listeners);
        _supervisor = new Supervisor(carrier, setting, _state, _sessions, _trees, _candidacy, _shutdown, _listeners);
        _status = new StatusCollector(carrier, setting, _state, _trees, _listeners);
        _subscriptions = new Subscriptions(carrier, _trees);
        _router = new CommandRouter(carrier, _state, _trees, _orders);
        _jobs = new JobHosting(carrier, setting, _state, _trees, _shutdown, _supervisor);
        _mirrors = new Mirrors(carrier, _state);
        _upkeep = new StoreUpkeep(carrier, setting, _state);
    }

    public override void Begin()
    {
        _setting.Telemetry.LeaderIs(_setting.Board);
        if (!_trees.Owners.Any())
        {
            _setting.Board.NeverLead();
        }

        _listeners.StartActors();
        _jobs.Begin();
        _sessions.OpenMember();
        _upkeep.Begin();
        if (_trees.Slots.Any(slot => slot.Scope is ReactorScope.Unfenced))
        {
            _sessions.OpenStandalone();
        }
    }

    public override bool Handle(object message, IPeer sender)
    {
        bool isKnown = _orders.Handle(message) || _jobs.Handle(message) || _mirrors.Handle(message)
            || _subscriptions.Handle(message, sender) || _supervisor.Handle(message, sender)
            || HandleRequest(message, sender) || HandleLife(message, sender) || _candidacy.Handle(message, sender)
            || _shutdown.Handle(message, sender) || _status.Handle(message, sender) || _upkeep.Handle(message);
        _subscriptions.Update();
        _jobs.Update();
        return isKnown;
    }

    public override void End()
    {
        _setting.Board.End();
        _client.Dispose();
        _orders.Dispose();
        _upkeep.Dispose();
        _candidacy.EndResign(TenureEnd.SessionLost);
        _shutdown.End();
        _subscriptions.End();
    }

    private bool HandleRequest(object message, IPeer sender)
    {
        switch (message)
        {
            case ITreeCommand command:
                _router.Route(command, sender);
                return true;
            case OrchestratorProtocol.GetLeader:
                _client.ReadLeader(sender);
                return true;
            case Sessions.SessionDue:
                _sessions.OpenMember();
                return true;
            case Sessions.StandaloneDue:
                _sessions.OpenStandalone();
                return true;
            case Trees.PlanDue:
                _trees.Plan();
                return true;
            case Listeners.RestartDue:
                _listeners.StartActors();
                return true;
            case SchemaGate.ReadDue:
                _schema.Check();
                return true;
            default:
                return false;
        }
    }

    /// <summary>What session and campaign say.</summary>
    private bool HandleLife(object message, IPeer sender)
    {
        switch (message)
        {
            case SessionStarted when !_sessions.IsMember(sender) && !_sessions.IsStandalone(sender):
            case Leading or Retired or GivenBack or LeaderSeen when !_candidacy.IsCampaign(sender):
                return true; // The sender was stopped while its message was on the way.
            case SessionStarted started:
                OnSessionStarted(started);
                return true;
            case SessionLost when _sessions.IsStandalone(sender):
                _sessions.OpenStandalone();
                _trees.Plan();
                return true;
            case SessionLost lost when _sessions.IsMember(sender):
                // The gate was closed when the session was lost; here the rest follows (E5).
                _listeners.Publish(new OrchestratorEvent.SessionLost(lost.Code, lost.Reason));
                _supervisor.EndIncarnation();
                return true;
            case Leading leading when !_state.IsResigning: // E14: else it was won a moment too late, and is given back.
                _candidacy.OnTenure(leading);
                _schema.Check();
                _trees.Plan();
                return true;
            case Retired retired:
                OnRetired(retired);
                return true;
            case GivenBack back:
                _candidacy.OnGivenBack(back.End);
                _shutdown.Continue();
                _trees.Plan();
                return true;
            case SchemaRead read:
                OnSchemaRead(read);
                return true;
            case SchemaGate.StepHung hung:
                _schema.OnHung(hung);
                return true;
            case MigrationEnded ended:
                _schema.OnMigrated(ended);
                return true;
            default:
                return message is SessionLost or Leading;
        }
    }

    private void OnSessionStarted(SessionStarted started)
    {
        _sessions.OnStarted(started);
        if (started.Member is not null)
        {
            _listeners.Publish(new OrchestratorEvent.SessionStarted(started.Incarnation, started.Session.LeaseId));
            _schema.OnMemberSession();
        }

        _schema.Check();
        _trees.Plan();
    }

    private void OnRetired(Retired retired)
    {
        _candidacy.OnTenure(null);
        _trees.Plan();
        if (retired.KeyStays)
        {
            // No other process can lead until the lease of the key ends.
            _supervisor.EndIncarnation();
        }
    }

    private void OnSchemaRead(SchemaRead read)
    {
        if (!_schema.OnRead(read))
        {
            _state.Phase = OrchestratorPhase.Stopped;
            foreach (TreeSlot slot in _trees.Live)
            {
                _trees.Drop(slot);
            }

            _candidacy.StopCampaign();
            _sessions.Close();
            _sessions.DropMember();
        }
    }
}

/// <summary>The root of an orchestrator.</summary>
internal sealed record OrchestratorSpec(OrchestratorSetting Setting) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new OrchestratorLoop(carrier, Setting);
}
