using System.Diagnostics;
using ActorOrchestrator.Api.Commands;
using ActorOrchestrator.Deciding.State;
using ActorOrchestrator.Running.Loops;
using ActorOrchestrator.Running.Protocols;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Running.State;

/// <content>Groups of ticks and of submissions, from their acceptance to their outcome.</content>
internal sealed partial class StateLoop
{
    private readonly GroupQuarantine _groups = new();
    private readonly Dictionary<long, Origin> _origins = [];
    private readonly Queue<(Submit Submit, IPeer Asker)> _held = new();
    private Snapshot? _base;
    private FinishReport _report = FinishReport.None;
    private long _originsMade;
    private int _pending;
    private bool _isWound;
    private TimeSpan? _barrierAt;
    private (Trouble What, TimeSpan At)? _txnTrouble;

    private void OnSubmit(Submit submit, IPeer asker)
    {
        if (_isWound || _isFinished || _isDraining)
        {
            asker.Tell(Refusals.Draining, _carrier.Self);
        }
        else if (!_isLoaded)
        {
            asker.Tell(Refusals.NotReady, _carrier.Self);
        }
        else if (submit.Groups.IsDefaultOrEmpty)
        {
            asker.Tell(new Submitted([]), _carrier.Self);
        }
        else if (submit.Groups.Length > Limits.GroupsPerSubmission
            || _pending + _held.Sum(held => held.Submit.Groups.Length) + submit.Groups.Length > Limits.PendingGroups)
        {
            asker.Tell(Refusals.QueueFull, _carrier.Self);
        }
        else if (_ticking is not null || (_pending > 0 && Reasons() is not TickReasons.None))
        {
            // A tick that is due waits for what was submitted before it, not for what comes then.
            _held.Enqueue((submit, asker));
        }
        else
        {
            Take(submit.Groups, asker, [], submit.Trace);
        }
    }

    private void ReleaseHeld()
    {
        while (_held.TryDequeue(out (Submit Submit, IPeer Asker) held))
        {
            Take(held.Submit.Groups, held.Asker, [], held.Submit.Trace);
        }
    }

    private void RefuseHeld()
    {
        while (_held.TryDequeue(out (Submit Submit, IPeer Asker) held))
        {
            held.Asker.Tell(Refusals.NotOwner, _carrier.Self);
        }
    }

    /// <summary>From here on each of these groups ends in exactly one outcome.</summary>
    private void Take(
        ImmutableArray<PatchGroup> groups, IPeer? asker, ImmutableArray<Effect> effects, ActivityContext trace)
    {
        (ImmutableArray<PatchGroup> taken, ImmutableArray<SettledGroup> rejected) = _audit.Check(groups);
        var origin = new Origin(asker, effects);
        foreach (SettledGroup group in rejected)
        {
            Refuse(origin, group);
        }

        var fresh = ImmutableArray.CreateBuilder<PatchGroup>(taken.Length);
        foreach (PatchGroup group in taken)
        {
            if (_groups.Count > 0 && _groups.RefusalOf(group.Name, Now) is { } refusal)
            {
                Refuse(origin, new SettledGroup(group.Name, refusal));
            }
            else
            {
                fresh.Add(group);
                origin.Open.Add(group.Name, group);
            }
        }

        TellEvents();
        if (fresh.Count == 0)
        {
            Complete(origin);
            return;
        }

        _pending += fresh.Count;
        _origins.Add(++_originsMade, origin);
        _txn.Tell(
            new TxnProtocol.Commit(_originsMade, Base(), fresh.DrainToImmutable()) { Trace = trace }, _carrier.Self);
    }

    // W9: nothing is evaluated on keys that are being read anew.
    private TxnProtocol.Base? Base()
    {
        TxnProtocol.Base? at = _isListing ? null : _state.AsBase();
        _base = at?.Snapshot ?? _base;
        return at;
    }

    private void OnSettled(TxnProtocol.Settled settled)
    {
        if (settled.Barrier > _barrier)
        {
            _barrier = settled.Barrier;
            _barrierAt ??= Now;
            _txnTrouble = null;
        }

        if (_base is { } snapshot)
        {
            SetAside(snapshot);
        }

        foreach (SettledOf group in settled.Groups)
        {
            Origin origin = _origins[group.Origin];
            _pending--;
            origin.Open.Remove(group.Name, out PatchGroup? asked);
            Judge(group);
            Settle(origin, new SettledGroup(group.Name, group.Outcome), group.Attempts);
            Act(group.Outcome is GroupOutcome.Committed ? asked!.Afterwards : []);
            if (origin.Open.Count == 0)
            {
                _origins.Remove(group.Origin);
                Complete(origin);
            }
        }

        TellEvents();
        FinishIfSettled();
    }

    // Who fails for good is set aside; who does not is forgiven.
    private void Judge(SettledOf group)
    {
        (string code, string reason) = group.Outcome switch
        {
            GroupOutcome.Aborted aborted => (aborted.Code, aborted.Reason),
            GroupOutcome.Rejected rejected => (rejected.Code, rejected.Reason),
            _ => ("", ""),
        };
        if (group.Quarantine is { IsAsked: false } bad)
        {
            _groups.Add(bad, code, reason, Now, group.Outcome is GroupOutcome.Rejected { IsForbidden: true });
            if (MayTell(_quarantines, code))
            {
                _tree.Telemetry.GroupQuarantined(group.Name, code, reason);
            }

            Note(new OrchestratorEvent.GroupQuarantined(_tree.Reactor, group.Name, code, reason));
        }
        else if (_groups.Count > 0)
        {
            _groups.Release(group.Name);
        }
    }

    private void Settle(Origin origin, SettledGroup group, int attempts, bool isNews = true)
    {
        _report = _report.With(group.Outcome);
        _tree.Telemetry.Settled(group, attempts);
        origin.Settled.Add(group);
        if (isNews && group.Outcome is not GroupOutcome.Unchanged)
        {
            Note(new OrchestratorEvent.GroupSettled(_tree.Reactor, group));
        }

        if (group.Outcome is GroupOutcome.Rejected rejected)
        {
            TellRejected(group.Name, rejected);
        }
    }

    private void Complete(Origin origin)
    {
        if (origin.Asker is { } asker)
        {
            asker.Tell(new Submitted([.. origin.Settled]), _carrier.Self);
            return;
        }

        _settledSinceTick.AddRange(origin.Settled);

        Act([.. origin.Effects.Select(effect => effect.Act)]);
    }

    // Who has lost the tenure acts no more.
    private void Act(ImmutableArray<Action> effects)
    {
        foreach (Action effect in _tree.Gate.IsOpen ? effects : [])
        {
            try
            {
                effect();
            }
            catch (Exception fault)
            {
                // L11.
                if (MayTell(_effectFaults, "AO-REA-2502"))
                {
                    _tree.Telemetry.EffectThrew(fault);
                }
            }
        }
    }
}
