using ActorOrchestrator.Deciding.Pacing;
using ActorOrchestrator.Deciding.Reactor;
using ActorOrchestrator.Running.Protocols;

namespace ActorOrchestrator.Running.State;

/// <content>What is wrong with the answers of a reactor. It repeats its mistake at each tick; the log does not.
/// </content>
internal sealed partial class StateLoop
{
    private const string Untold = "untold";

    private readonly ImmutableArray<OrchestratorEvent>.Builder _events =
        ImmutableArray.CreateBuilder<OrchestratorEvent>();

    private readonly LinePace _refusals = new();
    private readonly LinePace _quarantines = new();
    private readonly LinePace _effectFaults = new();
    private (Trouble What, TimeSpan At)? _surplus;
    private bool _isUntoldAwaited;
    private HashSet<(string Group, string Code)> _refusedNow = [];
    private HashSet<(string Group, string Code)> _refusedBefore = [];

    /// <summary>Ends a group that is not even tried. What a reactor wants again at each tick is no news.</summary>
    private void Refuse(Origin origin, SettledGroup group)
    {
        (string, string) refusal = (group.Name, ((GroupOutcome.Rejected)group.Outcome).Code);
        bool isNews = origin.Asker is not null || !_refusedBefore.Contains(refusal);
        if (origin.Asker is null)
        {
            _refusedNow.Add(refusal);
        }

        Settle(origin, group, attempts: 0, isNews);
    }

    private void Note(OrchestratorEvent what) => _events.Add(what with { At = _tree.Time.GetUtcNow() });

    private void TellEvents()
    {
        if (_events.Count > 0)
        {
            _tree.Root.Tell(new TreeProtocol.Happened(_events.DrainToImmutable()), _carrier.Self);
        }
    }

    private void TellRejected(string group, GroupOutcome.Rejected refused)
    {
        // Of a surplus the number is told, and not each name.
        if (refused.Code is not TickAudit.TooMany && MayTell(_refusals, refused.Code))
        {
            _tree.Telemetry.GroupRejected(group, refused.Code, refused.Reason);
        }
    }

    private void BeginAnswer(int groups)
    {
        (_refusedBefore, _refusedNow) = (_refusedNow, []);
        if (groups <= Limits.GroupsPerTick)
        {
            _surplus = null;
        }
        else if (_surplus is null)
        {
            string reason = $"a tick answered {groups} groups, of which the first {Limits.GroupsPerTick} were taken";
            _surplus = (new Trouble(TickAudit.TooMany, reason, IsFatal: false, TimeSpan.Zero), Now);
            _tree.Telemetry.GroupsLeftOver(TickAudit.TooMany, groups, Limits.GroupsPerTick);
        }
    }

    private bool MayTell(LinePace lines, string code)
    {
        bool mayTell = lines.MayTell(code, Now);
        if (!mayTell && !_isUntoldAwaited)
        {
            _isUntoldAwaited = true;
            _carrier.Remind(Untold, Limits.LinePause, new Woken(Untold));
        }

        return mayTell;
    }

    private void TellUntold()
    {
        _isUntoldAwaited = false;
        foreach (LinePace lines in new[] { _refusals, _quarantines, _effectFaults })
        {
            if (lines.TakeUntold() is (var code, > 0 and var count))
            {
                _tree.Telemetry.Repeated(code, count);
            }
        }
    }
}
