using System.Diagnostics;
using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.State;

/// <summary>Follows the groups of ticks and submissions from their acceptance to exactly one outcome (L10).</summary>
internal sealed class OpenGroups(
    ICarrier carrier, StateSpec spec, TxnLink txn, GroupQuarantine quarantine, TickInbox inbox, TreeReporter reporter)
{
    private readonly TickAudit _audit = new(spec.Tree.Keys);
    private readonly Dictionary<long, Origin> _origins = [];
    private long _originsMade;

    /// <summary>How many have no outcome yet.</summary>
    public int Count { get; private set; }

    public IEnumerable<string> Names => _origins.Values.SelectMany(origin => origin.Open.Keys);

    /// <summary>The outcomes so far.</summary>
    public FinishReport Report { get; private set; } = FinishReport.None;

    /// <summary>Rejects what cannot be committed, and hands the rest to the commit loop.</summary>
    public void Take(Origin origin, ImmutableArray<PatchGroup> groups, ActivityContext trace)
    {
        (ImmutableArray<PatchGroup> taken, ImmutableArray<SettledGroup> rejected) = _audit.Check(groups);
        foreach (SettledGroup group in rejected)
        {
            Settle(origin, group, attempts: 0);
        }

        var fresh = ImmutableArray.CreateBuilder<PatchGroup>(taken.Length);
        foreach (PatchGroup group in taken)
        {
            if (quarantine.Count > 0 && quarantine.RefusalOf(group.Name, spec.Tree.Now) is { } refusal)
            {
                Settle(origin, new SettledGroup(group.Name, refusal), attempts: 0);
            }
            else
            {
                fresh.Add(group);
                origin.Open.Add(group.Name, group);
            }
        }

        reporter.Flush();
        if (fresh.Count == 0)
        {
            Complete(origin);
            return;
        }

        Count += fresh.Count;
        _origins.Add(++_originsMade, origin);
        txn.Commit(_originsMade, fresh.DrainToImmutable(), trace);
    }

    public void OnSettled(ImmutableArray<SettledOf> groups)
    {
        foreach (SettledOf group in groups)
        {
            Origin origin = _origins[group.Origin];
            Count--;
            origin.Open.Remove(group.Name, out PatchGroup? asked);
            UpdateQuarantine(group);
            Settle(origin, new SettledGroup(group.Name, group.Outcome), group.Attempts);
            Run(group.Outcome is GroupOutcome.Committed ? asked!.Afterwards : []);
            if (origin.Open.Count == 0)
            {
                _origins.Remove(group.Origin);
                Complete(origin);
            }
        }

        reporter.Flush();
    }

    /// <summary>The tree was stopped: what the commit loop has may or may not be in the store.</summary>
    public void End()
    {
        var unknown = new GroupOutcome.Undetermined("AO-TXN-3017", "the tree was stopped while it was being committed");
        foreach (Origin origin in _origins.Values)
        {
            foreach (string name in origin.Open.Keys)
            {
                Settle(origin, new SettledGroup(name, unknown), attempts: 0);
            }

            origin.Asker?.Tell(new OrchestratorProtocol.Submitted([.. origin.Settled]), carrier.Self);
        }

        reporter.Flush();
    }

    private void UpdateQuarantine(SettledOf group)
    {
        if (group.Quarantine is not { IsAsked: false } bad)
        {
            quarantine.Release(group.Name);
            return;
        }

        (string code, string reason) = group.Outcome switch
        {
            GroupOutcome.Aborted aborted => (aborted.Code, aborted.Reason),
            GroupOutcome.Rejected rejected => (rejected.Code, rejected.Reason),
            _ => ("", ""),
        };
        quarantine.Add(bad, code, reason, spec.Tree.Now, group.Outcome is GroupOutcome.Rejected { IsForbidden: true });
        reporter.GroupQuarantined(group.Name, code, reason);
    }

    private void Settle(Origin origin, SettledGroup group, int attempts)
    {
        Report = Report.With(group.Outcome);
        origin.Settled.Add(group);
        reporter.Settled(group, attempts, isOfTick: origin.Asker is null);
    }

    private void Complete(Origin origin)
    {
        if (origin.Asker is { } asker)
        {
            carrier.Send(asker, new OrchestratorProtocol.Submitted([.. origin.Settled]));
            return;
        }

        inbox.AddOutcomes(origin.Settled);
        Run(ImmutableArray.CreateRange(origin.Effects, static effect => effect.Act));
    }

    // A process that has lost its tenure must not act any more.
    private void Run(ImmutableArray<Action> effects)
    {
        foreach (Action effect in effects)
        {
            if (!spec.Permit.Gate.IsOpen)
            {
                return;
            }

            try
            {
                using Watchdog.Call call =
                    spec.Tree.Watchdog.Enter("a Then or effect", spec.Tree.Options.Advanced.TickBudget);
                effect();
            }
            catch (Exception fault)
            {
                reporter.EffectThrew(fault); // L11.
            }
        }
    }
}
