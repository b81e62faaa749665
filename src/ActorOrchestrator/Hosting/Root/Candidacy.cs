using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Campaign.CampaignProtocol;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Whether this process stands in the election, and how it gives the leadership back: first the work ends,
/// then the trees, then the key is deleted (E12).</summary>
internal sealed class Candidacy(
    ICarrier carrier, OrchestratorSetting setting, RootState state, Trees trees, Listeners listeners)
{
    private readonly List<IPeer> _resigners = [];
    private IPeer? _campaign;
    private TimeSpan _coolsDownUntil = TimeSpan.MinValue;
    private TimeSpan _workUntil;
    private bool _wasToldToStayOut;

    private bool WantsToLead =>
        !state.IsEvicted && _coolsDownUntil <= setting.Now && trees.Owners.Any() && !state.Hangs(ReactorScope.Owner);

    private IEnumerable<TreeSlot> OwnerTrees => trees.Live.Where(slot => slot.Scope is ReactorScope.Owner);

    public bool IsCampaign(IPeer loop) => loop.Equals(_campaign);

    /// <returns>False if the message is not about the election.</returns>
    public bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case LeaderSeen seen:
                See(seen.Leader);
                return true;
            case Resign when state is { Tenure: null, IsResigning: false }:
                carrier.Send(sender, new NotLeader());
                return true;
            case Resign resign:
                setting.Telemetry.Resigning(resign.Reason);
                _resigners.Add(sender);
                BeginResign();
                return true;
            case Evict evict:
                carrier.Send(sender, state.IsEvicted ? new Evicted(Already: true) : OnEvict(evict.Reason));
                return true;
            case CancelEvict:
                carrier.Send(sender, state.IsEvicted ? OnCancelEvict() : new EvictionCancelled(Already: true));
                return true;
            case WorkOver:
                ContinueResign();
                return true;
            case TreesLate when state.IsResigning:
                // A tree ends by itself unless users' code holds it up; then its watchdog has it dropped.
                foreach (TreeSlot slot in OwnerTrees)
                {
                    slot.Watchdog!.Hurry();
                }

                return true;
            case CooledDown:
                _coolsDownUntil = TimeSpan.MinValue;
                Join();
                return true;
            default:
                return message is TreesLate;
        }
    }

    /// <summary>Enters the election, unless something speaks against it.</summary>
    public void Join()
    {
        if (!WantsToLead
            || state is not { Session: { } session, Phase: OrchestratorPhase.Running, IsSchemaChecked: true })
        {
            return;
        }

        // Others have had the time to lead: a process that stands again is as good as they are.
        foreach (TreeSlot slot in trees.Owners)
        {
            slot.Failure = null;
        }

        _wasToldToStayOut = false;
        _campaign?.Tell(new Rejoin(), carrier.Self);
        _campaign ??= carrier.Start(state.NameChild("campaign"), new CampaignSpec(setting, session));
    }

    /// <param name="tenure">Null if it is over.</param>
    public void OnTenure(Leading? tenure) => state.Tenure = tenure;

    /// <summary>Resigns, and lets another process lead for a while.</summary>
    public void StepBack()
    {
        _coolsDownUntil = setting.Now + Limits.TreeCooldown;
        carrier.Remind<CooledDown>(Limits.TreeCooldown);
        Withdraw();
    }

    /// <summary>Resigns without a tree that was dropped, whether or not that has begun.</summary>
    public void Withdraw()
    {
        if (state.IsResigning)
        {
            ContinueResign();
        }
        else
        {
            BeginResign();
        }
    }

    public void BeginResign()
    {
        if (state.IsResigning || _campaign is null)
        {
            return;
        }

        // The application stops seeing itself as the leader first; the gate stays open for the last groups.
        state.IsResigning = true;
        _workUntil = setting.Now + setting.Options.Advanced.ResignDrain;
        carrier.Remind<TreesLate>(setting.Options.Advanced.ResignDrain);
        setting.Board.BeginResign();
        foreach (TreeSlot slot in OwnerTrees)
        {
            trees.End(slot, new TreeProtocol.Finish(setting.Options.Advanced.ResignDrain, TicksOn: false));
        }

        ContinueResign();
    }

    public void ContinueResign()
    {
        if (state.IsResigning && !OwnerTrees.Any() && !WaitsForWork())
        {
            state.Tenure = null;
            _wasToldToStayOut = !WantsToLead || state.IsLeaving;
            _campaign?.Tell(new GiveBack(_wasToldToStayOut), carrier.Self);
        }
    }

    public void OnGivenBack(TenureEnd? end)
    {
        EndResign(end);
        if (state.IsEvicted && !_wasToldToStayOut)
        {
            // The eviction came while the key was being deleted, so the campaign has entered the election again.
            BeginResign();
        }
    }

    /// <param name="end">How the tenure ended; null if there was none.</param>
    public void EndResign(TenureEnd? end)
    {
        state.IsResigning = false;
        setting.Board.EndResign();
        carrier.AnswerAll(_resigners, end switch
        {
            TenureEnd.GivenBack => new Resigned(),
            null => new NotLeader(),
            _ => new ResignedByExpiry(),
        });
    }

    public void StopCampaign() => carrier.StopAndClear(ref _campaign);

    public void OnSessionOver()
    {
        state.Tenure = null;
        EndResign(TenureEnd.SessionLost);
        See(null);
    }

    private void See(LeaderInfo? leader)
    {
        if (leader?.Token != state.Leader?.Token)
        {
            state.Leader = leader;
            bool isSelf = leader is not null && leader.Token.LeaseId == state.Session?.Session.LeaseId;
            listeners.Publish(new OrchestratorEvent.LeadershipChanged(leader, isSelf));
        }
    }

    private Evicted OnEvict(string reason)
    {
        state.IsEvicted = true;
        setting.Telemetry.Evicted(reason);
        BeginResign();
        return new Evicted(Already: false);
    }

    private EvictionCancelled OnCancelEvict()
    {
        state.IsEvicted = false;
        setting.Telemetry.EvictionCancelled();
        Join();
        return new EvictionCancelled(Already: false);
    }

    /// <summary>Whether a <see cref="LeaderService"/> still runs, and has time left to end.</summary>
    private bool WaitsForWork()
    {
        if (state.IsOutOfTime || setting.Now >= _workUntil
            || !setting.Board.IsBusy(() => carrier.Send(carrier.Self, new WorkOver())))
        {
            return false;
        }

        carrier.Remind<WorkOver>(_workUntil - setting.Now);
        return true;
    }

    private sealed record WorkOver : IInnerMessage;

    private sealed record TreesLate : IInnerMessage;

    private sealed record CooledDown : IInnerMessage;
}
