using System.Diagnostics;
using ActorOrchestrator.Api.Commands;
using ActorOrchestrator.Running.Loops;
using ActorOrchestrator.Running.Protocols;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Running.State;

/// <content>How the work of a tree ends: in order, or not.</content>
internal sealed partial class StateLoop
{
    private void OnWind(bool ticksOn)
    {
        _isDraining = true;
        RefuseHeld();
        if (!ticksOn && !_isWound)
        {
            _isWound = true;
            _txn.Tell(new TxnProtocol.Finish(), _carrier.Self);
        }
    }

    /// <summary>The last groups first, then the end.</summary>
    private void FinishIfSettled()
    {
        if (_isFinished && _pending == 0 && !_isWound)
        {
            _isWound = true;
            _txn.Tell(new TxnProtocol.Finish(), _carrier.Self);
        }
    }

    private void OnClosed()
    {
        _isWound = true;
        _carrier.Parent.Tell(new StateProtocol.Done(_report), _carrier.Self);
    }

    /// <summary>The tree ends without order: nobody is left waiting for an answer.</summary>
    public override void End()
    {
        _tree.Telemetry.Hide(_numbers);
        TellUntold();
        foreach (Origin origin in _origins.Values)
        {
            foreach (string name in origin.Open.Keys)
            {
                // It was handed on: nobody can tell what has become of it.
                Settle(origin, new SettledGroup(name, new GroupOutcome.Undetermined(
                    "AO-TXN-3017", "the tree was stopped while it was being committed")), attempts: 0);
            }

            origin.Asker?.Tell(new Submitted([.. origin.Settled]), _carrier.Self);
        }

        TellEvents();

        RefuseHeld();
        Answer(_resyncs, Refusals.NotReady);
        foreach ((_, IPeer asker, _) in _snapshots)
        {
            asker.Tell(Refusals.NotReady, _carrier.Self);
        }
    }
}
