using ActorOrchestrator.Keys.Patches;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>The groups that a tree has still to commit, in their order. Pure.</summary>
internal sealed class PendingGroups(TxnChain chain, ReactorOptions options)
{
    private readonly GroupEvaluator _evaluator = new(chain.Form.Lease, options.Advanced.WriteIdentical, confirms: true);
    private readonly List<PendingGroup> _pending = [];
    private readonly List<SettledOf> _settled = [];
    private readonly HashSet<string> _waiting = new(StringComparer.Ordinal);

    /// <summary>How many there are, including those whose outcomes were not taken yet.</summary>
    public int Count => _pending.Count;

    /// <summary>Whether the last evaluation left all of them waiting for a change.</summary>
    public bool AreAllWaiting => _pending.TrueForAll(pending => _waiting.Contains(pending.Group.Name));

    public void Add(PendingGroup group) => _pending.Add(group);

    /// <summary>Evaluates each group once, on one base (L5).</summary>
    /// <returns>Those that do not wait.</returns>
    public List<EvaluatedGroup> Evaluate(Snapshot at, TimeSpan now)
    {
        chain.Rebase(at);
        _waiting.Clear();
        var overlay = new Overlay(at);
        List<EvaluatedGroup> ready = [];

        // A group may overtake one that waits, but not one of its own name.
        foreach (PendingGroup pending in _pending.Where(pending => !_waiting.Contains(pending.Group.Name)))
        {
            // Such a group needs a base that nothing of this attempt has made stale.
            bool goesAlone = pending.Guarding.Isolation is Isolation.SerializablePrefix;
            if (goesAlone && ready.Count > 0)
            {
                break;
            }

            if (Evaluate(overlay, pending, now) is not { } evaluation)
            {
                _waiting.Add(pending.Group.Name);
                continue;
            }

            ready.Add(new EvaluatedGroup(pending, evaluation));
            if (goesAlone)
            {
                break;
            }
        }

        return ready;
    }

    /// <summary>Each group comes here once (L10).</summary>
    public void Settle(PendingGroup pending, GroupOutcome outcome, bool quarantine = false)
    {
        pending.IsDone = true;
        _settled.Add(pending.As(outcome, quarantine));
    }

    public void AbandonAll(string code, string reason)
    {
        foreach (PendingGroup pending in _pending.Where(pending => !pending.IsDone))
        {
            Settle(pending, new GroupOutcome.Abandoned(code, reason));
        }
    }

    /// <summary>The outcomes since the last call.</summary>
    public ImmutableArray<SettledOf> TakeSettled()
    {
        ImmutableArray<SettledOf> settled = [.. _settled];
        if (settled.Length > 0)
        {
            _pending.RemoveAll(pending => pending.IsDone);
            _settled.Clear();
        }

        return settled;
    }

    /// <returns>Null if the group waits.</returns>
    private Evaluation? Evaluate(Overlay overlay, PendingGroup pending, TimeSpan now)
    {
        Evaluation evaluation = _evaluator.Evaluate(overlay, pending.Group, pending.Guarding, ++pending.Attempts);
        switch (evaluation)
        {
            case Evaluation.Later later:
                pending.LaterSince ??= now;
                return now - pending.LaterSince < options.Advanced.RetryLaterMax
                    ? null
                    : new Evaluation.Over(
                        new GroupOutcome.Abandoned(
                            "AO-TXN-3020", $"it kept returning RetryLater for too long: {later.Reason}"),
                        IsFault: false);
            case Evaluation.Ready ready when WaitsForHold(ready.Scope, pending, now):
                return null;

            // Found here, before the groups behind it have seen its writes.
            case Evaluation.Ready ready when chain.MisfitOf(ready.Scope, pending.Guarding) is { } misfit:
                return new Evaluation.Over(misfit, IsFault: true);
            case Evaluation.Ready ready:
                overlay.Accept(ready.Scope);
                break;
        }

        pending.LaterSince = null;
        return evaluation;
    }

    /// <summary>Another tree is about to create a key that this group wants absent: that one tries first.</summary>
    private bool WaitsForHold(PatchScope scope, PendingGroup pending, TimeSpan now)
    {
        if (!scope.Guarded.Keys.Any(key => chain.Ledger.Find(key) is null && chain.Ledger.HoldOf(key) > 0))
        {
            pending.HeldSince = null;
            return false;
        }

        pending.HeldSince ??= now;
        pending.LaterSince ??= now;
        return now - pending.HeldSince < Limits.HoldPatience;
    }
}

/// <summary>A group, and what its patches have come to in the present attempt.</summary>
internal readonly record struct EvaluatedGroup(PendingGroup Of, Evaluation Evaluation);
