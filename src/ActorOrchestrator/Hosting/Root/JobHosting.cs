using ActorOrchestrator.Context;
using ActorOrchestrator.Jobs.Ownership;
using ActorOrchestrator.Messaging;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Jobs.Ownership.JobHostProtocol;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Keeps the host of jobs running, and tells it what may run.</summary>
internal sealed class JobHosting(
    ICarrier carrier, OrchestratorSetting setting, RootState state, Trees trees, Shutdown shutdown,
    Supervisor supervisor)
{
    // Trees usually end within milliseconds. One that takes longer must not use up the leader actors' time.
    private const double MaxShareOfResignDrain = 0.05;

    private IPeer? _host;
    private Standing? _told;
    private TimeSpan? _actorsStopAt;

    public void Begin()
    {
        if (setting.Options.HasJobs)
        {
            (state.HasJobs, state.IsDeputy) = (!state.IsLeaving, false);
            (_host, _told) = (carrier.Start(state.NameChild("jobs"), new JobHostSpec(setting)), null);
        }
    }

    /// <returns>False if the message is not about jobs.</returns>
    public bool Handle(object message)
    {
        switch (message)
        {
            case MessagingProtocol.Send send:
                carrier.Send(_host!, send);
                return true;
            case HandedOver handed when state.HasJobs:
                state.HasJobs = false;
                shutdown.OnJobsEnded(handed.IsOrderly);
                return true;
            case Deputize deputize:
                state.IsDeputy = deputize.IsDeputy;
                trees.Plan();
                return true;
            case Restored restored when ReferenceEquals(restored.Session, state.Session):
                setting.Telemetry.SessionLost("AO-WAT-2006", restored.Reason);
                supervisor.EndIncarnation();
                return true;
            case ChildEnded ended when ended.Child.Equals(_host):
                // Nobody knows any more which claims the session has.
                setting.Telemetry.Jobs.HostFailed("AO-SES-1501", ended.Cause);
                Begin();
                supervisor.EndIncarnation();
                return true;
            default:
                return message is HandedOver or Restored or ActorsStopDue;
        }
    }

    /// <summary>Called after each message of the root.</summary>
    public void Update()
    {
        if (_host is null)
        {
            return;
        }

        var session = state.IsSchemaRight ? state.Session : null;
        var tenure = state.IsSchemaRight && RunsLeaderActors() ? state.Tenure : null;
        long? leader = state.Leader?.Token.LeaseId;
        bool isCandidate = !state.IsEvicted && setting.Options.RunsJobs;
        if (_told is null || !ReferenceEquals(session, _told.Session) || !ReferenceEquals(tenure, _told.Tenure)
            || state.IsLeaving != _told.IsDraining || leader != _told.Leader || isCandidate != _told.IsCandidate)
        {
            _told = new Standing(session, tenure, state.IsLeaving)
            {
                Leader = leader,
                IsCandidate = isCandidate,
                DrainTimeout = shutdown.Timeout,
            };
            carrier.Send(_host, _told);
        }
    }

    /// <summary>The next leader cannot start before the trees have ended. So the leader actors of a leader that resigns
    /// stop after the trees, and that time is not part of their pause.</summary>
    private bool RunsLeaderActors()
    {
        if (!state.IsResigning || _told?.Tenure is null || setting.Options.LeaderActors.Count == 0)
        {
            _actorsStopAt = null;
            return state.IsLeading;
        }

        _actorsStopAt ??= setting.Now + (setting.Options.Advanced.ResignDrain * MaxShareOfResignDrain);
        if (setting.Now >= _actorsStopAt || !trees.Live.Any(slot => slot.Scope is ReactorScope.Owner))
        {
            return false;
        }

        carrier.Remind<ActorsStopDue>(_actorsStopAt.Value - setting.Now);
        return true;
    }

    private sealed record ActorsStopDue : IInnerMessage;
}
