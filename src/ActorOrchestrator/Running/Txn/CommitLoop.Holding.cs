using ActorOrchestrator.Api.Patches;
using ActorOrchestrator.Deciding.Txn;

namespace ActorOrchestrator.Running.Txn;

/// <content>Absent keys that are held before they are written.</content>
internal sealed partial class CommitLoop
{
    private TxnPlan? _final;
    private ImmutableArray<EtcdKey> _held = [];
    private long _heldAt;

    /// <summary>Puts the transaction off, and placeholders in its place.</summary>
    private void HoldFirst()
    {
        if (_plan is { Holds.Length: > 0 } plan)
        {
            _final = plan;
            _plan = HoldPlan.Place(plan, _form);
        }
    }

    /// <summary>The placeholders are there. Whether the keys were absent all the time before, only the watch can tell.
    /// </summary>
    private void OnHeld()
    {
        _held = _final!.Holds;
        _heldAt = _barrier;
        AwaitBase(new BaseWanted(_heldAt, []) { Held = _held, HeldSince = _ledger!.BaseRevision });
    }

    private void OnHoldsSeen(bool wasTouched)
    {
        TxnPlan final = _final!;
        _final = null;
        if (wasTouched)
        {
            _conflicts++;
            _ready.Clear();
            ReleaseHolds();
            AwaitBase(BaseWanted.From(_barrier));
        }
        else if (!_tree.Gate.IsOpen)
        {
            OnFenced("AO-TXN-3007");
        }
        else
        {
            _plan = HoldPlan.Commit(final, _form, _heldAt);
            Send();
        }
    }

    /// <summary>Makes room for others. Nobody waits for it: what is left goes with the lease, or is taken
    /// over.</summary>
    private void ReleaseHolds()
    {
        if (_held.Length > 0 && _tree.Gate.IsOpen)
        {
            _client.Send(0, HoldPlan.Release(_held, _form, _heldAt));
        }

        _held = [];
    }

    /// <summary>Somebody else is about to create a key that this group wants absent: it has the first try.</summary>
    private bool IsHeldByOthers(PatchScope scope, PendingGroup pending)
    {
        EtcdKey held = scope.Guarded.Keys.FirstOrDefault(key => _ledger!.Find(key) is null && _ledger.HoldOf(key) > 0);
        if (held == default)
        {
            pending.HeldSince = null;
            return false;
        }

        pending.HeldSince ??= Now;
        pending.LaterSince ??= Now;
        pending.LaterReason = $"{held} is held by another transaction";
        return Now - pending.HeldSince < Limits.HoldPatience;
    }
}
