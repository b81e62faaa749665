using ActorOrchestrator.Running.Protocols;
using ActorOrchestrator.Running.Tree;

namespace ActorOrchestrator.Running.State;

/// <content>Ticks that fail, and values that cannot be read.</content>
internal sealed partial class StateLoop
{
    /// <summary>It has decided nothing: the next tick is told what this one was. But for inputs, if the reactor threw:
    /// one of them may be why.</summary>
    private void OnFaulted(string code, string reason)
    {
        _state.PutBack(_ticking!);
        _settledSinceTick.InsertRange(0, _context!.Settled);
        EndTick();
        _faults++;
        _requeueAt = _faultUntil = Now + TreeSetting.Doubled(Limits.FaultFirst, Limits.FaultLast, _faults - 1);
        _faultsAt = _faults == 1 ? Now : _faultsAt;
        _tickTrouble = _faults < Limits.FaultsTold
            ? null
            : (new Trouble(code, reason, IsFatal: false, TimeSpan.Zero), _faultsAt);
        bool isGivenUp = _tree.Options.ReactorFault is ReactorFault.StopTree
            || (_tree.Options.ReactorFault is ReactorFault.Resign && _tree.Scope is ReactorScope.Owner);
        if (_faults == _tree.Options.ReactorFaultsMax && isGivenUp)
        {
            _carrier.Parent.Tell(
                new StateProtocol.ReactorGivenUp(_tree.Options.ReactorFault, code, reason), _carrier.Self);
        }

        ReleaseHeld();
    }

    private void EndTick()
    {
        _carrier.Forget(Budget);
        _tickTrouble = null;
        if (_ticking is { } snapshot)
        {
            SetAside(snapshot);
            _ticking = null;
        }
    }

    // Values are read late, by the reactor and by patches; what they could not read is told here.
    private void SetAside(Snapshot snapshot)
    {
        foreach (QuarantinedKey key in _state.SetAside(snapshot.Malformed.Take()))
        {
            _tree.Telemetry.KeyQuarantined(key);
            Happened(new OrchestratorEvent.KeyQuarantined(_tree.Reactor, key));
        }
    }
}
