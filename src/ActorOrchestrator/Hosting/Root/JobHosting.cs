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
    private IPeer? _host;
    private Standing? _told;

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
                return message is HandedOver or Restored;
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
        long? leader = state.Leader?.Token.LeaseId;
        bool isCandidate = !state.IsEvicted && setting.Options.RunsJobs;
        if (_told is null || !ReferenceEquals(session, _told.Session) || state.IsLeaving != _told.IsDraining
            || leader != _told.Leader || isCandidate != _told.IsCandidate)
        {
            _told = new Standing(session, state.IsLeaving)
            {
                Leader = leader,
                IsCandidate = isCandidate,
                DrainTimeout = shutdown.Timeout,
            };
            carrier.Send(_host, _told);
        }
    }
}
