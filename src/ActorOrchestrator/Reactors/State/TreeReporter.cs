using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.State;

/// <summary>Reports what happens in a tree, as events, troubles and log lines. A reactor repeats its mistake at each
/// tick; the reports do not.</summary>
internal sealed class TreeReporter(ICarrier carrier, TreeContext tree, IPeer root, Func<bool> hasListeners)
{
    private readonly ImmutableArray<OrchestratorEvent>.Builder _events =
        ImmutableArray.CreateBuilder<OrchestratorEvent>();

    private readonly LinePace _rejections = new();
    private readonly LinePace _quarantines = new();
    private readonly LinePace _effectFaults = new();
    private HashSet<(string Group, string Code)> _rejectedNow = [];
    private HashSet<(string Group, string Code)> _rejectedBefore = [];
    private bool _isSummaryDue;

    public TroubleList Troubles { get; } = new();

    /// <summary>Sends an event at once.</summary>
    public void Publish(OrchestratorEvent what)
    {
        Note(what);
        Flush();
    }

    /// <summary>Sends the events of groups, which are collected: a tick may have thousands.</summary>
    public void Flush()
    {
        if (_events.Count > 0)
        {
            carrier.Send(root, new TreeProtocol.Happened(_events.DrainToImmutable()));
        }
    }

    /// <summary>A tick has returned so many groups.</summary>
    public void TickReturned(int groups)
    {
        (_rejectedBefore, _rejectedNow) = (_rejectedNow, _rejectedBefore);
        _rejectedNow.Clear();
        if (groups <= Limits.GroupsPerTick)
        {
            Troubles.Clear(TroubleSource.SurplusGroups);
        }
        else if (Troubles.StartOf(TroubleSource.SurplusGroups) is null)
        {
            string reason = $"a tick returned {groups} groups, of which the first {Limits.GroupsPerTick} were taken";
            Troubles.Set(TroubleSource.SurplusGroups, tree.Now, TickAudit.TooMany, reason);
            tree.Telemetry.GroupsLeftOver(TickAudit.TooMany, groups, Limits.GroupsPerTick);
        }
    }

    /// <param name="group">The group and its outcome.</param>
    /// <param name="attempts">How often it was evaluated; 0 if it was not even tried.</param>
    /// <param name="isOfTick">False if it was submitted.</param>
    public void Settled(SettledGroup group, int attempts, bool isOfTick)
    {
        tree.Telemetry.Settled(group, attempts);
        var rejected = group.Outcome as GroupOutcome.Rejected;
        bool isRepeated = isOfTick && attempts == 0 && rejected is not null && IsRepeated(group.Name, rejected.Code);
        if (!isRepeated && group.Outcome is not GroupOutcome.Unchanged)
        {
            Note(new OrchestratorEvent.GroupSettled(tree.Reactor, group));
        }

        // Surplus groups are logged by their number, not by name.
        if (rejected is { Code: not TickAudit.TooMany } && MayLog(_rejections, rejected.Code))
        {
            tree.Telemetry.GroupRejected(group.Name, rejected.Code, rejected.Reason);
        }
    }

    public void GroupQuarantined(string group, string code, string reason)
    {
        if (MayLog(_quarantines, code))
        {
            tree.Telemetry.GroupQuarantined(group, code, reason);
        }

        Note(new OrchestratorEvent.GroupQuarantined(tree.Reactor, group, code, reason));
    }

    public void EffectThrew(Exception fault)
    {
        if (MayLog(_effectFaults, "AO-REA-2502"))
        {
            tree.Telemetry.EffectThrew(fault);
        }
    }

    /// <summary>Logs how many lines were left out.</summary>
    public void Summarize()
    {
        _isSummaryDue = false;
        foreach (LinePace lines in new[] { _rejections, _quarantines, _effectFaults })
        {
            if (lines.TakeUntold() is (var code, > 0 and var count))
            {
                tree.Telemetry.Repeated(code, count);
            }
        }
    }

    private void Note(OrchestratorEvent what)
    {
        if (hasListeners())
        {
            _events.Add(what with { At = tree.Time.GetUtcNow() });
        }
    }

    private bool IsRepeated(string group, string code)
    {
        _rejectedNow.Add((group, code));
        return _rejectedBefore.Contains((group, code));
    }

    private bool MayLog(LinePace lines, string code)
    {
        bool mayLog = lines.MayTell(code, tree.Now);
        if (!mayLog && !_isSummaryDue)
        {
            _isSummaryDue = true;
            carrier.Remind<SummaryDue>(Limits.LinePause);
        }

        return mayLog;
    }

    public sealed record SummaryDue : IInnerMessage;
}
